package recording

import (
	"slices"

	"raftarium/netsim/cluster"
	"raftarium/netsim/cluster/recording/tape"
	"raftarium/netsim/cluster/script"
	"raftarium/raft"
)

// realRun handles events from real processes. Their tape is exact, so nothing has to be inferred.
type realRun struct {
	timeline *timeline
	differ   *stateDiffer
	messages *messages
	budget   *budget
	servers  int // cluster size

	executions map[executionKey][]*tape.Operation // replayed by service
}

// add handles a processEvent. Most events that use memory are charged to the budget.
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
		entry := executionKey{server: s.id, index: toIndex(e.Op.Index)}
		r.executions[entry] = []*tape.Operation{e.Op}
		r.budget.spend(operationWork + textWork(len(e.Op.Value)+len(e.Op.Old)))
	case tape.Holds:
		r.executions[s.process.restored] = append(r.executions[s.process.restored], e.Op)
		r.budget.spend(operationWork + textWork(len(e.Op.Value)))
	}
	return nil
}

// restore starts an empty list of a snapshot's values and sessions, for the subsequent Holds events to fill.
func (r *realRun) restore(s *server, last raft.Index) {
	s.process.restored = executionKey{server: s.id, index: last, snapshot: true}
	delete(r.executions, s.process.restored)
}

// recordedTimer maps a real node's timer key to the player's. Real keys are below TimerPlayback, and the modulo keeps
// keys from a corrupt file in that range too.
func recordedTimer(key int) raft.TimerKey {
	return cluster.TimerRecorded + raft.TimerKey(uint(key)%uint(cluster.TimerPlayback))
}

// change updates s to a state from the tape.
func (r *realRun) change(s *server, to *tape.State) {
	st := r.timeline.edit(s)
	before := st.hardState()
	if to.Term >= 0 {
		st.term = toTerm(to.Term) // the leader and votes are recorded, so don't reset them
	}
	st.setRoleAndVote(to, s.id, r.servers)
	save := r.differ.changeLog(st, to)
	r.differ.changeIndexes(st, to)

	p := &s.process
	if firstSinceBoot := len(p.savesUpTo) == 0; firstSinceBoot {
		// The real disk may hold writes whose completion wasn't recorded, so overwrite the whole simulated disk
		// immediately.
		save = raft.Save{Snapshot: st.snapshot, From: st.snapshot.Index + 1, Entries: slices.Clip(st.log)}
		*r.timeline.remarks.add() = remark{kind: tape.Synced, synced: 1}
	}
	if added := r.timeline.addSave(save, before, st.hardState()); added {
		p.saves++
	}
	p.savesUpTo = append(p.savesUpTo, p.saves)
}

// synced adds the step in which s learns how many of its Changes since booting are durable.
func (r *realRun) synced(s *server, changes int) {
	r.timeline.beginStep(s).timer = cluster.TimerSynced
	if changes >= 1 && changes <= len(s.process.savesUpTo) {
		*r.timeline.remarks.add() = remark{kind: tape.Synced, synced: s.process.savesUpTo[changes-1]}
	}
}

// apply handles an Apply event, ignoring it unless index refers to an unapplied log entry.
func (r *realRun) apply(s *server, index raft.Index) {
	if st := r.timeline.edit(s); index > st.lastAppliedOrCompacted() && index <= st.last() {
		r.differ.addApply(st, index)
		st.applied = index
	}
}

func (r *realRun) setDetail(st *state, d *tape.Detail) {
	st.leader = serverID(min(d.Leader, r.servers-1))
	st.votes = script.ServerSet(d.Votes)
	members := func(set int) []raft.ID { return membersOf(set, r.servers) }
	st.detail = &detail{
		config:      raft.Config{Voters: members(d.Voters), Outgoing: members(d.Outgoing), Learners: members(d.Learners)},
		configIndex: toIndex(d.ConfigIndex),
		preVotes:    members(d.PreVotes),
	}
	r.differ.snapshotTerms[toIndex(d.Base)] = toTerm(d.BaseTerm)
	r.budget.spend(r.servers) // for the member lists
}
