package core

import "raftarium/raft"

// disk records the state that the server asked its disk to save, and the durable part of
// it.
type disk struct {
	state   raft.HardState // hard state in the last Save
	stateIn raft.SaveSeq   // the Save that wrote this state
	behind  bool           // the snapshot changed since the last Save
	dirty   bool           // the log changed since the last Save, and the next Save must include it
	waiting bool           // new entries wait and are saved when the next append leaves
	same    raft.Index     // last index up to which the log equals the saved one
	durable raft.Index     // last index up to which the log is durable

	last    raft.SaveSeq // last Save requested
	done    raft.SaveSeq // last Save known to be durable
	pending queue[write] // the Saves in between
	writing writeAge     // of the oldest of them, measured only by a leader
}

// write is a Save that may not be durable yet.
type write struct {
	seq raft.SaveSeq
	// upTo is the last index of the log that is durable with this Save. If the log is
	// truncated later, upTo decreases.
	upTo  raft.Index
	quiet bool // no event reports this Save before a later one
}

// truncated records that the entries at index i and above were removed.
func (d *disk) truncated(i raft.Index) {
	d.dirty = true
	d.same = min(d.same, i-1)
	d.durable = min(d.durable, i-1)
	pending := d.pending.live()
	for k := range pending {
		pending[k].upTo = min(pending[k].upTo, i-1)
	}
}

// replaced records that a snapshot replaced the log. The committed entries still count as
// saved, because the snapshot covers them.
func (d *disk) replaced(committed, snapshot raft.Index) {
	d.truncated(committed + 1)
	d.same = snapshot
}

// save requests a write of all persistent state that changed since the last Save. It runs
// before each message and at the end of each step.
func (n *Node) save(out *raft.Effects) {
	if n.disk.dirty || n.disk.behind || n.disk.state != (raft.HardState{Term: n.term, Vote: n.vote}) {
		n.write(out)
	}
}

// saveWaiting saves the waiting entries, either because they leave for a follower now, or
// at a heartbeat.
func (n *Node) saveWaiting(out *raft.Effects) {
	if n.disk.waiting {
		n.disk.dirty = true
		n.write(out)
	}
}

// write requests a Save with the parts of the persistent state that changed.
func (n *Node) write(out *raft.Effects) {
	d := &n.disk
	var (
		from     raft.Index
		entries  []raft.Entry
		snapshot *raft.Snapshot
	)
	state := n.stateToSave()
	if d.dirty {
		if n.on(persistentLog) {
			from = d.same + 1
			entries = n.log.between(from, n.log.last())
			d.same, d.dirty, d.waiting = n.log.last(), false, false
		} else {
			d.durable = n.log.last() // wrong on purpose: nothing was written
		}
	}
	if d.behind {
		snapshot = n.snapshotToSave(out)
		d.behind = false
	}
	if from == 0 && snapshot == nil && state == d.state {
		return
	}
	d.last++
	w := write{seq: d.last}
	if from != 0 || snapshot != nil {
		w.upTo = d.same
	}
	// A follower needs no report of a Save that contains only entries: the driver holds
	// back the reply until the Save is durable. The follower's own copy counts only once
	// it leads, and the Save of its vote for itself comes before that.
	w.quiet = n.role == raft.Follower && snapshot == nil && state == d.state
	if state != d.state {
		d.state, d.stateIn = state, d.last
	}
	if live := d.pending.live(); w.quiet && len(live) > 0 && live[len(live)-1].quiet {
		live[len(live)-1] = w // it replaces a quiet predecessor, because Saves become durable in order
	} else {
		d.pending.push(w)
	}
	s := out.NewSave()
	s.Seq, s.State, s.From = d.last, state, from
	s.Entries, s.Snapshot, s.Quiet = entries, snapshot, w.quiet
}

// stateToSave returns the term and the vote to write (Figure 2, persistent state). If a
// rule is switched off, it returns the value on disk instead.
func (n *Node) stateToSave() raft.HardState {
	s := n.disk.state
	if s.Term != n.term && n.on(persistentTerm) {
		s = raft.HardState{Term: n.term}
	}
	if s.Vote != n.vote && n.on(persistentVote) {
		s.Vote = n.vote
	}
	return s
}

// saved handles the report that all Saves up to seq are durable. From now on, the server
// counts its own vote and its own copy of the entries in them.
func (n *Node) saved(seq raft.SaveSeq, out *raft.Effects) {
	d := &n.disk
	seq = min(seq, d.last)
	if seq <= d.done {
		return
	}
	d.done, d.writing = seq, 0
	landed, pending := 0, d.pending.live()
	for landed < len(pending) && pending[landed].seq <= seq {
		d.durable = max(d.durable, pending[landed].upTo)
		landed++
	}
	d.pending.drop(landed)
	switch n.role {
	case raft.Candidate:
		n.countVotes(out)
	case raft.Leader:
		n.advanceCommit(out)
	}
}

// afterState returns the Save that a message must wait for because it reveals the term or
// the vote.
func (n *Node) afterState() raft.SaveSeq { return n.after(n.disk.stateIn) }

// afterEntries returns the Save that a message must wait for because it also acknowledges
// the entries up to i. They may be in the log while their Save is still in progress.
func (n *Node) afterEntries(i raft.Index) raft.SaveSeq {
	seq := n.disk.stateIn
	if i > n.disk.durable {
		for _, w := range n.disk.pending.live() {
			if w.upTo >= i {
				seq = max(seq, w.seq)
				break
			}
		}
	}
	return n.after(seq)
}

// after returns seq if a message must wait for this Save, and 0 if it may leave
// immediately.
func (n *Node) after(seq raft.SaveSeq) raft.SaveSeq {
	if seq <= n.disk.done || !n.off.On(saveBeforeSend) { // with n.on, afterEntries is too large to inline
		return 0
	}
	return seq
}
