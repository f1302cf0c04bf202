package recording

import (
	"encoding/binary"
	"slices"

	"raftarium/kv"
	"raftarium/netsim"
	"raftarium/netsim/cluster"
	"raftarium/raft"
)

// clientPlayer repeats the steps of a client.
type clientPlayer struct {
	all   []clientHistory // by ID-1
	id    kv.ClientID
	steps []*clientStep // from the current one on
}

func (p *clientPlayer) Step(ev kv.ClientEvent, _ *kv.ClientEffects) {
	if start, ok := ev.(*kv.ClientStart); ok {
		p.id, p.steps = start.ID, p.all[start.ID-1]
		return
	}
	p.steps = p.steps[1:]
}

func (p *clientPlayer) Played() *cluster.ClientStep { return &p.steps[0].ClientStep }

func (p *clientPlayer) Clone() kv.Client { return new(*p) }

func (p *clientPlayer) AppendState(b []byte) []byte {
	return binary.AppendVarint(b, int64(len(p.steps)))
}

func (p *clientPlayer) Inspect(st *kv.ClientStatus) {
	s := p.steps[0]
	*st = kv.ClientStatus{ID: p.id, Window: max(len(s.open), 1), Outstanding: st.Outstanding[:0]}
	if o := s.latest; o != nil {
		st.Op = o.Op
		st.Seq = o.Seq
		st.Session = o.Session
	}
	for _, o := range s.open {
		if o.Op.Kind == kv.Register {
			st.Registration = o
		} else {
			st.Outstanding = append(st.Outstanding, o)
			if !st.Busy {
				st.Busy = true
				st.Op = o.Op
				st.Seq = o.Seq
				st.Try = o.Try
				st.Server = o.Server
				st.Resting = o.Resting
			}
		}
	}
}

// clientStep is a step of a client, with the state after it.
type clientStep struct {
	cluster.ClientStep
	at        netsim.Time
	delivered bool             // a reply causes it
	open      []kv.Outstanding // the outstanding operations; steps share the array, so each change makes a copy
	latest    *operation       // the last one that the client has begun, or nil
}

// find returns the position of an operation in open, or -1 if it has ended.
func (s *clientStep) find(op *operation) int {
	return slices.IndexFunc(s.open, func(o kv.Outstanding) bool { return o.Seq == op.Seq })
}

func (s *clientStep) begin(op *operation) {
	if op.Op.Kind != kv.Register {
		s.Call = &op.Command
	}
	s.open = append(slices.Clip(s.open), kv.Outstanding{Op: op.Op, Seq: op.Seq, Session: op.Session})
	s.latest = op
}

func (s *clientStep) noteTry(op *operation, try uint32, to raft.ID) {
	if i := s.find(op); i >= 0 {
		s.open = slices.Clone(s.open)
		s.open[i] = kv.Outstanding{Op: op.Op, Seq: op.Seq, Session: op.Session, Try: try, Server: to}
	}
}

// noteReply ends the client's wait, if the reply belongs to its newest try.
func (s *clientStep) noteReply(op *operation, try int) {
	if i := s.find(op); i >= 0 && int(s.open[i].Try) == try {
		s.open = slices.Clone(s.open)
		s.open[i].Resting = true
	}
}

func (s *clientStep) end(position int) {
	s.open = slices.Concat(s.open[:position], s.open[position+1:])
}

// clientHistory has the steps of one client. The first one is empty, and stands for its start.
type clientHistory []*clientStep

func (h *clientHistory) last() *clientStep { return (*h)[len(*h)-1] }

// addReplyStep and addTimerStep add a step with the state of the previous one.
func (h *clientHistory) addReplyStep(at netsim.Time) *clientStep {
	*h = append(*h, &clientStep{at: at, delivered: true, open: h.last().open, latest: h.last().latest})
	return h.last()
}

func (h *clientHistory) addTimerStep(at netsim.Time) *clientStep {
	previous := h.last()
	previous.Wait = at.Sub(previous.at)
	*h = append(*h, &clientStep{at: at, open: previous.open, latest: previous.latest})
	return h.last()
}
