package bugs

func limitBugs() []Bug { return nil }
