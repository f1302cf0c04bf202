package cluster

import "raftarium/raft"

// The world reports the events of Raft nodes and their disks to these methods. They change only the output of
// the run. The narrator is nil without Options.Narrate, and the observer then keeps no data for views either.

// delivering reports a message before its receiver handles it.
func (o *observer) delivering(s *server, from raft.ID, m raft.Message) {
	if o.narrator != nil {
		o.narrator.Delivery(s.forNarration(), from, m)
		if o.needsDecision(m) { // the facts must be read now, and endDecision adds the answer after the step
			d := o.decisions.add()
			*d = RequestDecision{Event: o.w.event, Request: o.w.currentEvent.Number, From: from}
			o.readFacts(d, s, m)
			o.openRequest = m
		}
	}
}

// delivered reports the same message afterwards.
func (o *observer) delivered(s *server, from raft.ID, m raft.Message) {
	if o.narrator != nil {
		o.narrator.Delivered(s.forNarration(), from, m)
	}
}

// inspecting reports a node's old status, before the world overwrites it.
func (o *observer) inspecting(st *raft.Status) {
	if o.narrator != nil {
		o.narrator.Remember(st)
	}
}

// status reports a node's status after a step.
func (o *observer) status(s *server) {
	if o.narrator != nil {
		o.narrateStep(s)
	}
}

// narrateStep narrates a node's step, and records its decisions.
func (o *observer) narrateStep(s *server) {
	o.narrator.Status(s.forNarration())
	o.keepTakeover(s)
	if o.openRequest != nil {
		o.endDecision(s, o.w.raftOut.Sends)
	}
}

// endDecision adds the answer to the newest decision. sends are those of the receiver's first step in this event.
func (o *observer) endDecision(s *server, sends []raft.Send) {
	request := o.openRequest
	o.openRequest = nil
	d := o.decisions.at(0)
	if d.Event == o.w.event && d.Server == s.id { // otherwise the receiver was stopped in its step, and this is a later one
		d.readAnswer(request, sends)
		o.refusals.update(d, s.status.Term, o.w.rules.without)
	}
}

// roleChanged reports a new role or term. role and term are the old ones.
func (o *observer) roleChanged(st *raft.Status, role raft.Role, term raft.Term) {
	o.transitions++
	// A single voter starts and wins its election in one step.
	wonAlone := st.Role == raft.Leader && role == raft.Follower && st.Term != term
	if st.Role == raft.Candidate || wonAlone {
		o.stats.Elections++
	}
}

// saving reports that a node requests a save.
func (o *observer) saving(s *server, sv *raft.Save) {
	if o.narrator != nil {
		o.narrator.Save(s.forNarration(), sv, s.lastLog)
	}
}

// storing reports a save just before it changes the disk.
func (o *observer) storing(s *server, sv *raft.Save) {
	if o.narrator != nil {
		o.keepOverwritten(s, sv)
	}
}

func (o *observer) keepOverwritten(s *server, sv *raft.Save) {
	list, from := o.overwritten[s.id-1].after(&s.disk, sv)
	o.overwritten[s.id-1] = list
	if from > 0 {
		o.lastOverwrite[s.id-1] = Overwrite{Event: o.w.event, From: from}
	}
}

// logLost reports that a disk has lost the end of its log. The entries that were overwritten there go with it.
func (o *observer) logLost(s *server) {
	kept, _ := o.overwritten[s.id-1].find(s.disk.last() + 1)
	o.overwritten[s.id-1] = o.overwritten[s.id-1][:kept]
	if o.lastOverwrite[s.id-1].From > s.disk.last() {
		o.lastOverwrite[s.id-1] = Overwrite{}
	}
}

// writeTorn reports a crash during a write: see World.tearWrite.
func (o *observer) writeTorn(id raft.ID, asked, written int) {
	if o.narrator != nil {
		o.narrator.Tear(id, asked, written)
	}
}

// compacting reports that a service passes a snapshot to its node.
func (o *observer) compacting(s *server, c *raft.Compact) {
	if o.narrator != nil {
		o.narrator.Compact(s.forNarration(), c, s.disk.base())
	}
}

// installing reports that a node passes a snapshot to its service.
func (o *observer) installing(s *server, snapshot *raft.Snapshot) {
	if o.narrator != nil {
		o.narrator.Install(s.forNarration(), snapshot, snapshot == s.disk.snapshot)
	}
}
