package driver

import (
	"bytes"
	"encoding/json"
	"errors"
	"fmt"
	"hash/crc32"
	"io/fs"
	"os"
	"path/filepath"
	"runtime"
	"slices"

	"raftarium/raft"
)

// Disk stores a node's Saves in a single file. Each write appends a line containing a checksum and a JSON list of
// Saves. A write starts only once the previous one is durable, so a crash can corrupt only the last line.
type Disk struct {
	Saved  raft.Save // all the file's Saves, merged into one
	CutOff bool      // the file ended with an incomplete write when it was opened
	path   string
}

// ErrDamaged means that the file is corrupt and a Save was lost. Other [OpenDisk] errors leave the data intact.
var ErrDamaged = errors.New("damaged, so this server may have forgotten a vote or an entry")

// OpenDisk reads the file in a server's folder, or creates it. Only one process may use the folder.
func OpenDisk(folder string) (*Disk, error) {
	if err := makeFolder(folder); err != nil {
		return nil, err
	}
	d := &Disk{path: filepath.Join(folder, "saves.txt")}
	if err := d.read(); err != nil && !errors.Is(err, fs.ErrNotExist) {
		return nil, err
	}
	return d, d.rewrite() // rewriting drops an incomplete last line
}

// read replays the Saves in the file.
//
// An incomplete last write is safe to drop: it was never reported as durable, so the node made no promises based on it.
// Any other line may hold a vote or an entry that another server has counted. The first line is never incomplete,
// because rewrite creates it atomically.
func (d *Disk) read() error {
	text, err := os.ReadFile(d.path)
	if err != nil {
		return err
	}
	lines := bytes.Split(bytes.TrimSuffix(text, []byte("\n")), []byte("\n"))
	for i, line := range lines {
		saves, intact := decodeLine(line)
		switch {
		case intact:
			d.merge(saves)
		case i > 0 && i == len(lines)-1:
			d.CutOff = true
		default:
			return fmt.Errorf("line %d of %s is %w", i+1, d.path, ErrDamaged)
		}
	}
	return nil
}

// merge applies saves to d.Saved, as specified by [raft.Save].
func (d *Disk) merge(saves []raft.Save) {
	all := &d.Saved
	for _, save := range saves {
		all.State = save.State
		all.Extra = save.Extra
		if save.Snapshot != nil {
			all.Snapshot = save.Snapshot
			all.Entries = slices.DeleteFunc(all.Entries, func(e raft.Entry) bool { return e.Index <= save.Snapshot.Index })
		}
		if save.From != 0 {
			all.From = 1 // replaces the whole log
			all.Entries = slices.DeleteFunc(all.Entries, func(e raft.Entry) bool { return e.Index >= save.From })
			all.Entries = append(all.Entries, save.Entries...)
		}
	}
}

// write blocks until saves are durable. A snapshot triggers a rewrite, to free the space used by the entries it
// replaces.
func (d *Disk) write(saves []raft.Save) error {
	d.merge(saves)
	if slices.ContainsFunc(saves, func(save raft.Save) bool { return save.Snapshot != nil }) {
		return d.rewrite()
	}
	return writeDurably(d.path, os.O_APPEND, encodeLine(saves))
}

// rewrite compacts the file to a single Save. It writes a temporary file and renames it into place, so a crash leaves
// either the old file or the complete new one.
func (d *Disk) rewrite() error {
	temporary := d.path + ".new"
	if err := writeDurably(temporary, os.O_CREATE|os.O_TRUNC, encodeLine([]raft.Save{d.Saved})); err != nil {
		return err
	}
	if err := os.Rename(temporary, d.path); err != nil {
		return err
	}
	return syncFolder(filepath.Dir(d.path))
}

func encodeLine(saves []raft.Save) []byte {
	text, _ := json.Marshal(saves) // can't fail for numbers and bytes
	return fmt.Appendf(nil, "%s %s\n", checksum(text), text)
}

func decodeLine(line []byte) (saves []raft.Save, intact bool) {
	sum, text, _ := bytes.Cut(line, []byte(" "))
	intact = string(sum) == checksum(text) && json.Unmarshal(text, &saves) == nil
	return saves, intact
}

func checksum(text []byte) string { return fmt.Sprintf("%08x", crc32.ChecksumIEEE(text)) }

// writeDurably opens path with the given flags and writes data. Write only hands the bytes to the operating system;
// Sync (fsync) waits until they're on the disk.
func writeDurably(path string, flags int, data []byte) error {
	file, err := os.OpenFile(path, os.O_WRONLY|flags, 0o666)
	if err != nil {
		return err
	}
	_, err = file.Write(data)
	return errors.Join(err, file.Sync(), file.Close())
}

// makeFolder durably creates a folder if it doesn't exist.
func makeFolder(path string) error {
	if err := os.MkdirAll(path, 0o777); err != nil {
		return err
	}
	return syncFolder(filepath.Dir(path))
}

// syncFolder makes a folder's file names durable. Syncing a file doesn't do that.
func syncFolder(path string) error {
	if runtime.GOOS == "windows" {
		return nil // Go can't sync a folder on Windows
	}
	folder, err := os.Open(path)
	if err != nil {
		return err
	}
	return errors.Join(folder.Sync(), folder.Close())
}
