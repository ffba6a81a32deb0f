package plan

func (d *generator) drawKnobs() {}
