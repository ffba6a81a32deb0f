package main

import (
	"fmt"
	"time"

	"github.com/lockstepdb/lockstep/kv"
)

// defragment packs a store that needs several rounds, and prints how long each step has taken.
// Outside of a simulation, addresses decide which round copies a key.
func defragment() {
	m, err := kv.New(kv.Options{})
	must(err == nil, "a store can be created")
	apply := func(c kv.Command) {
		batch := kv.AppendBatch(nil, kv.BatchID{Node: 1, Epoch: 1}, []*kv.Command{&c})
		_, _, err := m.Apply(m.Applied()+1, batch, nil)
		must(err == nil, "a command can be applied")
	}
	for i := range 2000 {
		apply(kv.Command{Kind: kv.Put, Key: fmt.Append(nil, i), Value: make([]byte, 10_000)})
	}
	m.Defragment(1, 0)
	must(m.Defragmenting(), "a pass has begun")
	for began := time.Now(); m.Defragmenting(); {
		m.Maintain(100)
		fmt.Println(time.Since(began))
	}
}
