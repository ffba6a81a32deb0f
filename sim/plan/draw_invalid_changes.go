package plan

// drawInvalidChanges adds malformed changes of members to one plan in twelve.
func (d *generator) drawInvalidChanges() {
	if s := d.fork("invalid changes"); s.Below(12) == 0 {
		d.p.InvalidChanges = 1 + s.Below(8)
	}
}
