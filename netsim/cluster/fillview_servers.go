package cluster

import (
	"cmp"
	"math/bits"
	"slices"

	"raftarium/netsim"
	"raftarium/netsim/cluster/internal/liveness"
	"raftarium/raft"
)

// This file fills the servers of a View. Each ServerView still has the previous frame, perhaps of another
// server, so every field must be assigned in every case.

// appendServerViews appends the servers on the network. config is the configuration that the view shows.
func (o *observer) appendServerViews(views []ServerView, config *raft.Config) []ServerView {
	w := o.w
	for i := range w.servers {
		s := &w.servers[i]
		if s.offNetwork {
			continue
		}
		views = extendByOne(views)
		shown := &views[len(views)-1]
		o.viewServer(s, shown)
		if w.rules.bug != "" {
			shown.Raft.Without = slices.Clone(w.rules.without) // the node's list would reveal the seeded bug
		}
		shown.Standing = standing(config, s.id)
	}
	return views
}

// viewServer fills in one server, except for the fields that depend on the others.
func (o *observer) viewServer(s *server, v *ServerView) {
	w := o.w
	v.ID = s.id
	v.Up = s.up
	v.Paused = w.sim.Paused(s.node)

	v.Durable = s.disk.last()
	v.Writing = len(s.saves)
	v.Saved = s.disk.state
	v.deviations = o.deviations[s.id-1]
	v.DiskTime = w.sim.DiskTime(s.node)
	v.DiskFull = w.sim.Full(s.node)
	v.WriteLeft = w.sim.WriteLeft(s.node)
	v.Clock = w.sim.Clock(s.node)
	v.Absence = w.code.Playback.Absence(s.id, w.Now())
	if w.code.Playback.Lab() && s.up { // its recording says nothing about disks
		v.Durable = s.lastLog
		v.Writing = 0
	}

	v.Overwritten = o.overwritten[s.id-1]
	v.LastOverwrite = o.lastOverwrite[s.id-1]
	v.Refusal = o.refusalOf(s)

	v.Election = viewTimer(w.sim, s, raft.TimerElection)
	v.Heartbeat = viewTimer(w.sim, s, raft.TimerHeartbeat)
	v.CheckQuorum = viewTimer(w.sim, s, raft.TimerQuorum)
	v.Transfer = viewTimer(w.sim, s, raft.TimerTransfer)
	v.Sticky = viewTimer(w.sim, s, raft.TimerStickiness)
	v.Lease = TimerView{}
	if s.up && s.status.Lease {
		v.Lease = viewTimer(w.sim, s, s.status.LeaseEnds)
	}

	if s.up {
		v.Failed = o.viewMachines(s, v)
	} else {
		v.Failed = s.failed
		o.viewCrashed(s, v)
	}

	v.Overwriting = nil
	if v.Writing > 0 && v.Failed == "" && o.narrator != nil {
		v.Overwriting = overwriting(&s.disk, s.saves, &v.Raft)
	}
}

func viewTimer(sim *netsim.Sim, s *server, key raft.TimerKey) TimerView {
	left, total, running := sim.TimerLeft(s.node, int(key))
	return TimerView{Running: running, Left: left, Total: total}
}

// viewMachines fills in the status of a running server's node and service. It returns the text of a panic, or "".
func (o *observer) viewMachines(s *server, v *ServerView) (failure string) {
	// NoLog asks Inspect to leave out the log. If the log is available in pieces, joining them here is cheaper.
	pieces := o.w.piecesOf(s)
	v.Raft.NoLog = pieces != nil
	failure = callMachine("Inspect", func() {
		s.raft.Inspect(&v.Raft)
		s.kv.Inspect(&v.KV)
	})
	v.Raft.NoLog = false // a finished view always has the log

	if failure != "" { // a machine has panicked, and may have filled in only a part
		v.Raft.Reset()
		v.KV.Reset()
	} else if pieces != nil {
		v.Raft.Log = v.log.join(pieces)
	}
	return failure
}

// viewCrashed fills in the status of a server that is down, which is that of its disk.
func (o *observer) viewCrashed(s *server, v *ServerView) {
	st := s.status
	st.NoLog = false
	if pieces := o.w.piecesOf(s); pieces != nil {
		st.Log = v.log.join(pieces)
	} else {
		st.Log = s.statusWithLog().Log
	}

	// A disk has no votes of others and no peers. The view keeps the memory of these lists for later frames.
	st.Votes = v.Raft.Votes[:0]
	st.PreVotes = v.Raft.PreVotes[:0]
	st.Peers = v.Raft.Peers[:0]
	v.Raft = st
	v.KV.Reset()
}

// viewQuorum sets Quorum and InQuorum of each server. A group can elect and commit if one voter
// reaches all of its members; they need not reach each other. Of several such groups, InQuorum marks
// that of the leader, or else the largest.
func (o *observer) viewQuorum(servers []ServerView, leader *ServerView) {
	w := o.w
	links := liveness.Links(w.sim, w.upSet())
	size := func(group liveness.Set) int { return bits.OnesCount32(uint32(group)) }

	var ofLeader, largest liveness.Set
	for i := range servers {
		shown := &servers[i]
		s := &w.servers[shown.ID-1]
		group := links.Of(shown.ID)
		shown.Quorum = s.up && o.hasQuorum(s, group)

		// A server without a vote cannot lead, even if it reaches all others.
		hasVote := shown.Standing == Voter || shown.Standing == Leaving
		switch {
		case !shown.Quorum || !hasVote:
		case shown == leader:
			ofLeader = group
		case size(group) > size(largest):
			largest = group
		}
	}

	marked := cmp.Or(ofLeader, largest)
	for i := range servers {
		servers[i].InQuorum = marked.Has(servers[i].ID)
	}
}

// hasQuorum reports whether a server that reaches a set of servers has a quorum of the
// configuration that it uses.
func (o *observer) hasQuorum(s *server, reached liveness.Set) bool {
	c := &s.status.Config
	if len(c.Voters) == 0 {
		c = &o.w.lastKnownConfig
	}
	reachesMajorityOf := func(voters []raft.ID) bool {
		n := 0
		for _, id := range voters {
			if reached.Has(id) {
				n++
			}
		}
		return n >= raft.Quorum(len(voters))
	}
	return reachesMajorityOf(c.Voters) && (len(c.Outgoing) == 0 || reachesMajorityOf(c.Outgoing))
}
