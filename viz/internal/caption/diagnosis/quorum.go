package diagnosis

import (
	"slices"

	"raftarium/kv"
	"raftarium/netsim/cluster"
	"raftarium/netsim/cluster/script"
	"raftarium/raft"
	"raftarium/viz/internal/facts"
)

// This file counts the voters that a server can talk to. A link has a direction, so a server may reach another one
// without hearing from it. Two servers are connected only if both directions work. During joint consensus, Config.Outgoing
// has the old voters and Config.Voters the new ones.

// IsMajority reports whether n of some voters are a majority. Exactly half are none.
func IsMajority(n, voters int) bool { return n >= raft.Quorum(voters) }

// LeadsTerm reports whether a server, which may be nil, is up and believes that it is the leader of a term.
func LeadsTerm(s *cluster.ServerView, term raft.Term) bool {
	return facts.Leads(s) && s.Raft.Term == term
}

// configOf returns the configuration of a server, or that of the cluster if it has none yet.
func (r *Run) configOf(s *cluster.ServerView) *raft.Config {
	if len(s.Raft.Config.Voters) == 0 {
		return &r.Config
	}
	return &s.Raft.Config
}

// Voters returns the voters of which a server needs a majority. Joint consensus needs two majorities, and Voters
// returns the half that is in the way: the old voters if the server is connected to no majority of them, and otherwise
// the new ones. So the result can change when a link is cut.
func (r *Run) Voters(s *cluster.ServerView) []raft.ID {
	c := r.configOf(s)
	connected := facts.Count(c.Outgoing, func(id raft.ID) bool { return r.Connected(s, r.Server(id)) })
	if len(c.Outgoing) > 0 && !IsMajority(connected, len(c.Outgoing)) {
		return c.Outgoing
	}
	return c.Voters
}

// connectedMajority reports whether the voters that are connected to a server and pass a test are a
// majority.
func (r *Run) connectedMajority(s *cluster.ServerView, passes func(*cluster.ServerView) bool) bool {
	voters := r.Voters(s)
	n := facts.Count(voters, func(id raft.ID) bool {
		voter := r.Server(id)
		return r.Connected(s, voter) && passes(voter)
	})
	return IsMajority(n, len(voters))
}

// compareEndpoints is the order in which a view sorts Network.Cuts and Network.Links, by sender and then by receiver.
// The binary searches of this package depend on it.
func compareEndpoints(a, b script.Endpoint) int {
	if a.Client != b.Client {
		return int(a.Client) - int(b.Client)
	}
	return int(a.Server) - int(b.Server)
}

// IsCut is View.IsCut with a binary search: a partition of a large run cuts thousands of links.
func (r *Run) IsCut(from, to script.Endpoint) bool {
	_, found := slices.BinarySearchFunc(r.Network.Cuts, from, func(c cluster.CutView, from script.Endpoint) int {
		if c.From != from {
			return compareEndpoints(c.From, from)
		}
		return compareEndpoints(c.To, to)
	})
	return found
}

// LinkWorks reports whether the link from one server to another is not cut.
func (r *Run) LinkWorks(from, to raft.ID) bool {
	return !r.IsCut(script.Endpoint{Server: from}, script.Endpoint{Server: to})
}

// ClientReaches reports whether the link from a client to a server is not cut.
func (r *Run) ClientReaches(c kv.ClientID, to raft.ID) bool {
	return !r.IsCut(script.Endpoint{Client: c}, script.Endpoint{Server: to})
}

// Connected reports whether a server exchanges messages with another one, or with itself. other must be running, and
// may be nil. Connected does not test whether s itself runs.
func (r *Run) Connected(s, other *cluster.ServerView) bool {
	return facts.IsRunning(other) && r.LinkWorks(s.ID, other.ID) && r.LinkWorks(other.ID, s.ID)
}

// Group describes the voters of which a majority is needed.
type Group struct {
	Size int
	Kind GroupKind
}

// GroupKind relates a group to the servers in the view.
type GroupKind uint8

// The kinds of groups. The last two occur in joint consensus.
const (
	AllServers  GroupKind = iota
	SomeServers           // the view has other servers too, or lacks a voter
	OldVoters
	NewVoters
)

// Group describes the voters of one configuration.
func (r *Run) Group(voters []raft.ID) Group {
	inView := facts.Count(voters, func(id raft.ID) bool { return r.Server(id) != nil })
	if inView == len(voters) && inView == len(r.Servers) {
		return Group{len(voters), AllServers}
	}
	return Group{len(voters), SomeServers}
}

// Reach counts the running voters to which a server has links, and itself. Only TwoWay counts for a
// majority, because each request needs its reply.
type Reach struct {
	// Outgoing counts the voters to which the server can send, and Incoming those that can send to it. This Outgoing
	// has nothing to do with Config.Outgoing.
	Outgoing, Incoming, TwoWay int
	Voters                     Group // running or not
}

// Reach counts the links of a server.
func (r *Run) Reach(s *cluster.ServerView) Reach {
	voters := r.Voters(s)
	reach := Reach{Voters: r.Group(voters)}
	if old := r.configOf(s).Outgoing; len(old) > 0 {
		reach.Voters.Kind = NewVoters
		if slices.Equal(voters, old) {
			reach.Voters.Kind = OldVoters
		}
	}

	for _, id := range voters {
		if id != s.ID && !facts.IsRunning(r.Server(id)) {
			continue
		}
		sends, receives := r.LinkWorks(s.ID, id), r.LinkWorks(id, s.ID)
		if sends {
			reach.Outgoing++
		}
		if receives {
			reach.Incoming++
		}
		if sends && receives {
			reach.TwoWay++
		}
	}
	return reach
}
