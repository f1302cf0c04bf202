//go:build !js

package disk

import (
	"errors"
	"fmt"
	"hash/crc32"
	"os"
	"path/filepath"
	"runtime"
	"slices"
	"strings"

	"raftarium/raft"
)

const (
	snapshotPrefix = "snapshot-"
	// syncInterval limits the unsynced bytes of a snapshot. A sync of the log may have to
	// wait for them.
	syncInterval = 2 << 20
)

// snapshotFile describes a file with the Data of a snapshot.
type snapshotFile struct {
	Name     string     `json:"name"`
	Checksum uint32     `json:"checksum"`
	Index    raft.Index `json:"index"`
	Term     raft.Term  `json:"term"`
	Config   []byte     `json:"config"`
}

// preparedSnapshot is a durable file that no head names yet. Disk.prepared holds at most one. The goroutine
// that takes it out owns the file: Write puts it into the head, and a later Prepare deletes it.
type preparedSnapshot struct {
	firstByte *byte // of the data, which is immutable and too large to compare
	file      snapshotFile
}

func (p *preparedSnapshot) holds(data []byte) bool { return len(data) > 0 && p.firstByte == &data[0] }

// Prepare writes the data of the next snapshot without blocking Write. A Save with the
// same slice then only refers to the file. data must not be empty.
func (d *Disk) Prepare(data []byte) error {
	file, err := d.writeSnapshot(data)
	if err != nil {
		return d.writeError(err)
	}
	if unused := d.prepared.Swap(&preparedSnapshot{&data[0], file}); unused != nil {
		d.remove(unused.file.Name)
	}
	return nil
}

// takePrepared returns the file that Prepare has written for this slice, if it is still there.
func (d *Disk) takePrepared(data []byte) (file snapshotFile, ok bool) {
	p := d.prepared.Load()
	if p == nil || !p.holds(data) {
		return snapshotFile{}, false
	}
	return p.file, d.prepared.CompareAndSwap(p, nil) // it fails if a concurrent Prepare has taken p
}

// storeSnapshot returns a durable file with a snapshot. The server's own snapshots are usually prepared,
// but one from the leader is written here.
func (d *Disk) storeSnapshot(s *raft.Snapshot) (file snapshotFile, err error) {
	file, prepared := d.takePrepared(s.Data)
	if !prepared {
		file, err = d.writeSnapshot(s.Data)
	}
	file.Index = s.Index
	file.Term = s.Term
	file.Config = s.Config.AppendTo(nil)
	return file, err
}

// writeSnapshot writes a new file durably, and returns its Name and Checksum.
func (d *Disk) writeSnapshot(data []byte) (file snapshotFile, err error) {
	f, err := os.CreateTemp(d.dir, snapshotPrefix)
	if err != nil {
		return file, err
	}
	file.Name = filepath.Base(f.Name())
	for part := range slices.Chunk(data, syncInterval) {
		file.Checksum = crc32.Update(file.Checksum, crc32.IEEETable, part)
		if _, err = f.Write(part); err == nil {
			err = syncFile(f)
		}
		if err != nil {
			break
		}
	}
	if err = errors.Join(err, f.Close(), syncDir(d.dir)); err != nil {
		d.remove(file.Name)
	}
	return file, err
}

func (d *Disk) readSnapshot(file snapshotFile) ([]byte, error) {
	data, err := os.ReadFile(filepath.Join(d.dir, filepath.Base(file.Name)))
	if err != nil {
		return nil, err
	}
	if crc32.ChecksumIEEE(data) != file.Checksum {
		return nil, fmt.Errorf("%s has a wrong checksum", file.Name)
	}
	return data, nil
}

// remove deletes a file in the background. If that fails, the next Open tries again.
func (d *Disk) remove(name string) {
	d.removing.Go(func() { os.Remove(filepath.Join(d.dir, filepath.Base(name))) })
}

// removeUnusedSnapshots ignores errors, because unused files only cost space.
func (d *Disk) removeUnusedSnapshots() {
	files, _ := os.ReadDir(d.dir)
	files = slices.DeleteFunc(files, func(f os.DirEntry) bool {
		return !strings.HasPrefix(f.Name(), snapshotPrefix) || f.Name() == d.head.Snapshot.Name
	})
	// After a kill, the head may not be durable, and the previous one may name such a file.
	if len(files) == 0 || syncPath(filepath.Join(d.dir, dbName), os.O_RDWR) != nil {
		return
	}
	for _, f := range files {
		os.Remove(filepath.Join(d.dir, f.Name()))
	}
}

// syncDir makes the names in a folder durable. Windows has no such call.
func syncDir(dir string) error {
	if runtime.GOOS == "windows" {
		return nil
	}
	return syncPath(dir, os.O_RDONLY)
}

func syncPath(path string, flag int) error {
	f, err := os.OpenFile(path, flag, 0)
	if err != nil {
		return err
	}
	return errors.Join(syncFile(f), f.Close())
}

// synced lets tests simulate a power failure after each sync.
var synced = func(path string) {}

func syncFile(f *os.File) error {
	defer synced(f.Name())
	return f.Sync()
}
