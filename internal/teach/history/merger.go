package history

import (
	"slices"
	"sort"
)

// merger combines the orders of the individual keys into one linearization.
//
// Without tied times that always works, because linearizability is local (Herlihy and Wing). But at a tie, each
// client's own operations keep their order while those of different clients overlap, and that can form a cycle:
//
//	c1 0 1 put x 1    c1 1 2 put y 1
//	c2 0 1 put y 2    c2 1 2 put x 2
//
// Taken alone, x can end up as 1, and y as 2. Together they can't, because each client's first Put would have to
// follow the other's second. When the merge runs into such a cycle, the merger looks for another order of one of
// the cycle's keys.
type merger struct {
	history   *History
	remaining budget
	stuckAt   Time // the latest time at which a merge stopped
}

// edge requires one operation to take effect before another on the same key. Both are indexes in History.Ops.
type edge struct{ before, after int }

// merge returns a linearization that meets the constraints. steps must hold an order for each key that meets them,
// with the earliest possible points. If ok is false and the budget isn't exhausted, no such linearization exists.
func (m *merger) merge(steps []Step, c constraints) (merged []Step, ok bool) {
	merged = slices.Clone(steps)
	sort.SliceStable(merged, func(i, k int) bool { return merged[i].Point < merged[k].Point })

	// Only steps with equal points can still be out of order.
	for rest := merged; len(rest) > 0; rest = rest[1:] {
		tied := sort.Search(len(rest), func(i int) bool { return rest[i].Point > rest[0].Point })
		next, repairs := m.nextStep(rest[:tied])
		if repairs != nil || m.remaining < 0 {
			m.stuckAt = max(m.stuckAt, rest[0].Point)
			return m.tryRepairs(merged, c, repairs)
		}
		step := rest[next]
		copy(rest[1:], rest[:next])
		rest[0] = step
	}
	return merged, true
}

// nextStep returns the index of a step that can go first. Only a key's first step, its head, qualifies. If that head
// has to wait for a step on another key, nextStep tries that key's head, and so on.
//
// If this leads to a cycle, it returns repairs instead. Each one moves an awaited step in front of its key's head,
// and every linearization agrees with at least one of them.
func (m *merger) nextStep(tied []Step) (head int, repairs []edge) {
	ops := m.history.Ops
	var visited []int
	for !slices.Contains(visited, head) {
		m.remaining -= budget(1 + len(tied)/8) // the same rate as for relateOperations
		visited = append(visited, head)
		awaited := slices.IndexFunc(tied, func(s Step) bool { return ops[s.Op].precedes(&ops[tied[head].Op]) })
		if awaited < 0 {
			return head, nil
		}
		head = slices.IndexFunc(tied, func(s Step) bool { return ops[s.Op].Key == ops[tied[awaited].Op].Key })
		repairs = append(repairs, edge{before: tied[awaited].Op, after: tied[head].Op})
	}

	cycle := repairs[slices.Index(visited, head):]
	return 0, slices.DeleteFunc(cycle, func(e edge) bool { return e.before == e.after })
}

// tryRepairs tries each repair as an additional constraint, and returns the first successful merge.
func (m *merger) tryRepairs(steps []Step, c constraints, repairs []edge) (merged []Step, ok bool) {
	for _, repair := range repairs {
		stricter := c
		stricter.edges = append(slices.Clip(c.edges), repair)
		if merged, ok := m.reorder(m.history.Ops[repair.after].Key, steps, stricter); ok {
			return merged, true
		}
	}
	return nil, false
}

// reorder replaces a key's order with one that meets the constraints, and merges again.
func (m *merger) reorder(key string, steps []Step, c constraints) (merged []Step, ok bool) {
	if m.remaining < 0 {
		return nil, false
	}
	h := m.history
	ops := h.opsOn(key)
	s := search{history: h, key: key, ops: ops, versioned: statesVersion(ops), goal: firstOrder, constraints: c, budget: &m.remaining}
	s.run()
	if !s.found {
		return nil, false
	}

	others := slices.DeleteFunc(slices.Clone(steps), func(s Step) bool { return h.Ops[s.Op].Key == key })
	return m.merge(append(others, s.steps()...), c)
}

// confirm narrows a list that was computed for one key to the values that the whole history allows. op is an index in
// History.Ops, or finalValue. order is a result of merge.
func (m *merger) confirm(list Outcomes, op int, order []Step) Outcomes {
	alwaysOccurs := op == finalValue || !m.history.Ops[op].Pending()
	if alwaysOccurs && list.Complete && len(list.Values) == 1 {
		return list // order itself must have this value
	}
	list.Values = slices.DeleteFunc(list.Values, func(value string) bool {
		_, possible := m.reorder(list.Key, order, constraints{wantedKey: list.Key, wanted: &outcome{op, value}})
		return !possible
	})
	list.Complete = list.Complete && m.remaining >= 0
	return list
}

// keysInCycles returns the keys that one client leaves at the very time that another client switches to them. The other
// keys can rule out an order only for such a key.
func keysInCycles(ops []Op) map[string]bool {
	type moment struct {
		name string // of a client or a key
		at   Time
	}
	starting, ending := map[moment][]*Op{}, map[moment][]*Op{} // by client
	for i := range ops {
		o := &ops[i]
		start, end := moment{o.Client, o.Start}, moment{o.Client, o.End}
		starting[start] = append(starting[start], o)
		ending[end] = append(ending[end], o)
	}

	leaving, arriving := map[moment][]string{}, map[moment][]string{} // clients, by key
	for i := range ops {
		o := &ops[i]
		leavesFor := func(next *Op) bool { return next.Key != o.Key && o.touches(next) }
		if at := (moment{o.Key, o.End}); slices.ContainsFunc(starting[moment{o.Client, o.End}], leavesFor) {
			leaving[at] = append(leaving[at], o.Client)
		}
		arrivesFrom := func(previous *Op) bool { return previous.Key != o.Key && previous.touches(o) }
		if at := (moment{o.Key, o.Start}); slices.ContainsFunc(ending[moment{o.Client, o.Start}], arrivesFrom) {
			arriving[at] = append(arriving[at], o.Client)
		}
	}

	keys := map[string]bool{}
	for at, leavers := range leaving {
		for _, leaver := range leavers {
			isOther := func(client string) bool { return client != leaver }
			keys[at.name] = keys[at.name] || slices.ContainsFunc(arriving[at], isOther)
		}
	}
	return keys
}
