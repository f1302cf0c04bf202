package recording

import (
	"cmp"
	"encoding/binary"
	"slices"

	"raftarium/kv"
	"raftarium/netsim/cluster/recording/tape"
	"raftarium/raft"
)

// executionKey identifies an entry that a server has applied, or a snapshot that it has restored.
type executionKey struct {
	server   raft.ID
	index    raft.Index
	snapshot bool
}

// service rebuilds a server's values and sessions from its recorded executions, without making any decisions of its
// own. Lab runs record no executions, so their service stays empty.
type service struct {
	executions map[executionKey][]*tape.Operation
	id         raft.ID
	applied    raft.Index
	keys       []kv.KeyValue // sorted by key
	sessions   []kv.Session  // sorted by ID
	limit      int           // session limit, for display only
}

func (s *service) Step(ev kv.ServerEvent, out *kv.ServerEffects) {
	switch ev := ev.(type) {
	case *kv.ServerStart:
		s.id = ev.ID
	case *kv.Restored:
		s.applied = ev.Index
		s.keys = nil
		s.sessions = nil
		for _, o := range s.executions[executionKey{server: s.id, index: ev.Index, snapshot: true}] {
			s.execute(o)
		}
	case *kv.Applied:
		for i := range ev.Entries {
			s.applied = ev.Entries[i].Index
			for _, o := range s.executions[executionKey{server: s.id, index: s.applied}] {
				out.Performed = append(out.Performed, s.execute(o))
			}
		}
	}
}

// findSession returns a session's index or insertion point, and whether it exists.
func (s *service) findSession(id raft.Index) (int, bool) {
	return slices.BinarySearchFunc(s.sessions, id, func(s kv.Session, id raft.Index) int { return cmp.Compare(s.ID, id) })
}

// execute updates the values and sessions with an operation's recorded outcome.
func (s *service) execute(o *tape.Operation) kv.Performed {
	c := commandOf(o)
	p := kv.Performed{Index: toIndex(o.Index), Client: c.Client, Seq: c.Seq, Kind: c.Op.Kind, Duplicate: o.Duplicate, Expired: o.Status == tape.Expired}
	p.Swapped = swapped(p.Kind, o.Status)

	// An Expire ends a session, and so does a Register that finds the table full.
	if i, ok := s.findSession(toIndex(o.Ended)); ok {
		p.Ended, p.EndedOf = s.sessions[i].ID, s.sessions[i].Client
		s.sessions = slices.Delete(s.sessions, i, i+1)
	}
	// Even a duplicate counts as a use of its session.
	i, exists := s.findSession(c.Session)
	if exists {
		s.sessions[i].Used = p.Index
	}
	if p.Duplicate || p.Expired {
		return p
	}

	if p.Kind.Writes() && o.Status != tape.Mismatch {
		s.write(c.Op)
	}

	switch {
	case c.Client == 0: // the request is missing from the tape, so the client is unknown
	case p.Kind == kv.Register && !exists:
		s.sessions = slices.Insert(s.sessions, i, kv.Session{Client: c.Client, Seq: c.Seq, ID: c.Session, Used: p.Index})
	case p.Kind.Writes() && exists: // a session shows its last write
		s.sessions[i].Client, s.sessions[i].Seq = c.Client, c.Seq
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
		// An Append in the clone must not write into the original's spare capacity.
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

// kinds and statuses map tape constants to their kv equivalents.
var (
	kinds = [...]kv.Kind{
		tape.Get: kv.Get, tape.Put: kv.Put, tape.Append: kv.Append, tape.PutIf: kv.Put, tape.Register: kv.Register, tape.Expire: kv.Expire,
		tape.CompareAndSwap: kv.CompareAndSwap,
	}
	statuses = map[tape.Status]kv.Status{
		tape.OK: kv.OK, tape.NotLeader: kv.NotLeader, tape.Maybe: kv.Lost, tape.Expired: kv.Expired, tape.Busy: kv.Busy,
		tape.Mismatch: kv.OK,
	}
)

func commandOf(o *tape.Operation) kv.Command {
	op := kv.Op{Kind: kinds[o.Method], Key: o.Key, Value: o.Value, Old: o.Old}
	return kv.Command{Client: kv.ClientID(idOf(o).client), Seq: uint64(o.Seq), Op: op, Session: toIndex(o.Session)}
}

// swapped reports whether an operation was a successful CompareAndSwap.
func swapped(kind kv.Kind, s tape.Status) bool { return kind == kv.CompareAndSwap && s == tape.OK }
