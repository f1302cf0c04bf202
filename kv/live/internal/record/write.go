// Package record writes the inputs to a server's two state machines (Raft node and service) to a file, and replays
// them. The machines are deterministic, so the inputs determine all their effects. See [Writer] and [Reader].
//
// A record covers one process from its start. It consists of the [Magic] line followed by wire frames: the JSON
// [Header], then one frame per [Step]. A step holds its kind (1 byte), its time (8), a digest of its effects (4), and
// its event's fields.
//
// Times are Unix nanoseconds, computed as the wall clock at process start plus the elapsed time. They strictly
// increase, so a timestamp identifies the step that sent a message. Different processes' clocks need not agree.
package record

import (
	"errors"
	"fmt"
	"os"
	"path/filepath"
	"slices"
	"strconv"
	"strings"

	"raftarium/kv/live/internal/wire"
	"raftarium/raft"
)

const (
	// Magic is a record's first line. It ends with the format version.
	Magic = "raftarium record 1\n"
	// Folder is the data folder's subfolder for records.
	Folder = "records"
	// FileLimit is a record's maximum size in bytes. A full record stops growing rather than dropping old steps,
	// because replay must start from the beginning.
	FileLimit = 64 << 20
	// Create deletes the oldest records to stay within these limits.
	folderLimit = 4 * FileLimit
	maxFiles    = 1000
	extension   = ".rec"
	// Flush frees a buffer that has outgrown maxBuffer, for example after a snapshot.
	maxBuffer = 1 << 20
)

// Header identifies the process that wrote a record.
type Header struct {
	Cluster string  `json:"cluster"`
	Server  raft.ID `json:"server"`
	// Number counts the data folder's records from 1. Unrecorded processes don't use up a number.
	Number int `json:"number"`
}

// Writer writes one record. A nil Writer records nothing.
type Writer struct {
	file      *os.File
	path      string // the file's final name; cleared once the first Flush renames it
	buf       []byte // the frames since the last Flush
	remaining int    // bytes left for steps, after reserving space for the end marker
	// ended is set once the record is full or a write has failed. Later steps are ignored.
	ended bool
	step  Step // reused, to save an allocation
}

// Files returns the paths of the records in a data folder, oldest first.
func Files(data string) ([]string, error) {
	list, err := os.ReadDir(filepath.Join(data, Folder))
	var paths []string
	for _, f := range list {
		if fileNumber(f.Name()) > 0 {
			paths = append(paths, filepath.Join(data, Folder, f.Name()))
		}
	}
	return paths, err
}

// fileNumber parses the number in a record's file name. It returns 0 for other files.
func fileNumber(path string) int {
	name, ok := strings.CutSuffix(filepath.Base(path), extension)
	if n, err := strconv.Atoi(name); ok && err == nil {
		return n
	}
	return 0
}

// Create starts the data folder's next record, with the given size limit in bytes. The record only appears on the first
// Flush, because a process killed before then had no effect and shouldn't leave a gap.
func Create(data string, h Header, limit int) (*Writer, error) {
	if err := os.MkdirAll(filepath.Join(data, Folder), 0o700); err != nil {
		return nil, err
	}
	old, err := Files(data)
	if err != nil {
		return nil, err
	}
	if err := prune(old, limit); err != nil {
		return nil, err
	}

	h.Number = 1
	for _, path := range old {
		h.Number = max(h.Number, fileNumber(path)+1)
	}
	path := filepath.Join(data, Folder, fmt.Sprintf("%08d%s", h.Number, extension))
	file, err := os.OpenFile(path+".new", os.O_WRONLY|os.O_CREATE|os.O_TRUNC, 0o600)
	if err != nil {
		return nil, err
	}
	w := &Writer{file: file, path: path, buf: wire.AppendFrame([]byte(Magic), wire.JSON(h))}
	w.remaining = limit - len(w.buf) - len(appendEnd(nil, Full))
	w.ended = w.remaining < 0
	return w, nil
}

// prune deletes the oldest records to make space for a new one of newSize bytes. For example, if all records are
// FileLimit bytes long, it keeps the newest three.
func prune(oldestFirst []string, newSize int) error {
	files, bytes := 1, int64(newSize)
	for _, path := range slices.Backward(oldestFirst) {
		info, err := os.Stat(path)
		if err != nil {
			return err
		}
		files++
		bytes += info.Size()
		if files > maxFiles || bytes > folderLimit {
			if err := os.Remove(path); err != nil {
				return err
			}
		}
	}
	return nil
}

// Add buffers a step. If the step doesn't fit, Add marks the record as Full instead, and the next Flush returns an
// error.
func (w *Writer) Add(s Step) {
	if w == nil || w.ended {
		return
	}
	start := len(w.buf)
	w.step = s
	w.buf = wire.AppendFrame(w.buf, &w.step)

	if size := len(w.buf) - start; size <= w.remaining {
		w.remaining -= size
	} else {
		w.buf = appendEnd(w.buf[:start], Full)
		w.ended = true
	}
}

// Flush hands the steps to the operating system, so they survive if the process is killed. Call it before their effects
// leave the process. After an error, the Writer is closed.
func (w *Writer) Flush() error {
	if w == nil || len(w.buf) == 0 {
		return nil
	}
	_, err := w.file.Write(w.buf)
	if w.path != "" {
		err = errors.Join(err, w.publish())
	}
	w.buf = w.buf[:0]
	if cap(w.buf) > maxBuffer {
		w.buf = nil
	}

	if err == nil && w.ended {
		err = errors.New("the record has reached its size limit")
	}
	if err != nil {
		w.ended = true
		w.file.Close()
	}
	return err
}

// publish renames the file into place. It closes and reopens it, because Windows can't rename open files.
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
	if !w.ended {

		w.buf = appendEnd(w.buf, Stopped)
	}
	if err := w.Flush(); err != nil {
		return err
	}
	return w.file.Close()
}
