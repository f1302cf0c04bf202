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
	"sync"
	"sync/atomic"

	"raftarium/raft"
)

const (
	snapshotPrefix = "snapshot-"
	// maxUnsyncedBytes limits a snapshot's unsynced bytes, because a log sync may have to wait for them.
	maxUnsyncedBytes = 2 << 20
)

// snapshotFile describes the file holding a snapshot's Data.
type snapshotFile struct {
	Name     string     `json:"name"`
	Checksum uint32     `json:"checksum"`
	Index    raft.Index `json:"index"`
	Term     raft.Term  `json:"term"`
	Config   []byte     `json:"config"`
}

// preparedSnapshot is a durable file that the head doesn't refer to yet. Whichever goroutine removes it from
// snapshotFiles.prepared owns the file: either Disk.Write records it in the head, or a later prepare deletes it.
type preparedSnapshot struct {
	firstByte *byte // identifies the data, which is immutable and too large to compare
	file      snapshotFile
}

func (p *preparedSnapshot) holds(data []byte) bool { return len(data) > 0 && p.firstByte == &data[0] }

// snapshotFiles manages a data folder's snapshots. It is safe for concurrent use.
type snapshotFiles struct {
	dir      string
	prepared atomic.Pointer[preparedSnapshot]
	removing sync.WaitGroup
}

// prepare writes the next snapshot's data ahead of its Save.
func (sf *snapshotFiles) prepare(data []byte) error {
	file, err := sf.write(data)
	if err != nil {
		return err
	}
	if unused := sf.prepared.Swap(&preparedSnapshot{&data[0], file}); unused != nil {
		sf.remove(unused.file.Name)
	}
	return nil
}

// takePrepared claims the file that prepare wrote for this slice, if it is still available.
func (sf *snapshotFiles) takePrepared(data []byte) (file snapshotFile, ok bool) {
	p := sf.prepared.Load()
	if p == nil || !p.holds(data) {
		return snapshotFile{}, false
	}
	return p.file, sf.prepared.CompareAndSwap(p, nil) // fails if a concurrent prepare took p
}

// store returns a durable file containing s. The server's own snapshots are usually prepared already, but a snapshot
// from the leader is written here.
func (sf *snapshotFiles) store(s *raft.Snapshot) (file snapshotFile, err error) {
	file, prepared := sf.takePrepared(s.Data)
	if !prepared {
		file, err = sf.write(s.Data)
	}
	file.Index = s.Index
	file.Term = s.Term
	file.Config = s.Config.AppendTo(nil)
	return file, err
}

// write writes a new file durably, and returns its Name and Checksum.
func (sf *snapshotFiles) write(data []byte) (file snapshotFile, err error) {
	f, err := os.CreateTemp(sf.dir, snapshotPrefix)
	if err != nil {
		return file, err
	}
	file.Name = filepath.Base(f.Name())
	for part := range slices.Chunk(data, maxUnsyncedBytes) {
		file.Checksum = crc32.Update(file.Checksum, crc32.IEEETable, part)
		if _, err = f.Write(part); err == nil {
			err = syncFile(f)
		}
		if err != nil {
			break
		}
	}
	if err = errors.Join(err, f.Close(), syncDir(sf.dir)); err != nil {
		sf.remove(file.Name)
	}
	return file, err
}

func readSnapshot(dir string, file snapshotFile) ([]byte, error) {
	data, err := os.ReadFile(filepath.Join(dir, filepath.Base(file.Name)))
	if err != nil {
		return nil, err
	}
	if crc32.ChecksumIEEE(data) != file.Checksum {
		return nil, fmt.Errorf("%s has a wrong checksum", file.Name)
	}
	return data, nil
}

// remove deletes a file in the background. If that fails, the next Open tries again.
func (sf *snapshotFiles) remove(name string) {
	sf.removing.Go(func() { os.Remove(filepath.Join(sf.dir, filepath.Base(name))) })
}

// removeUnused deletes every snapshot file except inUse. It ignores errors, because leftovers only waste space.
func (sf *snapshotFiles) removeUnused(inUse string) {
	files, _ := os.ReadDir(sf.dir)
	files = slices.DeleteFunc(files, func(f os.DirEntry) bool {
		return !strings.HasPrefix(f.Name(), snapshotPrefix) || f.Name() == inUse
	})
	// Sync first: after a kill, the head may not be durable, and the previous head may need one of these files.
	if len(files) == 0 || syncPath(filepath.Join(sf.dir, dbName), os.O_RDWR) != nil {
		return
	}
	for _, f := range files {
		os.Remove(filepath.Join(sf.dir, f.Name()))
	}
}

// syncDir makes a directory's entries durable, except on Windows, which can't sync directories.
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

// afterSync lets tests simulate a power failure after each sync.
var afterSync = func(path string) {}

func syncFile(f *os.File) error {
	defer afterSync(f.Name())
	return f.Sync()
}
