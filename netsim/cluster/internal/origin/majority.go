package origin

import (
	"slices"

	"raftarium/raft"
)

// majorityChoice is the choice of the followers that make a majority with a leader, for a vote or a commit.
// Both slices have the logs that each server can have afterwards. ifChosen[i] is a subset of ifFree[i]. It is
// empty for the leader, and for a follower that cannot be chosen.
//
// If a leader with an empty log wins term 2 and appends an entry, a follower that had {empty, "1"} has ifFree
// {empty, "1", "2"}. It could not have voted with "1", so its ifChosen is {empty, "2"}.
type majorityChoice struct{ ifChosen, ifFree []logSet }

// logs returns the logs that each server can have if some followers are chosen.
func (c majorityChoice) logs(chosen serverSet) []logSet {
	logs := slices.Clone(c.ifFree)
	for i := range chosen.all() {
		logs[i] = c.ifChosen[i]
	}
	return logs
}

// tryMajorities calls try for each set of followers that makes a majority with the leader, until it succeeds.
// It subtracts its work from budget.
func (c majorityChoice) tryMajorities(currentTerms []raft.Term, budget *int, try func(chosen serverSet) bool) bool {
	servers := len(c.ifFree)
	needed := raft.Quorum(servers) - 1

	// A follower that loses no log by being chosen is the best choice, so it needs no branch.
	var certain serverSet
	for i := range servers {
		if certain.size() < needed && c.ifChosen[i] == c.ifFree[i] {
			certain |= singleton(i)
		}
	}

	// complete adds the missing followers to chosen in all ways. It takes none below from.
	var complete func(chosen serverSet, from int) bool
	complete = func(chosen serverSet, from int) bool {
		*budget -= 4 * servers // an estimate of the work, which only decides when the search gives up
		missing := needed - chosen.size()
		if missing == 0 {
			return try(chosen)
		}
		for i := from; i <= servers-missing && *budget > 0; i++ {
			eligible := c.ifChosen[i] != 0 && !chosen.has(i) && !c.repeats(from, i, currentTerms)
			if eligible && complete(chosen|singleton(i), i+1) {
				return true
			}
		}
		return false
	}
	return complete(certain, 0)
}

// repeats reports whether follower i is interchangeable with an earlier one, starting at from.
// Choosing it would only repeat a branch with other names. Their current terms must be equal too, because a
// server takes no part in later terms.
func (c majorityChoice) repeats(from, i int, currentTerms []raft.Term) bool {
	for k := from; k < i; k++ {
		if c.ifFree[k] == c.ifFree[i] && c.ifChosen[k] == c.ifChosen[i] && currentTerms[k] == currentTerms[i] {
			return true
		}
	}
	return false
}
