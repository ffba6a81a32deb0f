package plan

func (d *generator) drawReleases() {}
