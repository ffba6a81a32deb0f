package sim

import "crypto/rand"

func (w *World) addUserClients(*Options) {}

func (w *World) armUserFault(int) {}

func (w *World) hasUserClients() bool { return len(w.plan.User.Clients) > 0 }

// useJitter makes crypto/rand.Reader return the nodes' random numbers until restore is called.
func (w *World) useJitter() (restore func()) {
	before := rand.Reader
	rand.Reader = &w.jitter
	return func() { rand.Reader = before }
}
