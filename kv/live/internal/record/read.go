package record

import (
	"bufio"
	"encoding/binary"
	"encoding/json"
	"errors"
	"fmt"
	"io"

	"raftarium/kv"
	"raftarium/kv/live/internal/wire"
	"raftarium/raft"
)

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

// End is the way in which a record ends.
type End uint8

// The ends of a record.
const (
	Cut     End = iota // no mark: the process was killed, still runs, or could not write
	Stopped            // the server shut down
	Full               // the record reached its limit, and the server went on
)

// Reader plays a record on a pair of machines.
type Reader struct {
	Header
	End End // valid after Next has returned io.EOF

	in        *bufio.Reader
	node      raft.Machine
	server    kv.Server
	steps     int
	out       raft.Effects
	serverOut kv.ServerEffects
	applies   []kv.ServerEvent // effects of the node that the service has not received yet
}

// NewReader reads the header of a record. The machines must be new. The caller may
// inspect them between steps.
func NewReader(in io.Reader, node raft.Machine, server kv.Server) (*Reader, error) {
	r := &Reader{in: bufio.NewReader(in), node: node, server: server}
	if line, _ := r.in.ReadSlice('\n'); string(line) != Magic {
		return nil, fmt.Errorf("the file begins with %.30q, but a record begins with %q", line, Magic)
	}
	b, err := wire.ReadFrame(r.in, nil, FileLimit)
	if err == nil {
		err = json.Unmarshal(b, &r.Header)
	}
	if err != nil {
		return nil, fmt.Errorf("the header of the record: %w", err)
	}
	return r, nil
}

// Next plays the next step. Its lists of effects are valid until the next call. The error
// is io.EOF at the end, also within a step that was written in part. After any other
// error, the earlier steps are still valid.
func (r *Reader) Next() (s Step, err error) {
	b, err := wire.ReadFrame(r.in, nil, FileLimit)
	if len(b) == 2 && b[0] == kindEnd && End(b[1]) <= Full {
		r.End, err = End(b[1]), io.EOF
	}
	if err == io.EOF || err == io.ErrUnexpectedEOF {
		return s, io.EOF
	}
	r.steps++
	if err == nil {
		err = r.play(b, &s)
	}
	if err != nil {
		return Step{}, fmt.Errorf("step %d of the record: %w", r.steps, err)
	}
	return s, nil
}

// Skim visits the remaining steps without playing them. from is the sender of a step's message,
// or raft.None. It ends at the first error, which Next would report.
func (r *Reader) Skim(visit func(time int64, from raft.ID, sent int64)) {
	for b, err := wire.ReadFrame(r.in, nil, FileLimit); err == nil && len(b) >= stepHeader; b, err = wire.ReadFrame(r.in, b, FileLimit) {
		var from, sent uint64
		if id, n := binary.Uvarint(b[stepHeader:]); n > 0 && (b[0] == kindDeliver || b[0] == kindDeliverSlow) {
			from = id
			sent, _ = binary.Uvarint(b[stepHeader+n:])
		}
		visit(int64(order.Uint64(b[1:])), raft.ID(from), int64(sent))
	}
}

// stepHeader is the size of a step's kind, time and digest.
const stepHeader = 13

var errShort = errors.New("it is cut short")

func (r *Reader) play(b []byte, s *Step) (err error) {
	if len(b) < stepHeader {
		return errShort
	}
	if (b[0] == kindServerStart) != (r.steps == 1) || (b[0] == kindStart) != (r.steps == 2) {
		return errors.New("only the first two steps start the machines")
	}
	s.Time = int64(order.Uint64(b[1:]))
	if err := r.decode(b[0], b[stepHeader:], s); err != nil {
		return err
	}
	// The machines trust their driver, but a file may contain anything.
	defer func() {
		if p := recover(); p != nil {
			err = fmt.Errorf("the machine refuses it: %v", p)
		}
	}()
	if s.Event != nil {
		s.Effects = &r.out
		r.out.Reset()
		r.node.Step(s.Event, &r.out)
		for _, a := range r.out.Applies {
			if a.Snapshot != nil {
				r.applies = append(r.applies, &kv.Restored{Index: a.Snapshot.Index, State: a.Snapshot.Data})
			}
			if len(a.Entries) > 0 {
				r.applies = append(r.applies, &kv.Applied{Entries: a.Entries})
			}
		}
	} else {
		s.ServerEffects = &r.serverOut
		r.serverOut.Reset()
		r.server.Step(s.ServerEvent, &r.serverOut)
	}
	if s.digest() != order.Uint32(b[9:]) {
		return errors.New("the effects differ from the recorded ones: use the version of raftarium that wrote the record")
	}
	return nil
}

func (r *Reader) decode(kind byte, b []byte, s *Step) (err error) {
	var short error
	next := func() uint64 {
		v, n := binary.Uvarint(b)
		if n <= 0 {
			short, n = errShort, len(b)
		}
		b = b[n:]
		return v
	}
	switch kind {
	case kindStart:
		s.Event = new(raft.Start)
		err = json.Unmarshal(b, s.Event)
	case kindDeliver, kindDeliverSlow:
		ev := &raft.Deliver{From: raft.ID(next()), DiskSlow: kind == kindDeliverSlow}
		s.Event, s.Sent = ev, int64(next())
		ev.Msg, err = raft.DecodeMessage(b)
	case kindTimer:
		s.Event = &raft.TimerFired{Key: raft.TimerKey(next())}
	case kindSaved:
		s.Event = &raft.Saved{Seq: raft.SaveSeq(next())}
	case kindPropose:
		ev := new(raft.Propose)
		for s.Event = ev; len(b) > 0; {
			handle, size := next(), next()
			if size > uint64(len(b)) {
				return errShort
			}
			ev.Proposals = append(ev.Proposals, raft.Proposal{Handle: raft.Handle(handle), Data: b[:size:size]})
			b = b[size:]
		}
	case kindRead:
		s.Event = &raft.Read{Handle: raft.Handle(next())}
	case kindCompact:
		index := raft.Index(next())
		s.Event = &raft.Compact{Index: index, State: b}
	case kindChange:
		s.Event = new(raft.ChangeMembership)
		err = json.Unmarshal(b, s.Event)
	case kindServerStart:
		s.ServerEvent = new(kv.ServerStart)
		err = json.Unmarshal(b, s.ServerEvent)
	case kindRequest:
		var req kv.Request
		req, err = kv.DecodeRequest(b)
		s.ServerEvent = &kv.ServerDeliver{Req: &req}
	case kindApplied, kindRestored:
		if len(r.applies) == 0 {
			return errors.New("the node has applied nothing")
		}
		s.ServerEvent, r.applies = r.applies[0], r.applies[1:]
	case kindAnswered:
		s.ServerEvent = &kv.Answered{Answer: raft.Answer{
			Handle: raft.Handle(next()), Outcome: raft.Outcome(next()), Index: raft.Index(next()), Term: raft.Term(next()), Leader: raft.ID(next()),
		}}
	default:
		err = fmt.Errorf("%d is not a known kind", kind)
	}
	return errors.Join(short, err)
}
