package hunt

import "raftarium/raft"

// This file chooses the servers for the moves of a short run.

// target draws the server of a move. Half of the moves concern a leader.
func (d *driver) target() raft.ID {
	if d.oneIn(2) {
		return pick(d.dice, d.oldestLeader, d.newestLeader)()
	}
	return d.anyServer()
}

// anyServer draws a server that is on the network. After eight draws without one, it returns S1.
func (d *driver) anyServer() raft.ID {
	for range 8 {
		if id := raft.ID(1 + d.below(len(d.watcher.glances))); !d.session.Glance(id).Away {
			return id
		}
	}
	return 1
}

// otherServer draws a server other than the given one, if there is one.
func (d *driver) otherServer(id raft.ID) raft.ID {
	other := d.anyServer()
	for try := 0; other == id && try < 8; try++ {
		other = d.anyServer()
	}
	return other
}

// avoiding returns id, or draws another server if id is the unwanted one.
func (d *driver) avoiding(unwanted, id raft.ID) raft.ID {
	if id == unwanted {
		return d.otherServer(id)
	}
	return id
}

// oldestLeader returns the server that acts as leader in the lowest term, or else any server.
func (d *driver) oldestLeader() raft.ID {
	return d.leaderBy(func(a, b raft.Term) bool { return a < b })
}

// newestLeader returns the server that acts as leader in the highest term, or else any server.
func (d *driver) newestLeader() raft.ID {
	return d.leaderBy(func(a, b raft.Term) bool { return a > b })
}

func (d *driver) leaderBy(better func(a, b raft.Term) bool) raft.ID {
	best := raft.None
	for i, g := range d.watcher.glances {
		leads := g.Up && g.Role == raft.Leader
		if leads && (best == raft.None || better(g.Term, d.watcher.glances[best-1].Term)) {
			best = raft.ID(i + 1)
		}
	}
	if best == raft.None {
		return d.anyServer()
	}
	return best
}

// newestContender returns the leader or candidate with the highest term, or None.
func (d *driver) newestContender() raft.ID {
	newest := raft.None
	for i, g := range d.watcher.glances {
		contends := g.Up && g.Role != raft.Follower
		if contends && (newest == raft.None || g.Term > d.watcher.glances[newest-1].Term) {
			newest = raft.ID(i + 1)
		}
	}
	return newest
}
