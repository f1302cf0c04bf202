package origin

import (
	"slices"

	"raftarium/raft"
)

// majorityChoice describes the options for picking the followers that form a majority with the leader, for an election
// or a commit. The slices hold each server's possible logs afterwards, depending on whether it's chosen. ifChosen[i] is
// a subset of ifFree[i], and is empty for the leader and for ineligible followers.
//
// For example, suppose a leader with an empty log wins term 2 and appends an entry. For a follower that had {empty,
// "1"}, ifFree is {empty, "1", "2"}. It couldn't have voted while holding "1", so ifChosen is {empty, "2"}.
type majorityChoice struct{ ifChosen, ifFree []logSet }

// logs returns each server's possible logs, given the chosen followers.
func (c majorityChoice) logs(chosen serverSet) []logSet {
	logs := slices.Clone(c.ifFree)
	for i := range chosen.all() {
		logs[i] = c.ifChosen[i]
	}
	return logs
}

// tryMajorities calls try with each set of followers that forms a majority with the leader, until a call succeeds. It
// charges its work to budget.
func (c majorityChoice) tryMajorities(currentTerms []raft.Term, budget *int, try func(chosen serverSet) bool) bool {
	servers := len(c.ifFree)
	needed := raft.Quorum(servers) - 1

	// If choosing a follower rules out none of its logs, that choice is optimal and we needn't branch.
	var certain serverSet
	for i := range servers {
		if certain.size() < needed && c.ifChosen[i] == c.ifFree[i] {
			certain |= singleton(i)
		}
	}

	// complete tries every way of extending chosen to a majority with followers i >= from.
	var complete func(chosen serverSet, from int) bool
	complete = func(chosen serverSet, from int) bool {
		*budget -= 4 * servers // a rough cost, which only affects when the search gives up
		missing := needed - chosen.size()
		if missing == 0 {
			return try(chosen)
		}
		for i := from; i <= servers-missing && *budget > 0; i++ {
			eligible := c.ifChosen[i] != 0 && !chosen.has(i) && !c.isRedundant(from, i, currentTerms)
			if eligible && complete(chosen|singleton(i), i+1) {
				return true
			}
		}
		return false
	}
	return complete(certain, 0)
}

// isRedundant reports whether follower i is interchangeable with one in [from, i), so that choosing it would repeat a
// branch with the servers renamed. Their current terms must match too, because a server sits out any later terms.
func (c majorityChoice) isRedundant(from, i int, currentTerms []raft.Term) bool {
	for k := from; k < i; k++ {
		if c.ifFree[k] == c.ifFree[i] && c.ifChosen[k] == c.ifChosen[i] && currentTerms[k] == currentTerms[i] {
			return true
		}
	}
	return false
}
