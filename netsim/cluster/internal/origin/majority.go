package origin

import (
	"slices"

	"raftarium/raft"
)

// majorityChoice is the choice of the followers that make a majority with a leader, for a vote or a commit.
// Both slices have the logs that each server can have afterwards. ifChosen[i] is a subset of ifFree[i]. It is
// empty for the leader, and for a follower that cannot be chosen.
type majorityChoice struct{ ifChosen, ifFree []set }

// logs returns the logs that each server can have if some followers are chosen.
func (c majorityChoice) logs(chosen set) []set {
	logs := slices.Clone(c.ifFree)
	for i := range chosen.all() {
		logs[i] = c.ifChosen[i]
	}
	return logs
}

// tryMajorities calls try for each set of followers that makes a majority with the leader, until it succeeds.
func (s *search) tryMajorities(c majorityChoice, try func(chosen set) bool) bool {
	servers := len(c.ifFree)
	needed := raft.Quorum(servers) - 1

	// A follower that loses no log by being chosen is the best choice, so it needs no branch.
	var certain set
	for i := range servers {
		if certain.size() < needed && c.ifChosen[i] == c.ifFree[i] {
			certain |= singleton(i)
		}
	}

	// complete adds the missing followers to chosen in all ways. It takes none below from.
	var complete func(chosen set, from int) bool
	complete = func(chosen set, from int) bool {
		s.budget -= 4 * servers
		missing := needed - chosen.size()
		if missing == 0 {
			return try(chosen)
		}
		for i := from; i <= servers-missing && s.budget > 0; i++ {
			eligible := c.ifChosen[i] != 0 && !chosen.has(i) && !s.repeatsChoice(c, from, i)
			if eligible && complete(chosen|singleton(i), i+1) {
				return true
			}
		}
		return false
	}
	return complete(certain, 0)
}

// repeatsChoice reports whether follower i is interchangeable with an earlier one, starting at from.
// Choosing it would only repeat a branch with other names.
func (s *search) repeatsChoice(c majorityChoice, from, i int) bool {
	for k := from; k < i; k++ {
		if c.ifFree[k] == c.ifFree[i] && c.ifChosen[k] == c.ifChosen[i] && s.Terms[k] == s.Terms[i] {
			return true
		}
	}
	return false
}
