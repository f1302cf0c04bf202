//go:build !js || !viz

package course

import (
	"context"
	"maps"
	"os"
	"path/filepath"
	"slices"
	"time"

	"raftarium/tests/exercises/lab"
)

// pollInterval is the time between two looks at the student's files. They are few, so polling is cheap.
// Unlike the notifications of a system, it also works after a rename, and in a folder that is shared with
// a container or with WSL.
const pollInterval = 75 * time.Millisecond

// folderState describes the student's files of an exercise, by name.
type folderState map[string]fileState

// fileState has the checksum too, because some file systems round their times to seconds.
type fileState struct {
	modified int64
	checksum uint64
}

// readFolderState omits a file that it cannot read, because an editor may be replacing it.
func readFolderState(dir string) folderState {
	state := folderState{}
	paths, _ := lab.StudentFiles(dir)
	for _, path := range paths {
		info, err := os.Stat(path)
		if err != nil {
			continue
		}
		file := fileState{modified: info.ModTime().UnixNano()}
		if info.Size() <= lab.MaxFileSize {
			text, _ := os.ReadFile(path)
			file.checksum = checksum(text)
		}
		state[filepath.Base(path)] = file
	}
	return state
}

// changedSince returns the sorted names of the files that were added, changed or removed.
func (now folderState) changedSince(before folderState) []string {
	both := folderState{}
	maps.Copy(both, before)
	maps.Copy(both, now)
	names := slices.Sorted(maps.Keys(both))
	return slices.DeleteFunc(names, func(name string) bool { return now[name] == before[name] })
}

// awaitSave reads the state of a folder at each poll, and returns it when it differs from before. An editor
// may save in several steps, so the state must also equal that of the previous poll. If ctx ends first, the
// result is before.
func awaitSave(ctx context.Context, before folderState, read func() folderState, polls <-chan time.Time) folderState {
	previous := before
	for {
		select {
		case <-ctx.Done():
			return before
		case <-polls:
		}
		now := read()
		if !maps.Equal(now, before) && maps.Equal(now, previous) {
			return now
		}
		previous = now
	}
}
