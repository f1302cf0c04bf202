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

// A step is encoded as a 13-byte header followed by its event's fields, with numbers as unsigned varints. For example,
// raft.Saved{Seq: 7} is a kindSaved header followed by the byte 7.

// Step is one step of the consensus node (Event and Effects) or of the service
// (ServerEvent and ServerEffects).
type Step struct {
	Time int64
	// Sent is the Time of the sender's step, for a Deliver.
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

var byteOrder = binary.BigEndian

var errShort = errors.New("it is cut short")

// stepHeader's fields take 1, 8 and 4 bytes.
type stepHeader struct {
	kind   byte
	time   int64
	digest uint32
}

// appendHeader appends the step's header, followed by numbers as varints.
func (s *Step) appendHeader(b []byte, kind byte, numbers ...uint64) []byte {
	b = append(b, kind)
	b = byteOrder.AppendUint64(b, uint64(s.Time))
	b = byteOrder.AppendUint32(b, s.digest())
	for _, n := range numbers {
		b = binary.AppendUvarint(b, n)
	}
	return b
}

func readHeader(in *wire.Fields) stepHeader {
	return stepHeader{kind: byte(in.Number(1)), time: int64(in.Number(8)), digest: uint32(in.Number(4))}
}

// readOrigin reads a Deliver's sender and send time.
func readOrigin(in *wire.Fields) (from raft.ID, sent int64) {
	from = raft.ID(in.Uvarint())
	return from, int64(in.Uvarint())
}

// AppendTo appends the encoded step to b. Rare events use JSON.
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
	// Applied and Restored need no contents, because replaying the node recomputes them.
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
func (s *Step) decodeEvent(kind byte, in *wire.Fields) (err error) {
	switch kind {
	case kindStart:
		s.Event = new(raft.Start)
		err = json.Unmarshal(in.Rest, s.Event)
	case kindDeliver, kindDeliverSlow:
		ev := &raft.Deliver{DiskSlow: kind == kindDeliverSlow}
		ev.From, s.Sent = readOrigin(in)
		ev.Msg, err = raft.DecodeMessage(in.Rest)
		s.Event = ev
	case kindTimer:
		s.Event = &raft.TimerFired{Key: raft.TimerKey(in.Uvarint())}
	case kindSaved:
		s.Event = &raft.Saved{Seq: raft.SaveSeq(in.Uvarint())}
	case kindPropose:
		ev := new(raft.Propose)
		for len(in.Rest) > 0 {
			handle := raft.Handle(in.Uvarint())
			ev.Proposals = append(ev.Proposals, raft.Proposal{Handle: handle, Data: in.Bytes(in.Uvarint())})
		}
		s.Event = ev
	case kindRead:
		s.Event = &raft.Read{Handle: raft.Handle(in.Uvarint())}
	case kindCompact:
		index := raft.Index(in.Uvarint())
		s.Event = &raft.Compact{Index: index, State: in.Rest}
	case kindChange:
		s.Event = new(raft.ChangeMembership)
		err = json.Unmarshal(in.Rest, s.Event)
	case kindServerStart:
		s.ServerEvent = new(kv.ServerStart)
		err = json.Unmarshal(in.Rest, s.ServerEvent)
	case kindRequest:
		var req kv.Request
		req, err = kv.DecodeRequest(in.Rest)
		s.ServerEvent = &kv.ServerDeliver{Req: &req}
	case kindAnswered:
		var a raft.Answer
		a.Handle = raft.Handle(in.Uvarint())
		a.Outcome = raft.Outcome(in.Uvarint())
		a.Index = raft.Index(in.Uvarint())
		a.Term = raft.Term(in.Uvarint())
		a.Leader = raft.ID(in.Uvarint())
		s.ServerEvent = &kv.Answered{Answer: a}
	default:
		err = fmt.Errorf("%d is not a known kind", kind)
	}
	if in.Short {
		return errors.Join(errShort, err)
	}
	return err
}

// digest hashes the effects, so that a Reader can detect machines that behave differently. For speed, it skips the
// payloads.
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
			if v.Swapped { // keeps older records' digests valid
				add(1)
			}
		}
	}
	return uint32(h >> 32)
}
