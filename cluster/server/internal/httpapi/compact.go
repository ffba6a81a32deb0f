package httpapi

var compactParameters = map[string]func(revision *uint64, value string) error{
	"revision": func(revision *uint64, v string) (err error) {
		*revision, err = parsePositive(v)
		return err
	},
}

// serveCompact serves POST /compact.
func (x *exchange) serveCompact() {
	var revision uint64
	_, err := readQuery(x.query, &revision, compactParameters)
	if !x.checkNoParametersInBody() || !x.checkValid(err) {
		return
	}
	if r, f := x.s.Compact(x.r.Context(), x.Origin, revision); x.check(f) {
		x.writeJSONf(r.Revision, `{"revision":%d,"oldest_revision":%d}`, r.Revision, r.OldestRevision)
	}
}
