package main

import (
	"context"
	_ "embed"
)

// python is Debian's interpreter. Another one on PATH would not see Debian's packages.
const python = "/usr/bin/python3"

//go:embed etcd3gw.py
var etcd3gwRunner string

var etcd3gwScenario = scenario{
	name: "etcd3gw",
	version: []string{python, "-c",
		"import etcd3gw.tests.base, importlib.metadata as m; print(m.version('etcd3gw'))"},
	install: "sudo apt-get install python3-etcd3gw python3-oslotest",
	run:     runEtcd3gw,
}

// runEtcd3gw runs the tests that come with etcd3gw against a follower.
func runEtcd3gw(ctx context.Context, b *testbed) (string, error) {
	if err := b.store.Start(ctx, nodes); err != nil {
		return "", err
	}
	leader, err := b.store.AwaitLeader(ctx)
	if err != nil {
		return "", err
	}
	b.progress("running its tests against a follower")
	return output(ctx, python, "-c", etcd3gwRunner, b.store.Nodes[(leader+1)%nodes].Address)
}
