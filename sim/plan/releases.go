package plan

// Releases says which releases the nodes run.
type Releases struct{}

func (r *Releases) validate(*Plan) error { return nil }
