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

// Writer writes one record. A nil Writer records nothing.
type Writer struct {
	file *os.File
	path string // the final name of file, until the first Flush renames it; then ""
	buf  []byte // the frames since the last Flush
	room int    // the bytes that further steps may take; the mark at the end always fits
	// ended means that the Writer accepts no more steps, because the record is full or a write has failed.
	ended bool
	step  Step // reused, to save an allocation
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
	if err := prune(old, limit); err != nil {
		return nil, err
	}

	h.Number = 1
	for _, path := range old {
		h.Number = max(h.Number, number(path)+1)
	}
	path := filepath.Join(data, Folder, fmt.Sprintf("%08d%s", h.Number, extension))
	file, err := os.OpenFile(path+".new", os.O_WRONLY|os.O_CREATE|os.O_TRUNC, 0o600)
	if err != nil {
		return nil, err
	}
	w := &Writer{file: file, path: path, buf: wire.AppendFrame([]byte(Magic), wire.JSON(h))}
	w.room = limit - len(w.buf) - len(appendEnd(nil, Full))
	w.ended = w.room < 0
	return w, nil
}

// prune deletes the oldest records, so that the folder stays within its limits with one more of newSize bytes.
// For example, if all records have FileLimit bytes, the three newest stay.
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

// Add buffers a step. If that does not fit, it ends the record as Full instead, and the next Flush returns an error.
func (w *Writer) Add(s Step) {
	if w == nil || w.ended {
		return
	}
	start := len(w.buf)
	w.step = s
	w.buf = wire.AppendFrame(w.buf, &w.step)

	if size := len(w.buf) - start; size <= w.room {
		w.room -= size
	} else {
		w.buf = appendEnd(w.buf[:start], Full)
		w.ended = true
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
	if !w.ended {

		w.buf = appendEnd(w.buf, Stopped)
	}
	if err := w.Flush(); err != nil {
		return err
	}
	return w.file.Close()
}
