package replay

import (
	"cmp"
	"fmt"
	"io"
	"os"
	"path/filepath"
	"slices"
	"sort"

	"raftarium/internal/words"
	"raftarium/kv"
	"raftarium/kv/live/internal/record"
	kvserver "raftarium/kv/server"
	"raftarium/raft"
	"raftarium/raft/core"
)

// file is the record of one process.
type file struct {
	path string
	size int64 // later bytes are ignored

	// readStart sets these fields.
	record.Header
	begins   int64     // time of the first step, in nanoseconds on the clock of the process
	founders []raft.ID // the first members of the cluster; not empty
	sessions int       // size limit of the session table

	// alignClocks sets these fields.
	ends   int64 // time of the last step, like begins
	offset int64 // a time of the process plus offset is a time of the run
}

// process plays a file on its own machines.
type process struct {
	*record.Reader
	io.Closer
	node    *core.Node
	service kv.Server
}

func (f *file) open() (*process, error) {
	in, err := os.Open(f.path)
	if err != nil {
		return nil, err
	}
	p := &process{Closer: in, node: new(core.Node), service: kvserver.New()}
	if p.Reader, err = record.NewReader(io.LimitReader(in, f.size), p.node, p.service); err != nil {
		in.Close()
		return nil, err
	}
	return p, nil
}

// readStart reads the header and the settings.
func (f *file) readStart() error {
	p, err := f.open()
	if err != nil {
		return err
	}
	defer p.Close()

	// The Reader guarantees that the first step starts the service, and the second one the node.
	var starts [2]record.Step
	for i := range starts {
		starts[i], err = p.Next()
		if err == io.EOF {
			return fmt.Errorf("it ends before the start of %s", words.Name(p.Server))
		}
		if err != nil {
			return err
		}
	}
	f.Header = p.Header
	f.begins = starts[0].Time
	f.sessions = starts[0].ServerEvent.(*kv.ServerStart).Sessions
	f.founders = starts[1].Event.(*raft.Start).Servers

	validFounders := len(f.founders) > 0 && validID(slices.Min(f.founders)) && validID(slices.Max(f.founders))
	if !validID(f.Server) || !validFounders {
		return fmt.Errorf("the IDs of servers must be 1 to %d", raft.MaxServers)
	}
	return nil
}

func validID(id raft.ID) bool { return id >= 1 && id <= raft.MaxServers }

// list returns the records in data folders, and in the folders directly below them.
func list(folders []string) (files []file, err error) {
	for _, folder := range folders {
		children, err := os.ReadDir(folder)
		if err != nil {
			return nil, fmt.Errorf("%w; name the folder of `raftarium serve --data FOLDER --record`", err)
		}
		paths, _ := record.Files(folder) // a server without readable records becomes a gap
		for _, child := range children {
			more, _ := record.Files(filepath.Join(folder, child.Name()))
			paths = append(paths, more...)
		}
		if len(paths) == 0 {
			return nil, fmt.Errorf("%q has no records: name the folder of `raftarium serve --data FOLDER --record`", folder)
		}
		for _, path := range paths {
			if info, err := os.Stat(path); err == nil && info.Mode().IsRegular() {
				files = append(files, file{path: path, size: info.Size()})
			}
		}
	}
	return files, nil
}

// listAtOneInstant repeats list until no file has grown. The servers may still run, and a longer
// record could have the arrival of a message that a shorter one has not sent yet.
func listAtOneInstant(folders []string) (files []file, err error) {
	const tries = 100
	for range tries {
		before := files
		files, err = list(folders)
		if err != nil || slices.EqualFunc(before, files, func(a, b file) bool { return a.size == b.size }) {
			break
		}
	}
	return files, err
}

// readStarts returns the readable files by server and number, and an error for each other one.
// Unless it fails, it returns at least one file.
func readStarts(all []file) (files []file, unreadable []error, err error) {
	for _, f := range all {
		if err := f.readStart(); err != nil {
			unreadable = append(unreadable, fmt.Errorf("%s is unreadable: %w", shortPath(f.path), err))
		} else {
			files = append(files, f)
		}
	}
	if len(files) == 0 {
		if len(unreadable) > 0 {
			return nil, nil, unreadable[0]
		}
		return nil, nil, os.ErrNotExist
	}

	slices.SortStableFunc(files, compareFiles)
	return files, unreadable, checkOneRun(files)
}

func compareFiles(a, b file) int {
	return cmp.Or(cmp.Compare(a.Server, b.Server), cmp.Compare(a.Number, b.Number))
}

// checkOneRun returns an error if sorted files belong to several clusters, or contain a record twice.
func checkOneRun(files []file) error {
	for i := 1; i < len(files); i++ {
		a, b := files[i-1], files[i]
		if a.Cluster != b.Cluster {
			return fmt.Errorf("%q and %q belong to different clusters: name the folders of one", a.path, b.path)
		}
		if compareFiles(a, b) == 0 {
			return fmt.Errorf("%q and %q are both record %d of %s: name each server's folder once", a.path, b.path, b.Number, words.Name(b.Server))
		}
	}
	return nil
}

// shortPath names a record without the folders above its data folder, because a recording is shared.
func shortPath(path string) string {
	return filepath.Base(filepath.Dir(filepath.Dir(path))) + "/" + record.Folder + "/" + filepath.Base(path)
}

func (p *process) entriesAfter(index raft.Index) (entries []raft.Entry) {
	for _, piece := range p.node.AppendLog(nil) {
		first := sort.Search(len(piece), func(i int) bool { return piece[i].Index > index })
		entries = append(entries, piece[first:]...)
	}
	return entries
}
