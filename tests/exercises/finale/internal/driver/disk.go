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

// Disk keeps the Saves of a node in one file. Each write appends one line: a checksum, and then
// a list of Saves in JSON. A write begins only when the previous one is durable, so a crash can
// damage only the last line.
type Disk struct {
	Saved  raft.Save // has the same effect as all Saves in the file
	CutOff bool      // the file ended with an incomplete write when it was opened
	path   string
}

// ErrDamaged means that the file has lost a Save. After any other error of [OpenDisk], the file is as it was.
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
	return d, d.rewrite() // the new file lacks a line that was cut off
}

// read repeats the Saves of the file.
//
// It drops an incomplete last write. That write was never reported as durable, so the node has
// promised nothing about it. Any other line may hold a vote or an entry that another server has
// counted. The first line is never incomplete, because it comes from rewrite.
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

// merge adds Saves to the result of the earlier ones, as [raft.Save] describes it.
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

// write returns when the Saves are durable. A snapshot starts a new file, so that the entries
// which it replaces no longer take up room.
func (d *Disk) write(saves []raft.Save) error {
	d.merge(saves)
	if slices.ContainsFunc(saves, func(save raft.Save) bool { return save.Snapshot != nil }) {
		return d.rewrite()
	}
	return writeDurably(d.path, os.O_APPEND, encodeLine(saves))
}

// rewrite replaces the file with one that has a single Save. It writes the new file under another
// name, and then renames it. So a crash leaves either the old file or the complete new one.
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
	text, _ := json.Marshal(saves) // numbers and bytes cannot fail
	return fmt.Appendf(nil, "%s %s\n", checksum(text), text)
}

func decodeLine(line []byte) (saves []raft.Save, intact bool) {
	sum, text, _ := bytes.Cut(line, []byte(" "))
	intact = string(sum) == checksum(text) && json.Unmarshal(text, &saves) == nil
	return saves, intact
}

func checksum(text []byte) string { return fmt.Sprintf("%08x", crc32.ChecksumIEEE(text)) }

// writeDurably opens a file with the flags, and writes to it. Write only hands the bytes to the
// operating system. Sync, which is fsync, waits until the disk has them.
func writeDurably(path string, flags int, data []byte) error {
	file, err := os.OpenFile(path, os.O_WRONLY|flags, 0o666)
	if err != nil {
		return err
	}
	_, err = file.Write(data)
	return errors.Join(err, file.Sync(), file.Close())
}

// makeFolder creates a folder durably, unless it exists.
func makeFolder(path string) error {
	if err := os.MkdirAll(path, 0o777); err != nil {
		return err
	}
	return syncFolder(filepath.Dir(path))
}

// syncFolder makes the names in a folder durable, which the Sync of a file does not do.
func syncFolder(path string) error {
	if runtime.GOOS == "windows" {
		return nil // Go cannot sync a folder there
	}
	folder, err := os.Open(path)
	if err != nil {
		return err
	}
	return errors.Join(folder.Sync(), folder.Close())
}
