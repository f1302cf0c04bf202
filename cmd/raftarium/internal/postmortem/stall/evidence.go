package stall

import (
	"slices"

	"raftarium/kv"
	"raftarium/netsim"
	"raftarium/netsim/cluster"
	"raftarium/netsim/cluster/script"
	"raftarium/raft"
)

// evidence is a history at its end, with the state of the cluster there. All parts of an analysis read
// it, and none changes it.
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

// findLeader returns the running leader of the highest term, or nil. It prefers one that reaches a majority.
func (ev *evidence) findLeader() (leader *cluster.ServerView) {
	for i := range ev.view.Servers {
		s := &ev.view.Servers[i]
		switch {
		case !runsAsLeader(ev.servers[s.ID].Glance):
		case leader == nil, s.Quorum && !leader.Quorum:
			leader = s
		case s.Quorum == leader.Quorum && s.Raft.Term > leader.Raft.Term:
			leader = s
		}
	}
	return leader
}

// leadership returns the present leadership of ev.leader.
func (ev *evidence) leadership() *leadership {
	return &ev.leaderships[ev.servers[ev.leader.ID].leadership]
}

// countFrom returns the time from which the messages of a wait are counted. Those before the last fault
// would blur the pattern, unless that fault is too recent to leave one.
func (ev *evidence) countFrom(since netsim.Time) netsim.Time {
	for _, r := range slices.Backward(ev.actions) {
		if _, isOperation := r.Payload.(script.Do); !isOperation && ev.isLong(r.At) {
			since = max(since, r.At)
			break
		}
	}
	return max(since, ev.completeFrom)
}

func (ev *evidence) isLong(since netsim.Time) bool { return ev.view.Now.Sub(since) >= longWait }

// isCut reports whether a link is cut in either direction.
func (ev *evidence) isCut(x, y script.Endpoint) bool {
	return ev.view.IsCut(x, y) || ev.view.IsCut(y, x)
}

// config returns the configuration that a server uses. A machine without changes of membership reports none.
func (ev *evidence) config(s *cluster.ServerView) *raft.Config {
	if len(s.Raft.Config.Voters) == 0 {
		return &ev.view.Config
	}
	return &s.Raft.Config
}

// otherVoters returns the voters of a server's configuration, except the server itself.
func (ev *evidence) otherVoters(s *cluster.ServerView) []raft.ID {
	c := ev.config(s)
	return slices.DeleteFunc(c.Members(), func(id raft.ID) bool { return id == s.ID || !c.IsVoter(id) })
}

// exchange selects the requests from one node to another, and the replies that the receiver has sent
// since the first of them arrived. It does not pair them, because a machine may reply in a later step,
// twice, or once for several requests.
func (ev *evidence) exchange(from, to netsim.NodeID, isRequest, isReply func(*message) bool) exchange {
	e := exchange{now: ev.view.Now}
	e.requests = filter(ev.messages, func(m *message) bool { return m.Peer == from && m.Node == to && isRequest(m) })
	arrived := filter(e.requests, hasArrived)
	if len(arrived) == 0 {
		return e
	}
	first := slices.MinFunc(arrived, byArrival).ID
	e.replies = filter(ev.messages, func(m *message) bool { return m.Peer == to && m.Node == from && m.Cause >= first && isReply(m) })
	return e
}

func runs(s *cluster.ServerView) bool { return s != nil && s.Up && !s.Paused }

// applied returns the last index that a server has applied. Either of its machines may leave the field out.
func applied(s *cluster.ServerView) raft.Index { return max(s.Raft.Applied, s.KV.Applied) }

// isMajority reports whether some servers are a majority, in joint consensus of both configurations.
func isMajority(c *raft.Config, servers []raft.ID) bool {
	enough := func(voters []raft.ID) bool {
		present := slices.DeleteFunc(slices.Clone(voters), func(id raft.ID) bool { return !slices.Contains(servers, id) })
		return len(present) >= raft.Quorum(len(voters))
	}
	return enough(c.Voters) && (len(c.Outgoing) == 0 || enough(c.Outgoing))
}

func serverNode(id raft.ID) netsim.NodeID { return netsim.NodeID(id) }

func clientNode(id kv.ClientID) netsim.NodeID { return script.MaxServers + netsim.NodeID(id) }
