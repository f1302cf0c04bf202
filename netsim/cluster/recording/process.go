package recording

import (
	"slices"
	"sort"

	"raftarium/netsim"
	"raftarium/netsim/cluster"
	"raftarium/netsim/cluster/recording/tape"
	"raftarium/netsim/cluster/script"
	"raftarium/raft"
)

// This file handles the events of real processes. Their tape is exact, so they need no inference.

// process is the history of the real processes of one server.
type process struct {
	absences []absence // in the order of time; the first one begins at time 0
	restored executed  // the snapshot of the last Restore, to which the following Holds belong

	// The tape counts Changes since the Boot, and the simulation counts saves. If only the first and the third
	// Change need a save, then savesUpTo is 1, 1, 2.
	savesUpTo []raft.SaveSeq
	saves     raft.SaveSeq // so far
}

// absence is the reason why a server is down from a time on.
type absence struct {
	at     netsim.Time
	reason int // tape.Killed, Stopped or Unrecorded
}

// crash ends the process of a server. Only a real run shows the reason.
func (b *builder) crash(s *server, reason int) {
	b.timeline.act(script.Crash{Servers: s.target()})
	s.down = true
	s.process.absences = append(s.process.absences, absence{b.timeline.stepTime, reason})
	s.process.savesUpTo, s.process.saves = nil, 0
}

// absenceAt returns the word that the visualizer shows for a server that is down at a time.
func (p *process) absenceAt(at netsim.Time) string {
	firstLater := sort.Search(len(p.absences), func(i int) bool { return p.absences[i].at > at })
	switch p.absences[max(firstLater-1, 0)].reason {
	case tape.Killed:
		return "" // an ordinary crash needs no special word
	case tape.Stopped:
		return "stopped"
	}
	return "not recorded"
}

// addFounders begins a run whose servers are down until their first Boot. Founders make the playback Real.
func (b *builder) addFounders(servers, founderSet int) {
	b.bootAll(servers)
	b.playback.Founders = b.members(founderSet)
	for i := range b.servers {
		b.servers[i].down = b.playback.Real()
		b.servers[i].process.absences = []absence{{reason: tape.Unrecorded}}
	}
}

// members returns the IDs in a set from the tape.
func (b *builder) members(set int) (ids []raft.ID) {
	for i := range b.servers {
		if serverSet(set).has(i) {
			ids = append(ids, serverID(i))
		}
	}
	return ids
}

// addProcess handles an event of a kind that only real processes have. Each one that needs memory counts toward the
// budget, which limits the size of a file.
func (b *builder) addProcess(s *server, e *tape.Event) error {
	switch e.Kind {
	case tape.Transmit:
		return b.transmit(s, e.Message, e.Text)
	case tape.Timeout:
		b.timeline.beginStep(s).timer = recordedTimer(e.N)
	case tape.Synced:
		b.synced(s, e.N)
	case tape.Details:
		b.setDetail(b.timeline.edit(s), e.Detail)
	case tape.Execute:
		entry := executed{server: s.id, index: toIndex(e.Op.Index)}
		b.executions[entry] = []*tape.Operation{e.Op}
		b.budget.spend(operationWork + textWork(len(e.Op.Value)+len(e.Op.Old)))
	case tape.Holds:
		b.executions[s.process.restored] = append(b.executions[s.process.restored], e.Op)
		b.budget.spend(operationWork + textWork(len(e.Op.Value)))
	}
	return nil
}

// restore begins the list of a snapshot's values and sessions. The following Holds fill it.
func (b *builder) restore(s *server, last raft.Index) {
	s.process.restored = executed{server: s.id, index: last, snapshot: true}
	delete(b.executions, s.process.restored)
}

// recordedTimer returns the player's key for a timer of the real node. Real keys are below
// TimerPlayback, and the remainder forces those of a damaged file into that range.
func recordedTimer(key int) raft.TimerKey {
	return cluster.TimerRecorded + raft.TimerKey(uint(key)%uint(cluster.TimerPlayback))
}

// changeReal gives a server a new state from the tape.
func (b *builder) changeReal(s *server, to *tape.State) {
	st := b.timeline.edit(s)
	before := st.hardState()
	if to.Term >= 0 {
		st.term = toTerm(to.Term) // its leader and its votes are recorded, so they need no reset
	}
	st.setRoleAndVote(to, s.id, len(b.servers))
	save := b.changeLog(st, to)
	b.changeIndexes(st, to)

	p := &s.process
	if firstSinceBoot := len(p.savesUpTo) == 0; firstSinceBoot {
		// The real disk may have writes whose end is not recorded, so replace the whole simulated disk at once.
		save = raft.Save{Snapshot: st.snapshot, From: st.snapshot.Index + 1, Entries: slices.Clip(st.log)}
		*b.track.remarks.add() = remark{kind: tape.Synced, synced: 1}
	}
	if added := b.track.addSave(save, before, st.hardState()); added {
		p.saves++
	}
	p.savesUpTo = append(p.savesUpTo, p.saves)
}

// synced adds the step in which a server learns that its first Changes are durable.
func (b *builder) synced(s *server, changes int) {
	b.timeline.beginStep(s).timer = cluster.TimerSynced
	if changes >= 1 && changes <= len(s.process.savesUpTo) {
		*b.track.remarks.add() = remark{kind: tape.Synced, synced: s.process.savesUpTo[changes-1]}
	}
}

// applyReal handles an Apply of a real process. It ignores one that matches no unapplied entry of the log.
func (b *builder) applyReal(s *server, index raft.Index) {
	if st := b.timeline.edit(s); index > st.lastAppliedOrCompacted() && index <= st.last() {
		b.addApply(st, index)
		st.applied = index
	}
}

// detail is the part of a state that only a real run has.
type detail struct {
	config      raft.Config
	configIndex raft.Index
	preVotes    []raft.ID
}

func (b *builder) setDetail(st *state, d *tape.Detail) {
	st.leader = serverID(min(d.Leader, len(b.servers)-1))
	st.votes = serverSet(d.Votes)
	st.detail = &detail{
		config:      raft.Config{Voters: b.members(d.Voters), Outgoing: b.members(d.Outgoing), Learners: b.members(d.Learners)},
		configIndex: toIndex(d.ConfigIndex),
		preVotes:    b.members(d.PreVotes),
	}
	b.snapshotTerms[toIndex(d.Base)] = toTerm(d.BaseTerm)
	b.budget.spend(len(b.servers)) // for the lists of members
}
