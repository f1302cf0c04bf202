package travel

// limit is the last moment of a future that the playhead may reach.
type limit struct {
	future *Future
	Moment
}

// Limit hides the events of a future after a moment, for the open question of a lesson. Later
// moves of the playhead end there, and so does [Run.End]. A run has one limit; a nil future
// removes it.
func (r *Run) Limit(f *Future, m Moment) { r.limit = limit{f, m} }

// Horizon returns the limit of the current future. ok is false if it has none.
func (r *Run) Horizon() (m Moment, ok bool) { return r.limit.Moment, r.limit.future == r.Current() }

// clampToLimit returns m, or the limit of the current future if that is earlier.
func (r *Run) clampToLimit(m Moment) Moment {
	if l, ok := r.Horizon(); ok {
		return m.atMost(l)
	}
	return m
}

// clampToRun returns m, or the last moment that the machines can compute if that is earlier.
func (r *Run) clampToRun(m Moment) Moment {
	m.At = min(m.At, lastTime)
	if r.Recorded() {
		return m.atMost(r.opt.Recording)
	}
	return m
}
