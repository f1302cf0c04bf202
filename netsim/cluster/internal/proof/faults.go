package proof

import (
	"fmt"
	"slices"
	"sort"

	"raftarium/internal/sliceutil"
	"raftarium/raft"
)

// The proofs in this file assume that the current faults last: crashed servers stay down, and cut links stay cut.

// Faults is a set of faults, usually those that a question assumes will last. The zero value then lets every fault end.
type Faults struct {
	Down        []raft.ID
	Partitioned bool // some links between servers are cut
}

// Any reports whether there is a fault.
func (f Faults) Any() bool { return len(f.Down) > 0 || f.Partitioned }

// Count returns the number of faults. A partition counts as one.
func (f Faults) Count() int {
	if f.Partitioned {
		return len(f.Down) + 1
	}
	return len(f.Down)
}

// Without returns the faults that remain if those in ended end.
func (f Faults) Without(ended Faults) Faults {
	staysDown := func(id raft.ID) bool { return !slices.Contains(ended.Down, id) }
	return Faults{Down: sliceutil.Filter(f.Down, staysDown), Partitioned: f.Partitioned && !ended.Partitioned}
}

// Includes reports whether all of other's faults are in f.
func (f Faults) Includes(other Faults) bool { return !other.Without(f).Any() }

// Subsets returns every subset of f but the empty one, smallest first.
func (f Faults) Subsets() []Faults {
	subsets := []Faults{{}}
	if f.Partitioned {
		subsets = append(subsets, Faults{Partitioned: true})
	}
	for _, id := range f.Down {
		for _, smaller := range subsets {
			subsets = append(subsets, Faults{Down: append(slices.Clip(smaller.Down), id), Partitioned: smaller.Partitioned})
		}
	}
	sort.SliceStable(subsets, func(i, k int) bool { return subsets[i].Count() < subsets[k].Count() })
	return subsets[1:]
}

// reach returns the servers in among that id can exchange information with, directly or through other servers in
// among. A link that works in just one direction counts, which can only cost a proof.
func reach(c *Cluster, id raft.ID, among []raft.ID) []raft.ID {
	group := []raft.ID{id}
	for i := 0; i < len(group); i++ {
		for _, other := range among {
			isLinked := !c.IsCut(group[i], other) || !c.IsCut(other, group[i])
			if isLinked && !slices.Contains(group, other) {
				group = append(group, other)
			}
		}
	}
	slices.Sort(group)
	return group
}

// survivors describes the running servers.
type survivors struct {
	up     []raft.ID
	quorum int
	// majority is the one connected group that is large enough to elect a leader, or nil.
	majority []raft.ID
}

// survivorsOf returns the running servers. provable is false if the proofs below don't apply, because Doubt reports a
// problem or the membership has changed.
func survivorsOf(c *Cluster) (s survivors, provable bool) {
	s.up = sliceutil.Filter(c.everJoined(), func(id raft.ID) bool { return c.server(id).Up })
	s.quorum = raft.Quorum(len(c.everJoined()))
	for _, id := range s.up {
		if group := reach(c, id, s.up); len(group) >= s.quorum {
			s.majority = group
		}
	}
	return s, c.Doubt() == "" && !c.hasReconfigured()
}

const noMajority = "no majority of the servers is up and connected"

// SafeWhileFaultsLast tries to prove that the running servers can't lose e. That requires that no server without e can
// overwrite it now, or could win a new election. text is the proof.
func SafeWhileFaultsLast(c *Cluster, e Position) (proved bool, text string) {
	s, provable := survivorsOf(c)
	if isLost, _ := c.Lost(e); !provable || isLost || c.Judge.CommittedTerm(e.Index) != 0 {
		return false, ""
	}
	keepers := c.Keepers(e, s.up)
	lacks := func(id raft.ID) bool { return !slices.Contains(keepers, id) }
	mayOverwrite := func(id raft.ID) bool { // the keepers reject a leader of an earlier term
		return lacks(id) && c.server(id).leadsOrCampaigns() && c.server(id).Status.Term >= e.Term
	}
	if len(c.pendingTerms()) > 0 || slices.ContainsFunc(s.up, mayOverwrite) {
		return false, "" // the logs may change without a new election
	}
	if s.majority == nil {
		return true, fmt.Sprintf("%s, so no new leader can be elected to overwrite %s (§5.2)", noMajority, c.EntryName(e))
	}

	// The others can elect one of their own if they are a majority. A log that ends in a later term may also get the
	// votes of the keepers.
	others := sliceutil.Filter(s.majority, lacks)
	endsInLaterTerm := func(id raft.ID) bool { return max(c.Log(id).End().Term, c.DurableLog(id).End().Term) > e.Term }
	if len(others) >= s.quorum || slices.ContainsFunc(others, endsInLaterTerm) {
		return false, ""
	}
	return true, fmt.Sprintf("only %s can elect a leader. Those of them that have %s won't vote for those that lack it, "+
		"and the rest aren't a majority (election restriction, §5.4.1)", c.Labels.Names(s.majority), c.EntryName(e))
}

// DoomedWhileFaultsLast tries to prove that the running servers can't commit e, because no server that holds it can
// lead a majority. text is the proof, or the reason it failed, or "" if Doomed fails for the same reason.
func DoomedWhileFaultsLast(c *Cluster, e Position) (proved bool, text string) {
	s, provable := survivorsOf(c)
	if !provable {
		return false, ""
	}
	holders := c.Holders(e)
	holds := func(id raft.ID) bool { return slices.Contains(holders, id) }
	entriesInFlight := len(c.pendingTerms()) > 0

	// A leader that has lost its majority may already have replies from the holders that it no longer reaches.
	mayCommitAlone := func(id raft.ID) bool {
		if slices.Contains(s.majority, id) || !c.server(id).leadsOrCampaigns() {
			return false
		}
		newCopies := slices.DeleteFunc(reach(c, id, s.up), holds)
		return (holds(id) || entriesInFlight) && len(holders)+len(newCopies) >= s.quorum
	}
	if i := slices.IndexFunc(s.up, mayCommitAlone); i >= 0 {
		return false, c.Labels.Name(s.up[i]) + " may already have replies from servers that it can no longer reach"
	}
	switch {
	case s.majority == nil:
		return true, fmt.Sprintf("%s, so no leader can commit %s (§5.3)", noMajority, c.EntryName(e))
	case entriesInFlight:
		return false, "entries are on their way to a server"
	}

	only := fmt.Sprintf("only %s can form a majority", c.Labels.Names(s.majority))
	candidates := sliceutil.Filter(s.majority, holds)
	if len(candidates) == 0 {
		return true, fmt.Sprintf("%s, and none of them has %s. A leader commits only entries that are in its log (§5.3)", only, c.EntryName(e))
	}
	proved, text = c.holdersCannotWin(e, candidates, s.majority)
	return proved, only + ". Among them, " + text
}
