package stall

import (
	"slices"

	"raftarium/internal/sliceutil"
	"raftarium/netsim"
	"raftarium/netsim/cluster"
	"raftarium/netsim/cluster/script"
	"raftarium/raft"
)

// evidence is a finished history together with the cluster's final state. It is shared, read-only, by every part of an
// analysis.
type evidence struct {
	*History
	view     *cluster.View
	messages []message
	leader   *cluster.ServerView // see findLeader
}

func newEvidence(h *History, view *cluster.View) *evidence {
	ev := &evidence{History: h, view: view, messages: h.messages()}
	ev.leader = ev.findLeader()
	return ev
}

// findLeader returns a running leader, or nil. It prefers one that can reach a majority, and then the highest term.
func (ev *evidence) findLeader() (leader *cluster.ServerView) {
	for i := range ev.view.Servers {
		s := &ev.view.Servers[i]
		switch {
		case !isRunningLeader(ev.servers[s.ID].Glance):
		case leader == nil, s.Quorum && !leader.Quorum:
			leader = s
		case s.Quorum == leader.Quorum && s.Raft.Term > leader.Raft.Term:
			leader = s
		}
	}
	return leader
}

// leadership returns ev.leader's current leadership period.
func (ev *evidence) leadership() *leadership {
	return &ev.leaderships[ev.servers[ev.leader.ID].leadership]
}

// countFrom returns when to start counting messages, given when a wait began. Messages from before the last fault would
// blur the pattern, so it skips them. It ignores faults in the last longWait, which are too recent to show a pattern.
func (ev *evidence) countFrom(since netsim.Time) netsim.Time {
	for _, r := range slices.Backward(ev.actions) {
		if _, isOperation := r.Payload.(script.Do); !isOperation && ev.isLongAgo(r.At) {
			since = max(since, r.At)
			break
		}
	}
	return max(since, ev.completeFrom)
}

// isLongAgo reports whether at least longWait has passed since the given time.
func (ev *evidence) isLongAgo(since netsim.Time) bool { return ev.view.Now.Sub(since) >= longWait }

// isCut reports whether a link is cut in either direction.
func (ev *evidence) isCut(x, y script.Endpoint) bool {
	return ev.view.IsCut(x, y) || ev.view.IsCut(y, x)
}

// config returns s's configuration, falling back to the cluster's for machines that don't implement membership changes.
func (ev *evidence) config(s *cluster.ServerView) *raft.Config {
	if len(s.Raft.Config.Voters) == 0 {
		return &ev.view.Config
	}
	return &s.Raft.Config
}

// otherVoters returns the voters in s's configuration, other than s.
func (ev *evidence) otherVoters(s *cluster.ServerView) []raft.ID {
	c := ev.config(s)
	return slices.DeleteFunc(c.Members(), func(id raft.ID) bool { return id == s.ID || !c.IsVoter(id) })
}

// exchange selects the requests from one node to another, and the replies that the receiver has sent
// since the first of them arrived. It does not pair them, because a machine may reply in a later step,
// twice, or once for several requests.
func (ev *evidence) exchange(from, to netsim.NodeID, isRequest, isReply func(message) bool) exchange {
	e := exchange{now: ev.view.Now}
	e.requests = sliceutil.Filter(ev.messages, func(m message) bool { return m.Peer == from && m.Node == to && isRequest(m) })
	arrived := sliceutil.Filter(e.requests, hasArrived)
	if len(arrived) == 0 {
		return e
	}
	first := slices.MinFunc(arrived, byArrival).ID
	e.replies = sliceutil.Filter(ev.messages, func(m message) bool { return m.Peer == to && m.Node == from && m.Cause >= first && isReply(m) })
	return e
}

func isRunning(s *cluster.ServerView) bool { return s != nil && s.Up && !s.Paused }

// applied returns a server's last applied index. Either of its machines may leave the field unset.
func applied(s *cluster.ServerView) raft.Index { return max(s.Raft.Applied, s.KV.Applied) }

// isMajority reports whether servers form a majority of c, or of both halves under joint consensus.
func isMajority(c *raft.Config, servers []raft.ID) bool {
	enough := func(voters []raft.ID) bool {
		present := slices.DeleteFunc(slices.Clone(voters), func(id raft.ID) bool { return !slices.Contains(servers, id) })
		return len(present) >= raft.Quorum(len(voters))
	}
	return enough(c.Voters) && (len(c.Outgoing) == 0 || enough(c.Outgoing))
}

func serverNode(id raft.ID) netsim.NodeID { return netsim.NodeID(id) }
