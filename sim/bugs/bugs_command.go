package bugs

func commandBugs() []Bug { return nil }
