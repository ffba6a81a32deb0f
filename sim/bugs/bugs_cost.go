package bugs

func costBugs() []Bug { return nil }
