package plan

// Etcd describes the clients of etcd's API.
type Etcd struct{}

func (e *Etcd) validate() error { return nil }
