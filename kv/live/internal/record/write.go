// Package record writes the inputs of a server's two machines to a file, and plays them
// back. The machines are deterministic, so the inputs determine all their effects.
//
// A file covers one process from its start. It is the line of [Magic], then frames of
// package wire: the [Header] in JSON, and one for each step. A step has its kind (1 byte),
// its time (8), a digest of its effects (4), and the fields of its event.
//
// Times are nanoseconds since 1970: the computer's clock at the start of the process, plus
// the time since then. Each step is later than the previous one, so the time of the step that
// sent a message identifies it. The clocks of different processes need not agree.
package record

import (
	"encoding/binary"
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"strconv"
	"strings"

	"raftarium/kv"
	"raftarium/kv/live/internal/wire"
	"raftarium/raft"
)

const (
	// Magic is the first line of a file. It ends with the version of the format.
	Magic = "raftarium record 1\n"
	// Folder is the name of the folder of records within a data folder.
	Folder = "records"
	// FileLimit is the size at which a record ends, in bytes. A record keeps its beginning,
	// because a machine can be played only from its start.
	FileLimit = 64 << 20
	// A new record deletes the oldest ones beyond these limits.
	folderLimit = 4 * FileLimit
	maxFiles    = 1000
	extension   = ".rec"
	// maxBuffer is the size above which a flush frees the buffer, as after a snapshot.
	maxBuffer = 1 << 20
)

