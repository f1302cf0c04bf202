package voice

import (
	"cmp"
	"fmt"
	"slices"

	"raftarium/kv"
	"raftarium/netsim/cluster"
	"raftarium/netsim/cluster/script"
	"raftarium/raft"
	"raftarium/viz/internal/rule"
)

// isMajority reports whether n of some voters are a majority. Exactly half are none.
func isMajority(n, voters int) bool { return n >= raft.Quorum(voters) }

// count returns the number of the servers that pass a test.
func count(ids []raft.ID, passes func(raft.ID) bool) (n int) {
	for _, id := range ids {
		if passes(id) {
			n++
		}
	}
	return n
}

// The next three functions accept nil for a server that has left.

func isRunning(s *cluster.ServerView) bool { return s != nil && s.Up && !s.Paused }

func leads(s *cluster.ServerView) bool { return s != nil && s.Up && s.Raft.Role == raft.Leader }

func leadsTerm(s *cluster.ServerView, term raft.Term) bool { return leads(s) && s.Raft.Term == term }

// ChecksQuorum reports whether a server is a leader that steps down if it hears from no majority.
func ChecksQuorum(v *cluster.View, s *cluster.ServerView) bool {
	return leads(s) && s.CheckQuorum.Running && !rule.IsOff(v, rule.CheckQuorum)
}

// oldLeader returns a leader beside the one of the highest term, or nil.
func (in *Instant) oldLeader() *cluster.ServerView {
	l := in.Leader()
	for i := range in.Servers {
		if s := &in.Servers[i]; s != l && leads(s) {
			return s
		}
	}
	return nil
}

// oldLeaders returns all leaders beside the one of the highest term.
func (in *Instant) oldLeaders() (ids []raft.ID) {
	l := in.Leader()
	for i := range in.Servers {
		if s := &in.Servers[i]; s != l && leads(s) {
			ids = append(ids, s.ID)
		}
	}
	return ids
}

// total names a number of voters. They are "servers" only if the stage shows no others.
func (in *Instant) total(voters []raft.ID) string {
	onStage := count(voters, func(id raft.ID) bool { return in.Server(id) != nil })
	if onStage == len(voters) && onStage == len(in.Servers) {
		return fmt.Sprintf("%d servers", len(voters))
	}
	return fmt.Sprintf("%d voters", len(voters))
}

// configOf returns the configuration of a server, or that of the cluster if it has none yet.
func (in *Instant) configOf(s *cluster.ServerView) *raft.Config {
	if len(s.Raft.Config.Voters) == 0 {
		return &in.Config
	}
	return &s.Raft.Config
}

// voters returns the voters of a server's configuration. Joint consensus needs two majorities, so it
// returns the old voters if the server lacks theirs.
func (in *Instant) voters(s *cluster.ServerView) []raft.ID {
	c := in.configOf(s)
	connected := count(c.Outgoing, func(id raft.ID) bool { return in.connected(s, in.Server(id)) })
	if len(c.Outgoing) > 0 && !isMajority(connected, len(c.Outgoing)) {
		return c.Outgoing
	}
	return c.Voters
}

// connectedMajority reports whether the voters that are connected to a server and pass a test are a
// majority.
func (in *Instant) connectedMajority(s *cluster.ServerView, passes func(*cluster.ServerView) bool) bool {
	voters := in.voters(s)
	n := count(voters, func(id raft.ID) bool {
		voter := in.Server(id)
		return in.connected(s, voter) && passes(voter)
	})
	return isMajority(n, len(voters))
}

// compareEndpoints is the order of the links in a view.
func compareEndpoints(a, b script.Endpoint) int {
	return cmp.Or(cmp.Compare(a.Client, b.Client), cmp.Compare(a.Server, b.Server))
}

// isCut is View.IsCut with a binary search: a partition of a large run cuts thousands of links.
func (in *Instant) isCut(from, to script.Endpoint) bool {
	_, found := slices.BinarySearchFunc(in.Network.Cuts, from, func(c cluster.CutView, from script.Endpoint) int {
		return cmp.Or(compareEndpoints(c.From, from), compareEndpoints(c.To, to))
	})
	return found
}

// linkWorks reports whether the link from one server to another is not cut.
func (in *Instant) linkWorks(from, to raft.ID) bool {
	return !in.isCut(script.Endpoint{Server: from}, script.Endpoint{Server: to})
}

// clientReaches reports whether the link from a client to a server is not cut.
func (in *Instant) clientReaches(c kv.ClientID, to raft.ID) bool {
	return !in.isCut(script.Endpoint{Client: c}, script.Endpoint{Server: to})
}

// connected reports whether a server exchanges messages with another one, or with itself.
func (in *Instant) connected(s, other *cluster.ServerView) bool {
	return isRunning(other) && in.linkWorks(s.ID, other.ID) && in.linkWorks(other.ID, s.ID)
}

// reach counts the running voters to which a server has links, and itself. Only
// twoWay counts for a majority, because each request needs its reply.
type reach struct {
	outgoing, incoming, twoWay int
	voters                     int    // running or not
	total                      string // voters with its noun
}

func (in *Instant) reach(s *cluster.ServerView) reach {
	voters := in.voters(s)
	r := reach{voters: len(voters), total: in.total(voters)}
	switch old := in.configOf(s).Outgoing; {
	case len(old) == 0:
	case slices.Equal(voters, old):
		r.total = fmt.Sprintf("the %d old voters", len(voters))
	default:
		r.total = fmt.Sprintf("the %d new voters", len(voters))
	}
	for _, id := range voters {
		if id != s.ID && !isRunning(in.Server(id)) {
			continue
		}
		sends, receives := in.linkWorks(s.ID, id), in.linkWorks(id, s.ID)
		if sends {
			r.outgoing++
		}
		if receives {
			r.incoming++
		}
		if sends && receives {
			r.twoWay++
		}
	}
	return r
}

// verb returns the verb for which twoWay is the true count. After one-way cuts, a leader may reach
// every server and hear from none.
func (r reach) verb() string {
	switch r.twoWay {
	case r.outgoing:
		return "reaches"
	case r.incoming:
		return "hears from"
	}
	return "has two-way links to"
}

// String returns a clause for a server without a majority: "it reaches only 2 of 5 servers".
func (r reach) String() string {
	return fmt.Sprintf("it %s only %d of %s", r.verb(), r.twoWay, r.total)
}
