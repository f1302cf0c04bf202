package cluster

import (
	"fmt"
	"slices"
	"strings"

	"raftarium/internal/sliceutil"
	"raftarium/internal/words"
	"raftarium/netsim/cluster/internal/proof"
	"raftarium/raft"
)

// Faults is a set of crashes, with or without a partition.
type Faults = proof.Faults

// Repairs says which faults must end for an answer to be Yes.
type Repairs struct {
	// Choices lists sets of faults. It's enough that the faults of one set end.
	Choices []Faults
	// AreNeeded means that the end of any other faults provably isn't enough.
	AreNeeded bool
}

// Text returns a phrase like "after a restart of S2 or S3". labels holds the servers' names, and may be nil.
func (r Repairs) Text(labels words.Labels) string {
	var withHealing, withoutHealing [][]raft.ID
	for _, choice := range r.Choices {
		if choice.Partitioned {
			withHealing = append(withHealing, choice.Down)
		} else {
			withoutHealing = append(withoutHealing, choice.Down)
		}
	}

	var phrases []string
	for _, servers := range nameChoices(withHealing, labels) {
		if servers == "" {
			phrases = append(phrases, "after the network heals")
		} else {
			phrases = append(phrases, "after a restart of "+servers+", once the network heals")
		}
	}
	for _, servers := range nameChoices(withoutHealing, labels) {
		phrases = append(phrases, "after a restart of "+servers)
	}
	return strings.Join(phrases, ", or ")
}

// nameChoices names each of several distinct sets of servers. If it doesn't matter which servers are chosen, it returns
// one name for all sets, like "any 2 of S1, S2 and S3" or "S1, together with S2 or S3".
func nameChoices(sets [][]raft.ID, labels words.Labels) (names []string) {
	for _, set := range sets {
		names = append(names, labels.Names(set))
	}
	if len(sets) < 2 {
		return names
	}

	isOptional := func(id raft.ID) bool {
		return slices.ContainsFunc(sets, func(set []raft.ID) bool { return !slices.Contains(set, id) })
	}
	all := slices.Compact(slices.Sorted(slices.Values(slices.Concat(sets...))))
	optional := sliceutil.Filter(all, isOptional)
	required := slices.DeleteFunc(all, isOptional)
	count := len(sets[0]) - len(required)
	sizesDiffer := slices.ContainsFunc(sets, func(set []raft.ID) bool { return len(set) != len(sets[0]) })
	if sizesDiffer || len(sets) != binomial(len(optional), count) {
		return names
	}

	choice := fmt.Sprintf("any %d of %s", count, labels.Names(optional))
	if count == 1 {
		choice = labels.AnyOf(optional)
	}
	return []string{words.JoinNonEmpty(", together with ", labels.Names(required), choice)}
}

// binomial returns the number of ways to choose k of n things.
func binomial(n, k int) int {
	ways := 1
	for i := range k {
		ways = ways * (n - i) / (i + 1)
	}
	return ways
}
