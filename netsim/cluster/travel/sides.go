package travel

import (
	"slices"

	"raftarium/internal/words"
	"raftarium/netsim/cluster/script"
)

// This file describes, for a future's name, a partition that replaces another.

// partitionBefore returns the last action before st that divided the network, or nil if there is none or the network
// has since healed. st must point into steps.
func partitionBefore(st *script.Step, steps []script.Step) (last script.Action) {
	for i := 0; i < len(steps) && &steps[i] != st; i++ {
		switch a := steps[i].Action; {
		case script.TraitsOf(a).Divides:
			last = a
		case a.Verb() == script.Heal{}.Verb():
			last = nil
		}
	}
	return last
}

// changeOfSides returns the subject and the past participle for a partition that follows another one.
func changeOfSides(before script.Action, after script.Partition) (subject, participle string) {
	var movers []script.Endpoint
	if old, ok := before.(script.Partition); ok {
		all := slices.Concat(after.Groups...)
		for _, e := range all {
			if agreeWithout(old, after, all, e) {
				movers = append(movers, e)
			}
		}
	}
	if len(movers) != 1 {
		return "the partition", "changed"
	}
	return words.Upper(movers[0]), "changed sides"
}

// agreeWithout reports whether p and q group the endpoints identically, apart from the ignored one.
func agreeWithout(p, q script.Partition, endpoints []script.Endpoint, ignored script.Endpoint) bool {
	// The partitions may number their groups differently, so match the groups one to one.
	groupInQ, groupInP := map[int]int{}, map[int]int{}
	for _, e := range endpoints {
		if e == ignored {
			continue
		}
		i, k := p.GroupOf(e), q.GroupOf(e)
		to, hasTo := groupInQ[i]
		from, hasFrom := groupInP[k]
		leavesItsGroup := hasTo && to != k
		joinsOtherGroup := hasFrom && from != i
		if leavesItsGroup || joinsOtherGroup {
			return false
		}
		groupInQ[i], groupInP[k] = k, i
	}
	return true
}
