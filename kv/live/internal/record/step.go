package record

import (
	"encoding/binary"
	"encoding/json"
	"errors"
	"fmt"

	"raftarium/kv"
	"raftarium/kv/live/internal/wire"
	"raftarium/raft"
)

// A step has a header of 13 bytes, and then the fields of its event. Numbers among these are unsigned varints.
// For example, raft.Saved{Seq: 7} is the header with kindSaved, and the byte 7.

// Step is one step of the consensus node (Event and Effects) or of the service
// (ServerEvent and ServerEffects).
type Step struct {
	Time int64
	// Sent is, for a Deliver, the Time of the sender's step that has the Send.
	Sent          int64
	Event         raft.Event
	Effects       *raft.Effects
	ServerEvent   kv.ServerEvent
	ServerEffects *kv.ServerEffects
}

// The kinds of steps. Their values are part of the format.
const (
	kindStart byte = iota + 1
	kindDeliver
	kindTimer
	kindSaved
	kindPropose
	kindRead
	kindCompact
	kindChange
	kindServerStart
	kindRequest
	kindApplied
	kindRestored
	kindAnswered
	kindEnd
	kindDeliverSlow // with DiskSlow
)

var order = binary.BigEndian

var errShort = errors.New("it is cut short")

// stepHeader has these fields in 1, 8 and 4 bytes.
type stepHeader struct {
	kind   byte
	time   int64
	digest uint32
}

// appendHeader appends the header of the step, and the first numbers of its event.
func (s *Step) appendHeader(b []byte, kind byte, numbers ...uint64) []byte {
	b = append(b, kind)
	b = order.AppendUint64(b, uint64(s.Time))
	b = order.AppendUint32(b, s.digest())
	for _, n := range numbers {
		b = binary.AppendUvarint(b, n)
	}
	return b
}

// splitHeader divides the frame of a step into its header and its fields.
func splitHeader(frame []byte) (stepHeader, fields, error) {
	const timeAt, digestAt, size = 1, 9, 13
	if len(frame) < size {
		return stepHeader{}, fields{}, errShort
	}
	h := stepHeader{kind: frame[0], time: int64(order.Uint64(frame[timeAt:])), digest: order.Uint32(frame[digestAt:])}
	return h, fields{rest: frame[size:]}, nil
}

// fields reads the fields of an event in their order. After an error, it returns zero values.
type fields struct {
	rest []byte
	err  error
}

func (f *fields) number() uint64 {
	v, n := binary.Uvarint(f.rest)
	if n <= 0 {
		*f = fields{err: errShort}
		return 0
	}
	f.rest = f.rest[n:]
	return v
}

// bytes reads a length and as many bytes, without a copy.
func (f *fields) bytes() []byte {
	size := f.number()
	if size > uint64(len(f.rest)) {
		*f = fields{err: errShort}
		return nil
	}
	b := f.rest[:size:size]
	f.rest = f.rest[size:]
	return b
}

// origin reads the first fields of a Deliver.
func (f *fields) origin() (from raft.ID, sent int64) {
	from = raft.ID(f.number())
	return from, int64(f.number())
}

// AppendTo appends the encoding of the step. Rare events are in JSON.
func (s *Step) AppendTo(b []byte) []byte {
	switch ev := s.Event.(type) {
	case *raft.Start:
		return append(s.appendHeader(b, kindStart), wire.JSON(ev)...)
	case *raft.Deliver:
		kind := kindDeliver
		if ev.DiskSlow {
			kind = kindDeliverSlow
		}
		return ev.Msg.AppendTo(s.appendHeader(b, kind, uint64(ev.From), uint64(s.Sent)))
	case *raft.TimerFired:
		return s.appendHeader(b, kindTimer, uint64(ev.Key))
	case *raft.Saved:
		return s.appendHeader(b, kindSaved, uint64(ev.Seq))
	case *raft.Propose:
		b = s.appendHeader(b, kindPropose)
		for _, p := range ev.Proposals {
			b = binary.AppendUvarint(b, uint64(p.Handle))
			b = append(binary.AppendUvarint(b, uint64(len(p.Data))), p.Data...)
		}
		return b
	case *raft.Read:
		return s.appendHeader(b, kindRead, uint64(ev.Handle))
	case *raft.Compact:
		return append(s.appendHeader(b, kindCompact, uint64(ev.Index)), ev.State...)
	case *raft.ChangeMembership:
		return append(s.appendHeader(b, kindChange), wire.JSON(ev)...)
	}
	// The contents of Applied and Restored are effects of the node, which a Reader computes.
	switch ev := s.ServerEvent.(type) {
	case *kv.ServerStart:
		return append(s.appendHeader(b, kindServerStart), wire.JSON(ev)...)
	case *kv.ServerDeliver:
		return ev.Req.AppendTo(s.appendHeader(b, kindRequest))
	case *kv.Applied:
		return s.appendHeader(b, kindApplied)
	case *kv.Restored:
		return s.appendHeader(b, kindRestored)
	case *kv.Answered:
		a := &ev.Answer
		return s.appendHeader(b, kindAnswered, uint64(a.Handle), uint64(a.Outcome), uint64(a.Index), uint64(a.Term), uint64(a.Leader))
	}
	panic(fmt.Sprintf("record: no encoding for the event %T, %T", s.Event, s.ServerEvent))
}

