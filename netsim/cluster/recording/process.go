package recording

import (
	"cmp"
	"slices"

	"raftarium/netsim"
	"raftarium/netsim/cluster"
	"raftarium/netsim/cluster/recording/tape"
	"raftarium/raft"
)

// This file has the events that only a run of real processes has. They need no inference.

// members returns the IDs in a set from the tape.
func (b *builder) members(set int) (ids []raft.ID) {
	for i := range b.servers {
		if serverSet(set).has(i) {
			ids = append(ids, serverID(i))
		}
	}
	return ids
}

// addFounders begins a run whose servers are down until their first Boot.
func (b *builder) addFounders(e *tape.Event) {
	b.bootAll(e.Server + 1) // e.Server is the highest number of the run
	b.playback.Founders = b.members(e.N)
	for i := range b.servers {
		b.servers[i].down = b.playback.Real()
		b.servers[i].absences = []absence{{reason: tape.Unrecorded}}
	}
}

// absence is the reason why a server is down from a time on.
type absence struct {
	at     netsim.Time
	reason int // tape.Killed, Stopped or Unrecorded
}

// absenceAt implements cluster.Playback.Absence.
func (s *server) absenceAt(at netsim.Time) string {
	firstLater, _ := slices.BinarySearchFunc(s.absences, at+1, func(a absence, at netsim.Time) int { return cmp.Compare(a.at, at) })
	switch s.absences[max(firstLater-1, 0)].reason {
	case tape.Killed:
		return ""
	case tape.Stopped:
		return "stopped"
	}
	return "not recorded"
}

// addProcess handles an event of a kind that only real processes have.
func (b *builder) addProcess(s *server, e *tape.Event) error {
	switch e.Kind {
	case tape.Transmit:
		return b.transmit(s, e)
	case tape.Timeout:
		b.beginStep(s).timer = recordedTimer(e.N)
	case tape.Synced:
		b.synced(s, e.N)
	case tape.Details:
		b.setDetail(b.edit(s), e.Detail)
	case tape.Execute:
		entry := executed{server: s.id, index: toIndex(e.Op.Index)}
		b.executions[entry] = []*tape.Operation{e.Op}
		b.spend(operationWork, len(e.Op.Value)+len(e.Op.Old))
	case tape.Holds:
		b.executions[s.restored] = append(b.executions[s.restored], e.Op)
		b.spend(operationWork, len(e.Op.Value))
	}
	return nil
}

// recordedTimer returns the player's key for a timer of the real node. Real keys are below
// TimerPlayback, and the remainder forces those of a damaged file into that range.
func recordedTimer(key int) raft.TimerKey {
	return cluster.TimerRecorded + raft.TimerKey(uint(key)%uint(cluster.TimerPlayback))
}

// synced adds the step in which a server learns that its first Changes are durable. The simulation counts
// saves instead: if only the first and the third Change had a save, then 3 Changes mean 2 saves.
func (b *builder) synced(s *server, changes int) {
	b.beginStep(s).timer = cluster.TimerSynced
	if changes >= 1 && changes <= len(s.saveCounts) {
		*b.remarks.add() = remark{kind: tape.Synced, synced: s.saveCounts[changes-1]}
	}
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
	b.spend(len(b.servers), 0)
}

// detail is the part of a state that only a real run has.
type detail struct {
	config      raft.Config
	configIndex raft.Index
	preVotes    []raft.ID
}

// transmit adds a message of a real process. Its entries come from the sender's log.
func (b *builder) transmit(s *server, e *tape.Event) error {
	if e.Text == "" {
		b.flights.add() // its fate is unknown; an empty row hides it, and keeps the numbers of later messages
		return nil
	}

	b.spend(1, len(e.Text))
	m, err := raft.DecodeMessage([]byte(e.Text))
	if to := e.Message.To; err != nil || to == e.Server || to >= len(b.servers) {
		return tape.ErrDamaged
	}
	if a, ok := m.(*raft.AppendEntries); ok && len(e.Message.Terms) > 0 {
		a.Entries = b.entries(s.state, e.Message)
	}
	b.setMessage(b.addFlight(s, serverID(e.Message.To)), m)
	return nil
}
