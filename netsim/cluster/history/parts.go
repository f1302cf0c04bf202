package history

// The search for an order of a key may reach its limit. This file then tries to refute a part of the
// history: a single Get, or the first results. That suffices for a "no", because further results only
// exclude more orders.

// refuteOneGet looks for a Get that contradicts the writes alone, such as a stale read. If it finds
// one, that Get becomes the proof. It needs no search, so many overlapping operations do no harm.
func (a *Answer) refuteOneGet(key string, limit budget) bool {
	e := a.newExplainer(key)
	if e == nil {
		return false
	}
	ops, index := a.opsOn(key)
	for i := range ops {
		if !ops[i].hasStatedResult() || !e.refutesAlone(index[i]) {
			continue
		}
		for k := range ops {
			if k != i && ops[k].hasStatedResult() {
				ops[k].Asked = true
			}
		}
		a.refute(key, upToLastResult(ops), limit)
		return true
	}
	return false
}

// shortestPrefix is the number of operations with which refutePrefix begins.
const shortestPrefix = 32

// refutePrefix searches ever longer prefixes of the results for a contradiction. If it finds one, it
// explains it.
func (a *Answer) refutePrefix(key string, limit budget) bool {
	ops, _ := a.opsOn(key)
	remaining := limit
	for n := shortestPrefix; n < len(ops); n *= 2 {
		prefix := withFirstResults(ops, n)
		s, complete := a.searchKey(key, prefix, firstOrder, &remaining)
		if !complete {
			return false
		}
		if !s.found {
			a.refute(key, prefix, limit)
			return true
		}
	}
	return false
}
