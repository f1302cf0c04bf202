package recording

import (
	"cmp"
	"encoding/binary"
	"slices"

	"raftarium/kv"
	"raftarium/netsim"
	"raftarium/netsim/cluster"
	"raftarium/netsim/cluster/recording/tape"
	"raftarium/raft"
)

// This file has the events that only a run of real processes has. They need no inference.

// members returns the servers of a set.
func (b *builder) members(set int) (ids []raft.ID) {
	for i := range b.servers {
		if hasServer(set, i) {
			ids = append(ids, raft.ID(i+1))
		}
	}
	return ids
}

// addFounders begins a run whose servers are down until their first Boot.
func (b *builder) addFounders(e *tape.Event) {
	b.bootAll(e.Server + 1)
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
	i, _ := slices.BinarySearchFunc(s.absences, at+1, func(a absence, at netsim.Time) int { return cmp.Compare(a.at, at) })
	switch s.absences[max(i-1, 0)].reason {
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
		b.currentServer = raft.None
		b.step(s).timer = cluster.TimerRecorded + raft.TimerKey(uint(e.N)%uint(cluster.TimerPlayback))
	case tape.Synced:
		b.currentServer = raft.None
		b.step(s).timer = cluster.TimerSynced
		if e.N >= 1 && e.N <= len(s.saveCounts) {
			*b.remarks.add() = remark{kind: tape.Synced, synced: s.saveCounts[e.N-1]}
		}
	case tape.Details:
		d := e.Detail
		st := b.edit(s)
		// The tape numbers the servers from 0, and IDs begin at 1.
		st.leader = raft.ID(min(d.Leader+1, len(b.servers)))
		st.votes = uint32(d.Votes << 1)
		st.detail = &detail{
			config:      raft.Config{Voters: b.members(d.Voters), Outgoing: b.members(d.Outgoing), Learners: b.members(d.Learners)},
			configIndex: toIndex(d.ConfigIndex), preVotes: b.members(d.PreVotes),
		}
		b.terms[toIndex(d.Base)] = toTerm(d.BaseTerm)
		b.workLeft -= len(b.servers)
	case tape.Execute:
		at := executed{server: s.id, index: toIndex(e.Op.Index)}
		b.executions[at] = []*tape.Operation{e.Op}
		b.workLeft -= 4 + (len(e.Op.Value)+len(e.Op.Old))/textPerEntry
	case tape.Holds:
		b.executions[s.restored] = append(b.executions[s.restored], e.Op)
		b.workLeft -= 4 + len(e.Op.Value)/textPerEntry
	}
	return nil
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
		b.flights.add() // it keeps the numbers of later messages
		return nil
	}
	b.workLeft -= 1 + len(e.Text)/textPerEntry
	m, err := raft.DecodeMessage([]byte(e.Text))
	if to := e.Message.To; err != nil || to == e.Server || to >= len(b.servers) {
		return tape.ErrDamaged
	}
	if a, ok := m.(*raft.AppendEntries); ok && len(e.Message.Terms) > 0 {
		a.Entries = b.entries(s.state, e.Message)
	}
	b.step(s)
	*b.flights.add() = flight{rpc: exactRPC, from: uint8(s.id), to: uint8(e.Message.To + 1), step: b.steps.rows - 1, batch: b.messages.rows}
	*b.messages.add() = m
	return nil
}

// executed identifies an entry that a server has applied, or a snapshot that it has restored.
type executed struct {
	server   raft.ID
	index    raft.Index
	snapshot bool
}

// service shows the values and sessions that result from the recorded executions of a server. It
// decides nothing itself. A lab has no executions, and its service stays empty.
type service struct {
	executions map[executed][]*tape.Operation
	id         raft.ID
	applied    raft.Index
	keys       []kv.KeyValue
	sessions   []kv.Session
	limit      int
}

func (s *service) Step(ev kv.ServerEvent, out *kv.ServerEffects) {
	switch ev := ev.(type) {
	case *kv.ServerStart:
		s.id = ev.ID
	case *kv.Restored:
		s.applied = ev.Index
		s.keys = nil
		s.sessions = nil
		for _, o := range s.executions[executed{server: s.id, index: ev.Index, snapshot: true}] {
			s.execute(o)
		}
	case *kv.Applied:
		for i := range ev.Entries {
			s.applied = ev.Entries[i].Index
			for _, o := range s.executions[executed{server: s.id, index: s.applied}] {
				out.Performed = append(out.Performed, s.execute(o))
			}
		}
	}
}

// findSession returns the position of a session, or the one at which it belongs, and whether it exists.
func (s *service) findSession(id raft.Index) (int, bool) {
	return slices.BinarySearchFunc(s.sessions, id, func(s kv.Session, id raft.Index) int { return cmp.Compare(s.ID, id) })
}

// execute applies the recorded outcome of an operation to the values and the sessions.
func (s *service) execute(o *tape.Operation) kv.Performed {
	c := commandOf(o)
	p := kv.Performed{Index: toIndex(o.Index), Client: c.Client, Seq: c.Seq, Kind: c.Op.Kind, Duplicate: o.Duplicate, Expired: o.Status == tape.Expired}
	p.Swapped = swapped(p.Kind, o.Status)
	if i, ok := s.findSession(toIndex(o.Ended)); ok {
		p.Ended, p.EndedOf = s.sessions[i].ID, s.sessions[i].Client
		s.sessions = slices.Delete(s.sessions, i, i+1)
	}
	i, known := s.findSession(c.Session)
	if known {
		s.sessions[i].Used = p.Index
	}
	switch {
	case p.Duplicate || p.Expired:
	case p.Kind == kv.Register && !known && c.Client != 0:
		s.sessions = slices.Insert(s.sessions, i, kv.Session{Client: c.Client, Seq: c.Seq, ID: c.Session, Used: p.Index})
	case p.Kind.Writes():
		if o.Status != tape.Mismatch {
			s.write(c.Op)
		}
		if known && c.Client != 0 {
			s.sessions[i].Client, s.sessions[i].Seq = c.Client, c.Seq
		}
	}
	return p
}

func (s *service) write(op kv.Op) {
	i, known := slices.BinarySearchFunc(s.keys, op.Key, func(k kv.KeyValue, key string) int { return cmp.Compare(k.Key, key) })
	if !known {
		s.keys = slices.Insert(s.keys, i, kv.KeyValue{Key: op.Key})
	}
	if op.Kind != kv.Append {
		s.keys[i].Value = nil
	}
	s.keys[i].Value = append(s.keys[i].Value, op.Value...)
}

func (s *service) Clone() kv.Server {
	c := *s
	c.keys, c.sessions = slices.Clone(s.keys), slices.Clone(s.sessions)
	for i := range c.keys {
		// An Append in the clone must not write into the spare capacity of the original.
		c.keys[i].Value = slices.Clip(c.keys[i].Value)
	}
	return &c
}

func (s *service) AppendState(b []byte) []byte { return binary.AppendUvarint(b, uint64(s.applied)) }

func (s *service) Inspect(st *kv.ServerStatus) {
	st.Reset()
	st.Applied = s.applied
	st.SessionLimit = s.limit
	st.Keys = append(st.Keys, s.keys...)
	st.Sessions = append(st.Sessions, s.sessions...)
}
