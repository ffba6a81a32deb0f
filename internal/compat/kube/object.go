package main

import (
	"crypto/sha256"
	"fmt"
)

const namespacePath = "/api/v1/namespaces/default"

// resource is a Kubernetes resource type.
type resource struct {
	name          string
	cached        bool // by the API server; if not, lists and watches go to the store
	valueBytesMax int
}

var (
	// Kubernetes limits a ConfigMap to 1 MiB. A PodTemplate is limited only by the store, to a
	// request of 1.5 MiB.
	configMaps   = resource{"configmaps", true, 1 << 20}
	podTemplates = resource{"podtemplates", false, 1536<<10 - 4<<10}
)

func (r resource) path() string { return namespacePath + "/" + r.name }

type metadata struct {
	Name     string `json:"name,omitempty"`
	Version  int64  `json:"resourceVersion,string,omitempty"`
	Continue string `json:"continue,omitempty"`
}

// object is a ConfigMap or a PodTemplate that carries one value.
type object struct {
	Metadata metadata          `json:"metadata"`
	Data     map[string]string `json:"data,omitempty"`
	Template struct {
		Spec struct {
			Containers [1]container `json:"containers"`
		} `json:"spec"`
	} `json:"template,omitzero"`
}

type container struct {
	Name  string    `json:"name"`
	Image string    `json:"image"`
	Args  [1]string `json:"args"`
}

func (r resource) object(name string, version int64, value string) *object {
	o := &object{Metadata: metadata{Name: name, Version: version}}
	if r == configMaps {
		o.Data = map[string]string{"value": value}
	} else {
		o.Template.Spec.Containers[0] = container{Name: "main", Image: "none", Args: [1]string{value}}
	}
	return o
}

func (o *object) state() state {
	sum := sha256.Sum256([]byte(o.Data["value"] + o.Template.Spec.Containers[0].Args[0]))
	return state{version: o.Metadata.Version, digest: fmt.Sprintf("%x", sum[:8])}
}
