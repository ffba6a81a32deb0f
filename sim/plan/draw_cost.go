package plan

func (d *generator) drawCost() {}
