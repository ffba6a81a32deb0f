package bugs

func peerBugs() []Bug { return nil }
