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

// preparedSnapshot is a durable file that no head names yet. snapshotFiles.prepared holds at most one. The
// goroutine that takes it out owns the file: Disk.Write puts it into the head, and a later prepare deletes it.
type preparedSnapshot struct {
	firstByte *byte // of the data, which is immutable and too large to compare
	file      snapshotFile
}

func (p *preparedSnapshot) holds(data []byte) bool { return len(data) > 0 && p.firstByte == &data[0] }

// snapshotFiles has the snapshots of a data folder. Its methods are safe for concurrent use.
type snapshotFiles struct {
	dir      string
	prepared atomic.Pointer[preparedSnapshot]
	removing sync.WaitGroup
}

// prepare writes the data of the next snapshot ahead of its Save.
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

// takePrepared returns the file that prepare has written for this slice, if it is still there.
func (sf *snapshotFiles) takePrepared(data []byte) (file snapshotFile, ok bool) {
	p := sf.prepared.Load()
	if p == nil || !p.holds(data) {
		return snapshotFile{}, false
	}
	return p.file, sf.prepared.CompareAndSwap(p, nil) // it fails if a concurrent prepare has taken p
}

// store returns a durable file with a snapshot. The server's own snapshots are usually prepared,
// but one from the leader is written here.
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
	for part := range slices.Chunk(data, syncInterval) {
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

// removeUnused deletes all files but one. It ignores errors, because unused files only cost space.
func (sf *snapshotFiles) removeUnused(inUse string) {
	files, _ := os.ReadDir(sf.dir)
	files = slices.DeleteFunc(files, func(f os.DirEntry) bool {
		return !strings.HasPrefix(f.Name(), snapshotPrefix) || f.Name() == inUse
	})
	// After a kill, the head may not be durable, and the previous one may name such a file.
	if len(files) == 0 || syncPath(filepath.Join(sf.dir, dbName), os.O_RDWR) != nil {
		return
	}
	for _, f := range files {
		os.Remove(filepath.Join(sf.dir, f.Name()))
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
