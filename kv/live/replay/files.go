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

// file describes one process's record file.
type file struct {
	path string
	size int64 // anything appended later is ignored

	// Set by readStart.
	record.Header
	startTime int64     // time of the first step, in nanoseconds on the process's clock
	founders  []raft.ID // the cluster's initial members; never empty
	sessions  int       // session table capacity

	// Set by alignClocks.
	endTime int64 // time of the last step
	offset  int64 // converts the process's time to the run's time, by addition
}

// process replays a file on its own pair of machines.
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

// readStart reads the header, and the settings in the first two steps.
func (f *file) readStart() error {
	p, err := f.open()
	if err != nil {
		return err
	}
	defer p.Close()

	// The Reader guarantees that the first step starts the service, and the second starts the node.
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
	f.startTime = starts[0].Time
	f.sessions = starts[0].ServerEvent.(*kv.ServerStart).Sessions
	f.founders = starts[1].Event.(*raft.Start).Servers

	validFounders := len(f.founders) > 0 && validID(slices.Min(f.founders)) && validID(slices.Max(f.founders))
	if !validID(f.Server) || !validFounders {
		return fmt.Errorf("the IDs of servers must be 1 to %d", raft.MaxServers)
	}
	return nil
}

func validID(id raft.ID) bool { return id >= 1 && id <= raft.MaxServers }

// listRecords returns the records in the given folders and their immediate subfolders.
func listRecords(folders []string) (files []file, err error) {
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

// listUntilStable repeats listRecords until the file sizes stop changing, up to 100 times. If the servers are still
// running, one record could otherwise include a message's arrival while the sender's record ends before it was sent.
func listUntilStable(folders []string) (files []file, err error) {
	const maxAttempts = 100
	for range maxAttempts {
		before := files
		files, err = listRecords(folders)
		if err != nil || slices.EqualFunc(before, files, func(a, b file) bool { return a.size == b.size }) {
			break
		}
	}
	return files, err
}

// readStarts returns the readable files, sorted by server and number, and an error for each unreadable file. On
// success, files isn't empty.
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

// checkOneRun returns an error if the sorted files come from different clusters or include a record twice.
func checkOneRun(files []file) error {
	for i := 1; i < len(files); i++ {
		a, b := files[i-1], files[i]
		if a.Cluster != b.Cluster {
			return fmt.Errorf("%q and %q belong to different clusters: name only one cluster's folders", a.path, b.path)
		}
		if compareFiles(a, b) == 0 {
			return fmt.Errorf("%q and %q are both record %d of %s: name each server's folder once", a.path, b.path, b.Number, words.Name(b.Server))
		}
	}
	return nil
}

// shortPath strips the directories above the data folder from a record's path, because recordings get shared.
func shortPath(path string) string {
	return filepath.Base(filepath.Dir(filepath.Dir(path))) + "/" + record.Folder + "/" + filepath.Base(path)
}

func (p *process) entriesAfter(index raft.Index) (entries []raft.Entry) {
	for _, chunk := range p.node.AppendLog(nil) {
		first := sort.Search(len(chunk), func(i int) bool { return chunk[i].Index > index })
		entries = append(entries, chunk[first:]...)
	}
	return entries
}
