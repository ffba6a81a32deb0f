package plan

// Cost says what work costs in simulated time.
type Cost struct{}

func (c *Cost) validate() error { return nil }
