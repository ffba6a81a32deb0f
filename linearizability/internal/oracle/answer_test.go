package oracle

// answer gives the operation a response that is true at the given moment.
func (g *generator) answer(o *operation, m moment) execution {
	q, r := &o.request, &o.result
	x := execute(m.store, q, m.revision+1)
	o.outcome, o.result = g.choose("", x.outcome), x.result
	g.fail(o, m)
	if r.Failure == "" && q.Kind == "txn" {
		if q.soleRevision() != 0 && g.use("reports-old-revision", 80) {
			r.Revision = q.soleRevision()
		}
		r.ReadsUnavailable = q.mayWrite() && g.use("reads_unavailable", 25)
		walk(q, r, g.trim)
	}
	if r.ReadsUnavailable {
		walk(q, r, g.loseReads)
	}
	if g.has("random-revisions") {
		r.Revision = g.IntN(8)
		if r.KeyRevision != 0 {
			r.KeyRevision = g.IntN(8)
		}
	}
	if !g.AlwaysRevision || q.Kind == "compact" || r.Failure != "" {
		leaveOut(g, "revision", &r.Revision)
	}
	if q.Kind != "get" {
		leaveOut(g, "observed", &r.Observed)
	}
	leaveOut(g, "key_revision", &r.KeyRevision)
	leaveOut(g, "existed", &r.Existed)
	leaveOut(g, "oldest", &r.Oldest)
	return x
}

// fail replaces the result with a failure if the request needs a revision that is not readable.
func (g *generator) fail(o *operation, m moment) {
	needed := append(o.revisionsRead(), o.request.Oldest)
	if g.chance(50) { // A store may also check the branches that don't run.
		for _, q := range o.request.steps() {
			needed = append(needed, q.Revision)
		}
	}
	prefix := o.request.Kind + ":"
	for _, revision := range needed {
		if revision > m.revision {
			o.result = result{Revision: m.revision, Failure: g.choose(prefix, "future-revision")}
			return
		}
		if revision != 0 && revision < m.oldest {
			o.result = result{Revision: m.revision, Failure: g.choose(prefix, "compacted"), Oldest: m.oldest}
			return
		}
	}
}

// trim applies a step's limit, and leaves out optional fields of its result.
func (g *generator) trim(q *request, r *result) {
	if q.Limit != 0 {
		n := min(q.Limit, len(r.Pairs))
		if n > 1 && g.use("short-page", 60) {
			n = 1 + g.IntN(n-1)
		}
		r.More = g.note("more", n < len(r.Pairs))
		r.Pairs = r.Pairs[:n]
	}
	leaveOut(g, "count", &r.Count)
	for i := range r.Pairs {
		leaveOut(g, "pair.revision", &r.Pairs[i].Revision)
		leaveOut(g, "pair.version", &r.Pairs[i].Version)
		leaveOut(g, "pair.created", &r.Pairs[i].Created)
	}
}

// loseReads may remove what reads_unavailable allows a result to lack.
func (g *generator) loseReads(_ *request, r *result) {
	if g.chance(40) {
		r.Results = nil
		r.Pairs = nil
		r.Count = nil
		r.More = false
	}
}

func leaveOut[T comparable](g *generator, name string, field *T) {
	var zero T
	if *field != zero && g.omit(name) {
		*field = zero
	}
}
