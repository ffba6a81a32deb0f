package plan

func (d *generator) drawCommandClients() {}
