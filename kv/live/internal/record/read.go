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

// End says why a record ended.
type End uint8

// The possible endings.
const (
	Cut     End = iota // no end marker: the process was killed, is still running, or couldn't write
	Stopped            // the server shut down
	Full               // the record filled up while the server kept running
)

// appendEnd appends the end marker, a frame holding just kindEnd and end.
func appendEnd(b []byte, end End) []byte { return wire.AppendFrame(b, wire.Bytes{kindEnd, byte(end)}) }

func parseEnd(frame []byte) (end End, ok bool) {
	if len(frame) != 2 || frame[0] != kindEnd || End(frame[1]) > Full {
		return Cut, false
	}
	return End(frame[1]), true
}

// Reader replays a record on a pair of machines.
type Reader struct {
	Header
	End End // valid after Next has returned io.EOF

	in        *bufio.Reader
	node      raft.Machine
	server    kv.Server
	steps     int // steps read so far
	out       raft.Effects
	serverOut kv.ServerEffects
	applies   []kv.ServerEvent // emitted by the node but not yet passed to the service
}

// NewReader reads a record's header. The machines must be new. The caller may inspect them between steps.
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

// Next replays the next step, whose effects are valid until the next call. It returns io.EOF at the end, even if the
// last step is truncated. After any other error, the earlier steps are still valid.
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

// Skim visits the remaining steps without replaying them. from is the sender of the step's message, or raft.None. Skim
// stops silently at the first error, which Next would report.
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
		if in.Short { // also true for the end marker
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

// takeApply pops the node's oldest pending apply. The record only stores when the service received it, since the node
// recomputes its contents.
func (r *Reader) takeApply() (kv.ServerEvent, error) {
	if len(r.applies) == 0 {
		return nil, errors.New("the node has applied nothing")
	}
	ev := r.applies[0]
	r.applies = r.applies[1:]
	return ev, nil
}

// stepMachine passes s's event to the appropriate machine and stores the effects in s.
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
