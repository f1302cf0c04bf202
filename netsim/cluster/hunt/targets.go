package hunt

import (
	"slices"

	"raftarium/netsim/cluster"
	"raftarium/netsim/cluster/script"
	"raftarium/raft"
)

// targets chooses the servers that a short run's moves act on.
type targets struct {
	dice    *dice
	session *cluster.Session
	glances []cluster.Glance // server states as of the last watcher.watch, indexed by ID-1
}

// target draws a server for a move, aiming for a leader half of the time.
func (t *targets) target() raft.ID {
	if t.dice.oneIn(2) {
		return pick(t.dice, t.oldestLeader, t.newestLeader)()
	}
	return t.anyServer()
}

// anyServer draws a server that is on the network, falling back to S1 after eight misses.
func (t *targets) anyServer() raft.ID {
	for range 8 {
		if id := raft.ID(1 + t.dice.below(len(t.glances))); !t.session.Glance(id).Away {
			return id
		}
	}
	return 1
}

// otherServer draws a server other than id. It gives up and returns id after eight retries.
func (t *targets) otherServer(id raft.ID) raft.ID {
	other := t.anyServer()
	for attempt := 0; other == id && attempt < 8; attempt++ {
		other = t.anyServer()
	}
	return other
}

// avoiding returns id, or draws another server if id is the unwanted one.
func (t *targets) avoiding(unwanted, id raft.ID) raft.ID {
	if id == unwanted {
		return t.otherServer(id)
	}
	return id
}

// oldestLeader returns the server that acts as leader in the lowest term, or else any server.
func (t *targets) oldestLeader() raft.ID {
	return t.leaderBy(func(a, b raft.Term) bool { return a < b })
}

// newestLeader returns the server that acts as leader in the highest term, or else any server.
func (t *targets) newestLeader() raft.ID {
	return t.leaderBy(func(a, b raft.Term) bool { return a > b })
}

func (t *targets) leaderBy(better func(a, b raft.Term) bool) raft.ID {
	best := raft.None
	for i, g := range t.glances {
		leads := g.Up && g.Role == raft.Leader
		if leads && (best == raft.None || better(g.Term, t.glances[best-1].Term)) {
			best = raft.ID(i + 1)
		}
	}
	if best == raft.None {
		return t.anyServer()
	}
	return best
}

// newestContender returns the leader or candidate with the highest term, or None.
func (t *targets) newestContender() raft.ID {
	newest := raft.None
	for i, g := range t.glances {
		contends := g.Up && g.Role != raft.Follower
		if contends && (newest == raft.None || g.Term > t.glances[newest-1].Term) {
			newest = raft.ID(i + 1)
		}
	}
	return newest
}

// drawMinority draws a group of servers whose absence still leaves a majority. It considers preferred first, skips
// excluded, and considers every other server with probability 2/3. A server is taken if the rest remain a majority, so
// learners always qualify. Either argument may be None.
func (t *targets) drawMinority(preferred, excluded raft.ID) []raft.ID {
	var order []raft.ID       // the servers to try, shuffled
	var rest script.ServerSet // the servers outside the group
	for id := raft.ID(1); int(id) <= len(t.glances); id++ {
		if t.session.Glance(id).Away {
			continue
		}
		rest = rest.With(id)
		if id != preferred && id != excluded && !t.dice.oneIn(3) {
			order = slices.Insert(order, t.dice.below(len(order)+1), id)
		}
	}
	if rest.Has(preferred) {
		order = slices.Insert(order, 0, preferred)
	}

	var minority []raft.ID
	for _, id := range order {
		if t.session.Judge().Majority(uint32(rest.Without(id))) {
			rest = rest.Without(id)
			minority = append(minority, id)
		}
	}
	slices.Sort(minority)
	return minority
}
