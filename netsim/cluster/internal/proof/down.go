package proof

import (
	"slices"

	"raftarium/raft"
)

// The proofs in this file assume that the servers that are down stay down.

// Down returns the servers on the network that are down.
func (c *Cluster) Down() []raft.ID {
	return filter(c.onNetwork(), func(id raft.ID) bool { return !c.server(id).Up })
}

// BallotWithout is the ballot of a candidate if some servers stay down.
func (c *Cluster) BallotWithout(candidate raft.ID, down []raft.ID) Ballot {
	if slices.Contains(down, candidate) {
		return Ballot{Text: "the candidate is down"}
	}
	return c.ballot(candidate, down)
}

// upServers returns the servers that are up. provable is false if the proofs of this file do not apply:
// there is a doubt, or the membership has changed.
func (c *Cluster) upServers() (ids []raft.ID, provable bool) {
	ids = filter(c.everJoined(), func(id raft.ID) bool { return c.server(id).Up })
	return ids, c.Doubt() == "" && !c.hasReconfigured()
}

// anyLeadsOrCampaigns reports whether one of some servers is a leader, or a candidate that is up.
func (c *Cluster) anyLeadsOrCampaigns(ids []raft.ID) bool {
	return slices.ContainsFunc(ids, func(id raft.ID) bool { return c.server(id).leadsOrCampaigns() })
}

// SafeWhileDown reports whether the servers that are up cannot lose an entry. No server without the
// entry may lead or campaign, and none may get a majority in a new election.
func (c *Cluster) SafeWhileDown(e Position) bool {
	up, provable := c.upServers()
	keepers := c.Keepers(e, up)
	others := filter(up, func(id raft.ID) bool { return !slices.Contains(keepers, id) })
	if !provable || c.Judge.CommittedTerm(e.Index) != 0 {
		return false
	}
	if len(c.pendingTerms()) > 0 || c.anyLeadsOrCampaigns(others) {
		return false // the logs may change without a new election
	}

	quorum := raft.Quorum(len(c.everJoined()))
	if len(up) < quorum {
		return true
	}
	// The others can elect one of them if they are a majority. A log that ends in a later term may also
	// get the votes of the keepers.
	endsInLaterTerm := func(id raft.ID) bool { return max(c.Log(id).End().Term, c.DurableLog(id).End().Term) > e.Term }
	return len(others) < quorum && !slices.ContainsFunc(others, endsInLaterTerm)
}

// TooFewUp reports whether the servers that are up cannot commit an entry: none of them has it, or
// they are no majority and none leads.
func (c *Cluster) TooFewUp(e Position) bool {
	up, provable := c.upServers()
	isUp := func(id raft.ID) bool { return c.server(id).Up }
	noneCanGetIt := len(c.pendingTerms()) == 0 && !slices.ContainsFunc(c.Holders(e), isUp)
	noLeaderPossible := len(up) < raft.Quorum(len(c.everJoined())) && !c.anyLeadsOrCampaigns(up)
	return provable && (noneCanGetIt || noLeaderPossible)
}
