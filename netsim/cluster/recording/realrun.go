package recording

import (
	"slices"

	"raftarium/netsim/cluster"
	"raftarium/netsim/cluster/recording/tape"
	"raftarium/raft"
)

// realRun handles the events of real processes. Their tape is exact, so they need no inference.
type realRun struct {
	timeline *timeline
	changes  *changes
	messages *messages
	budget   *budget
	servers  int // their number

	executions map[executed][]*tape.Operation // for the service
}

// add handles an event of a kind that only real processes have. Each one that needs memory counts toward the
// budget, which limits the size of a file.
func (r *realRun) add(s *server, e *tape.Event) error {
	switch e.Kind {
	case tape.Transmit:
		return r.messages.transmit(s, e.Message, e.Text)
	case tape.Timeout:
		r.timeline.beginStep(s).timer = recordedTimer(e.N)
	case tape.Synced:
		r.synced(s, e.N)
	case tape.Details:
		r.setDetail(r.timeline.edit(s), e.Detail)
	case tape.Execute:
		entry := executed{server: s.id, index: toIndex(e.Op.Index)}
		r.executions[entry] = []*tape.Operation{e.Op}
		r.budget.spend(operationWork + textWork(len(e.Op.Value)+len(e.Op.Old)))
	case tape.Holds:
		r.executions[s.process.restored] = append(r.executions[s.process.restored], e.Op)
		r.budget.spend(operationWork + textWork(len(e.Op.Value)))
	}
	return nil
}

// restore begins the list of a snapshot's values and sessions. The following Holds fill it.
func (r *realRun) restore(s *server, last raft.Index) {
	s.process.restored = executed{server: s.id, index: last, snapshot: true}
	delete(r.executions, s.process.restored)
}

// recordedTimer returns the player's key for a timer of the real node. Real keys are below
// TimerPlayback, and the remainder forces those of a damaged file into that range.
func recordedTimer(key int) raft.TimerKey {
	return cluster.TimerRecorded + raft.TimerKey(uint(key)%uint(cluster.TimerPlayback))
}

// change gives a server a new state from the tape.
func (r *realRun) change(s *server, to *tape.State) {
	st := r.timeline.edit(s)
	before := st.hardState()
	if to.Term >= 0 {
		st.term = toTerm(to.Term) // its leader and its votes are recorded, so they need no reset
	}
	st.setRoleAndVote(to, s.id, r.servers)
	save := r.changes.changeLog(st, to)
	r.changes.changeIndexes(st, to)

	p := &s.process
	if firstSinceBoot := len(p.savesUpTo) == 0; firstSinceBoot {
		// The real disk may have writes whose end is not recorded, so replace the whole simulated disk at once.
		save = raft.Save{Snapshot: st.snapshot, From: st.snapshot.Index + 1, Entries: slices.Clip(st.log)}
		*r.timeline.remarks.add() = remark{kind: tape.Synced, synced: 1}
	}
	if added := r.timeline.addSave(save, before, st.hardState()); added {
		p.saves++
	}
	p.savesUpTo = append(p.savesUpTo, p.saves)
}

// synced adds the step in which a server learns that its first Changes are durable.
func (r *realRun) synced(s *server, changes int) {
	r.timeline.beginStep(s).timer = cluster.TimerSynced
	if changes >= 1 && changes <= len(s.process.savesUpTo) {
		*r.timeline.remarks.add() = remark{kind: tape.Synced, synced: s.process.savesUpTo[changes-1]}
	}
}

// apply handles an Apply of a real process. It ignores one that matches no unapplied entry of the log.
func (r *realRun) apply(s *server, index raft.Index) {
	if st := r.timeline.edit(s); index > st.lastAppliedOrCompacted() && index <= st.last() {
		r.changes.addApply(st, index)
		st.applied = index
	}
}

func (r *realRun) setDetail(st *state, d *tape.Detail) {
	st.leader = serverID(min(d.Leader, r.servers-1))
	st.votes = serverSet(d.Votes)
	members := func(set int) []raft.ID { return serverSet(set).ids(r.servers) }
	st.detail = &detail{
		config:      raft.Config{Voters: members(d.Voters), Outgoing: members(d.Outgoing), Learners: members(d.Learners)},
		configIndex: toIndex(d.ConfigIndex),
		preVotes:    members(d.PreVotes),
	}
	r.changes.snapshotTerms[toIndex(d.Base)] = toTerm(d.BaseTerm)
	r.budget.spend(r.servers) // for the lists of members
}
