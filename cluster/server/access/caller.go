package access

// Credentials identify a caller. If both are set, the token is used.
type Credentials struct {
	Token       string
	Certificate string // the common name of a verified certificate
	// AcceptLogin lets Token also be a login token; see List.Login. Only etcd's API sets it.
	AcceptLogin bool
}

// Of returns the grant for credentials, or nil if they are not on the list.
func (l *List) Of(c Credentials) *Grant {
	if c.AcceptLogin {
		if g := l.current.Load().lookUpLogin(c.Token); g != nil {
			return g
		}
	}
	if c.Token != "" {
		return l.Bearer(c.Token)
	}
	return l.Certified(c.Certificate)
}

// Caller tracks the grant of a long-lived stream across reloads of the list. It is not safe for
// concurrent use.
type Caller struct {
	list        *List
	credentials Credentials
	table       *table // the version of the list in which grant was looked up
	grant       *Grant
}

// NewCaller returns a Caller for the credentials of a stream.
func (l *List) NewCaller(c Credentials) *Caller { return &Caller{list: l, credentials: c} }

// Grant returns the caller's permissions in the most recently loaded access list, or nil if the
// caller is not on that list.
func (c *Caller) Grant() *Grant {
	if now := c.list.current.Load(); now != c.table {
		c.table, c.grant = now, c.list.Of(c.credentials)
	}
	return c.grant
}
