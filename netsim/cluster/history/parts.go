package history

// The search for an order of a key may reach its limit. This file then tries to refute a part of the
// history: a single Get, or the first results. That suffices for a "no", because further results only
// exclude more orders.

// refuteOneGet returns a "no" if a Get contradicts the writes alone, such as a stale read, or else nil. Finding
// that Get needs no search, so many overlapping operations do no harm.
func (h *History) refuteOneGet(key string, limit budget) *Answer {
	e := h.newExplainer(key)
	if e == nil {
		return nil
	}
	ops := h.opsOn(key)
	for i := range ops {
		if ops[i].hasStatedResult() && e.refutesAlone(ops[i].index) {
			hideResults(ops[:i])
			hideResults(ops[i+1:])
			return h.refute(key, upToLastResult(ops), limit)
		}
	}
	return nil
}

// shortestPrefix is the number of operations with which refutePrefix begins.
const shortestPrefix = 32

// refutePrefix searches ever longer prefixes of the results for a contradiction. It returns a "no", or nil.
func (h *History) refutePrefix(key string, limit budget) *Answer {
	ops := h.opsOn(key)
	remaining := limit
	for n := shortestPrefix; n < len(ops); n *= 2 {
		prefix := withFirstResults(ops, n)
		s, complete := h.searchKey(key, prefix, firstOrder, &remaining)
		if !complete {
			return nil
		}
		if !s.found {
			return h.refute(key, prefix, limit)
		}
	}
	return nil
}
