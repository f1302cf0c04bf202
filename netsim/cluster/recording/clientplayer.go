package recording

import (
	"encoding/binary"
	"slices"

	"raftarium/kv"
	"raftarium/netsim"
	"raftarium/netsim/cluster"
	"raftarium/raft"
)

// clientPlayer replays a client's recorded steps.
type clientPlayer struct {
	histories []clientHistory // indexed by ID-1
	id        kv.ClientID
	steps     []*clientStep // the current and remaining steps
}

func (p *clientPlayer) Step(ev kv.ClientEvent, _ *kv.ClientEffects) {
	if start, ok := ev.(*kv.ClientStart); ok {
		p.id, p.steps = start.ID, p.histories[start.ID-1]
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

// clientStep holds one client step and the resulting state.
type clientStep struct {
	cluster.ClientStep
	at        netsim.Time
	delivered bool             // triggered by a reply
	open      []kv.Outstanding // outstanding operations; shared between steps, so copy on write
	latest    *operation       // most recently started, or nil
}

// find returns op's index in s.open, or -1 if it has finished.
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

func (s *clientStep) noteAttempt(op *operation, attempt uint32, to raft.ID) {
	if i := s.find(op); i >= 0 {
		s.open = slices.Clone(s.open)
		s.open[i] = kv.Outstanding{Op: op.Op, Seq: op.Seq, Session: op.Session, Try: attempt, Server: to}
	}
}

// noteReply stops the client waiting, provided the reply is to its latest attempt.
func (s *clientStep) noteReply(op *operation, attempt int) {
	if i := s.find(op); i >= 0 && int(s.open[i].Try) == attempt {
		s.open = slices.Clone(s.open)
		s.open[i].Resting = true
	}
}

func (s *clientStep) end(position int) {
	s.open = slices.Concat(s.open[:position], s.open[position+1:])
}

// clientHistory lists one client's steps. The first is an empty step that represents startup.
type clientHistory []*clientStep

func (h *clientHistory) last() *clientStep { return (*h)[len(*h)-1] }

// addReplyStep and addTimerStep append a step that inherits the previous step's state.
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
