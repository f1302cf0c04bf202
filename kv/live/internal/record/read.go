package record

import (
	"bufio"
	"encoding/json"
	"errors"
	"fmt"
	"io"

	"raftarium/kv"
	"raftarium/kv/live/internal/wire"
	"raftarium/raft"
)

// End is the way in which a record ends.
type End uint8

// The ends of a record.
const (
	Cut     End = iota // no mark: the process was killed, still runs, or could not write
	Stopped            // the server shut down
	Full               // the record reached its limit, and the server went on
)

// appendEnd appends the mark that ends a record: a frame with only kindEnd and the End.
func appendEnd(b []byte, end End) []byte { return wire.AppendFrame(b, wire.Bytes{kindEnd, byte(end)}) }

func parseEnd(frame []byte) (end End, ok bool) {
	if len(frame) != 2 || frame[0] != kindEnd || End(frame[1]) > Full {
		return Cut, false
	}
	return End(frame[1]), true
}

// Reader plays a record on a pair of machines.
type Reader struct {
	Header
	End End // valid after Next has returned io.EOF

	in        *bufio.Reader
	node      raft.Machine
	server    kv.Server
	steps     int // the number of the current step, from 1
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
	if end, ok := parseEnd(b); ok {
		r.End = end
		return s, io.EOF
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
	var buffer []byte
	for {
		frame, err := wire.ReadFrame(r.in, buffer, FileLimit)
		if err != nil {
			return
		}
		buffer = frame
		in := &wire.Fields{Rest: frame}
		h := readHeader(in)
		if in.Short { // also for the mark at the end
			return
		}

		if h.kind == kindDeliver || h.kind == kindDeliverSlow {
			from, sent := readOrigin(in)
			visit(h.time, from, sent)
		} else {
			visit(h.time, raft.None, 0)
		}
	}
}

// play decodes a frame into s, steps the machine, and compares the effects with the recorded digest.
func (r *Reader) play(frame []byte, s *Step) (err error) {
	in := &wire.Fields{Rest: frame}
	h := readHeader(in)
	if in.Short {
		return errShort
	}
	mustStartService, mustStartNode := r.steps == 1, r.steps == 2
	if (h.kind == kindServerStart) != mustStartService || (h.kind == kindStart) != mustStartNode {
		return errors.New("only the first two steps start the machines")
	}

	s.Time = h.time
	if h.kind == kindApplied || h.kind == kindRestored {
		s.ServerEvent, err = r.takeApply()
	} else {
		err = s.decodeEvent(h.kind, in)
	}
	if err != nil {
		return err
	}

	if err := r.stepMachine(s); err != nil {
		return err
	}
	if s.digest() != h.digest {
		return errors.New("the effects differ from the recorded ones: use the version of raftarium that wrote the record")
	}
	return nil
}

// takeApply returns the node's oldest apply. The record says only when the service got it, because the node computes its contents again.
func (r *Reader) takeApply() (kv.ServerEvent, error) {
	if len(r.applies) == 0 {
		return nil, errors.New("the node has applied nothing")
	}
	ev := r.applies[0]
	r.applies = r.applies[1:]
	return ev, nil
}

// stepMachine gives the event of s to its machine, and sets the effects of s.
func (r *Reader) stepMachine(s *Step) (err error) {
	// The machines trust their driver, but a file may contain anything.
	defer func() {
		if p := recover(); p != nil {
			err = fmt.Errorf("the machine refuses it: %v", p)
		}
	}()

	if s.Event == nil {
		s.ServerEffects = &r.serverOut
		r.serverOut.Reset()
		r.server.Step(s.ServerEvent, &r.serverOut)
		return nil
	}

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
	return nil
}
