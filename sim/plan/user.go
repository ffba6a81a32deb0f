package plan

// User describes the clients that run a user's functions.
type User struct{}

func (u *User) validate() error { return nil }