// decodeEvent is the inverse of AppendTo, for all kinds but kindApplied and kindRestored.
func (s *Step) decodeEvent(kind byte, in fields) (err error) {
	switch kind {
	case kindStart:
		s.Event = new(raft.Start)
		err = json.Unmarshal(in.rest, s.Event)
	case kindDeliver, kindDeliverSlow:
		ev := &raft.Deliver{DiskSlow: kind == kindDeliverSlow}
		ev.From, s.Sent = in.origin()
		ev.Msg, err = raft.DecodeMessage(in.rest)
		s.Event = ev
	case kindTimer:
		s.Event = &raft.TimerFired{Key: raft.TimerKey(in.number())}
	case kindSaved:
		s.Event = &raft.Saved{Seq: raft.SaveSeq(in.number())}
	case kindPropose:
		ev := new(raft.Propose)
		for len(in.rest) > 0 {
			handle := raft.Handle(in.number())
			ev.Proposals = append(ev.Proposals, raft.Proposal{Handle: handle, Data: in.bytes()})
		}
		s.Event = ev
	case kindRead:
		s.Event = &raft.Read{Handle: raft.Handle(in.number())}
	case kindCompact:
		index := raft.Index(in.number())
		s.Event = &raft.Compact{Index: index, State: in.rest}
	case kindChange:
		s.Event = new(raft.ChangeMembership)
		err = json.Unmarshal(in.rest, s.Event)
	case kindServerStart:
		s.ServerEvent = new(kv.ServerStart)
		err = json.Unmarshal(in.rest, s.ServerEvent)
	case kindRequest:
		var req kv.Request
		req, err = kv.DecodeRequest(in.rest)
		s.ServerEvent = &kv.ServerDeliver{Req: &req}
	case kindAnswered:
		var a raft.Answer
		a.Handle = raft.Handle(in.number())
		a.Outcome = raft.Outcome(in.number())
		a.Index = raft.Index(in.number())
		a.Term = raft.Term(in.number())
		a.Leader = raft.ID(in.number())
		s.ServerEvent = &kv.Answered{Answer: a}
	default:
		err = fmt.Errorf("%d is not a known kind", kind)
	}
	return errors.Join(in.err, err)
}

// digest summarizes the effects, so that a Reader notices machines that behave differently.
// It omits the data, which would cost too much time.
func (s *Step) digest() uint32 {
	var h uint64
	add := func(numbers ...uint64) {
		for _, n := range numbers {
			h = (h + n + 1) * 0x9e3779b97f4a7c15
		}
	}
	if out := s.Effects; out != nil {
		for _, v := range out.Saves {
			add(uint64(v.Seq), uint64(v.State.Term), uint64(v.State.Vote), uint64(v.From), uint64(len(v.Entries)))
		}
		for _, v := range out.Applies {
			add(uint64(len(v.Entries)))
		}
		for _, v := range out.Answers {
			add(uint64(v.Handle), uint64(v.Outcome), uint64(v.Index))
		}
		for _, v := range out.Sends {
			add(uint64(v.After), uint64(v.To), uint64(v.Msg.Kind()), uint64(v.Msg.MessageTerm()))
		}
	}
	if out := s.ServerEffects; out != nil {
		add(uint64(len(out.Proposals)), uint64(len(out.Reads)))
		for _, v := range out.Replies {
			add(uint64(v.Client), v.Seq, uint64(v.Status), uint64(v.Index), uint64(len(v.Value)))
			if v.Swapped { // older records keep their digests
				add(1)
			}
		}
	}
	return uint32(h >> 32)
}
