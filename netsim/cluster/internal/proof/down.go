package proof

import (
	"slices"

	"raftarium/raft"
)

// The proofs in this file assume that the servers that are down stay down.

// Down returns the servers on the network that are down.
func (c *Cluster) Down() []raft.ID {
	return among(c.present(), func(id raft.ID) bool { return !c.server(id).Up })
}

// BallotWithout is the ballot of a candidate if some servers stay down.
func (c *Cluster) BallotWithout(candidate raft.ID, down []raft.ID) Ballot {
	if slices.Contains(down, candidate) {
		return Ballot{Text: "the candidate is down"}
	}
	return c.ballot(candidate, down)
}

// up returns the servers that are up, if the proofs apply and the membership has never changed.
func (c *Cluster) up() (ids []raft.ID, ok bool) {
	return among(c.known(), func(id raft.ID) bool { return c.server(id).Up }), c.Doubt() == "" && c.Judge.Reconfigured() == 0
}

// SafeWhileDown reports whether the servers that are up cannot lose an entry. No server without the
// entry may lead or campaign, and none may get a majority in a new election.
func (c *Cluster) SafeWhileDown(e Position) bool {
	up, ok := c.up()
	keepers := c.Keepers(e, up)
	others := among(up, func(id raft.ID) bool { return !slices.Contains(keepers, id) })
	if !ok || c.Judge.CommittedTerm(e.Index) != 0 || len(c.pendingTerms()) > 0 || slices.ContainsFunc(others, func(id raft.ID) bool { return c.server(id).leadsOrCampaigns() }) {
		return false
	}
	quorum := raft.Quorum(len(c.known()))
	later := func(id raft.ID) bool { return max(c.Log(id).End().Term, c.DurableLog(id).End().Term) > e.Term }
	if len(up) < quorum {
		return true
	}
	return len(others) < quorum && !slices.ContainsFunc(others, later)
}

// TooFewUp reports whether the servers that are up cannot commit an entry: none of them has it, or
// they are no majority and none leads.
func (c *Cluster) TooFewUp(e Position) bool {
	up, ok := c.up()
	lacking := len(c.pendingTerms()) == 0 && !slices.ContainsFunc(c.Holders(e), func(id raft.ID) bool { return c.server(id).Up })
	mayLead := func(id raft.ID) bool { return c.server(id).leadsOrCampaigns() }
	noLeaderPossible := len(up) < raft.Quorum(len(c.known())) && !slices.ContainsFunc(up, mayLead)
	return ok && (lacking || noLeaderPossible)
}