// Header names the process of a record.
type Header struct {
	Cluster string  `json:"cluster"`
	Server  raft.ID `json:"server"`
	// Number counts the records of the data folder from 1. A process that does not record
	// has no number.
	Number int `json:"number"`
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

// Writer writes one record. A nil Writer records nothing.
type Writer struct {
	file *os.File
	path string // that file gets with its first steps, or ""
	buf  []byte
	room int  // bytes left after buf
	step Step // reused, to save an allocation
}

// Files returns the paths of the records in a data folder, oldest first.
func Files(data string) ([]string, error) {
	list, err := os.ReadDir(filepath.Join(data, Folder))
	var paths []string
	for _, f := range list {
		if number(f.Name()) > 0 {
			paths = append(paths, filepath.Join(data, Folder, f.Name()))
		}
	}
	return paths, err
}

// number returns the number in the name of a record, or 0 for another file.
func number(path string) int {
	name, ok := strings.CutSuffix(filepath.Base(path), extension)
	if n, err := strconv.Atoi(name); ok && err == nil {
		return n
	}
	return 0
}

// Create starts the next record of a data folder, of at most limit bytes. It appears with the
// first Flush. A process that is killed before that had no effect, and must not leave a gap.
func Create(data string, h Header, limit int) (*Writer, error) {
	if err := os.MkdirAll(filepath.Join(data, Folder), 0o700); err != nil {
		return nil, err
	}
	old, err := Files(data)
	if err != nil {
		return nil, err
	}
	h.Number = 1
	total := int64(limit)
	for i, path := range slices.Backward(old) {
		h.Number = max(h.Number, number(path)+1)
		info, err := os.Stat(path)
		if err != nil {
			return nil, err
		}
		if total += info.Size(); total > folderLimit || len(old)-i >= maxFiles {
			if err := os.Remove(path); err != nil {
				return nil, err
			}
		}
	}
	path := filepath.Join(data, Folder, fmt.Sprintf("%08d%s", h.Number, extension))
	file, err := os.OpenFile(path+".new", os.O_WRONLY|os.O_CREATE|os.O_TRUNC, 0o600)
	if err != nil {
		return nil, err
	}
	w := &Writer{file: file, path: path, buf: wire.AppendFrame([]byte(Magic), wire.JSON(h))}
	w.room = limit - len(w.buf) - len(appendEnd(nil, Full))
	return w, nil
}

// Add buffers a step.
func (w *Writer) Add(s Step) {
	if w == nil || w.room < 0 {
		return
	}
	at := len(w.buf)
	w.step = s
	w.buf = wire.AppendFrame(w.buf, &w.step)
	if w.room -= len(w.buf) - at; w.room < 0 {
		w.buf = appendEnd(w.buf[:at], Full)
	}
}

// Flush hands the steps to the operating system, where they survive a killed process.
// Call it before their effects leave the process. After an error, the Writer is closed.
func (w *Writer) Flush() error {
	if w == nil || len(w.buf) == 0 {
		return nil
	}
	_, err := w.file.Write(w.buf)
	if w.path != "" {
		err = errors.Join(err, w.publish())
	}
	if w.buf = w.buf[:0]; cap(w.buf) > maxBuffer {
		w.buf = nil
	}
	if err == nil && w.room < 0 {
		err = errors.New("the record has reached its size limit")
	}
	if err != nil {
		w.room = -1
		w.file.Close()
	}
	return err
}

// publish gives the file its name. Windows does not rename an open file.
func (w *Writer) publish() (err error) {
	path := w.path
	w.path = ""
	if err = errors.Join(w.file.Close(), os.Rename(w.file.Name(), path)); err == nil {
		w.file, err = os.OpenFile(path, os.O_WRONLY|os.O_APPEND, 0)
	}
	return err
}

// Close marks the record as complete.
func (w *Writer) Close() error {
	if w == nil {
		return nil
	}
	if w.room >= 0 {
		w.buf = appendEnd(w.buf, Stopped)
	}
	if err := w.Flush(); err != nil {
		return err
	}
	return w.file.Close()
}

func appendEnd(b []byte, end End) []byte { return wire.AppendFrame(b, wire.Bytes{kindEnd, byte(end)}) }

// AppendTo appends the encoding of the step. Rare events are in JSON.
func (s *Step) AppendTo(b []byte) []byte {
	begin := func(kind byte, numbers ...uint64) []byte {
		b = order.AppendUint32(order.AppendUint64(append(b, kind), uint64(s.Time)), s.digest())
		for _, n := range numbers {
			b = binary.AppendUvarint(b, n)
		}
		return b
	}
	switch ev := s.Event.(type) {
	case *raft.Start:
		return append(begin(kindStart), wire.JSON(ev)...)
	case *raft.Deliver:
		kind := kindDeliver
		if ev.DiskSlow {
			kind = kindDeliverSlow
		}
		return ev.Msg.AppendTo(begin(kind, uint64(ev.From), uint64(s.Sent)))
	case *raft.TimerFired:
		return begin(kindTimer, uint64(ev.Key))
	case *raft.Saved:
		return begin(kindSaved, uint64(ev.Seq))
	case *raft.Propose:
		begin(kindPropose)
		for _, p := range ev.Proposals {
			b = binary.AppendUvarint(b, uint64(p.Handle))
			b = append(binary.AppendUvarint(b, uint64(len(p.Data))), p.Data...)
		}
		return b
	case *raft.Read:
		return begin(kindRead, uint64(ev.Handle))
	case *raft.Compact:
		return append(begin(kindCompact, uint64(ev.Index)), ev.State...)
	case *raft.ChangeMembership:
		return append(begin(kindChange), wire.JSON(ev)...)
	}
	// The contents of Applied and Restored are effects of the node, which a Reader computes.
	switch ev := s.ServerEvent.(type) {
	case *kv.ServerStart:
		return append(begin(kindServerStart), wire.JSON(ev)...)
	case *kv.ServerDeliver:
		return ev.Req.AppendTo(begin(kindRequest))
	case *kv.Applied:
		return begin(kindApplied)
	case *kv.Restored:
		return begin(kindRestored)
	case *kv.Answered:
		a := &ev.Answer
		return begin(kindAnswered, uint64(a.Handle), uint64(a.Outcome), uint64(a.Index), uint64(a.Term), uint64(a.Leader))
	}
	panic(fmt.Sprintf("record: no encoding for the event %T, %T", s.Event, s.ServerEvent))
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
