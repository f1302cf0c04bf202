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

// pollInterval is how often the student's files are checked for changes. There are few, so polling is cheap. Unlike OS
// notifications, it survives renames and works in folders shared with a container or WSL.
const pollInterval = 75 * time.Millisecond

// folderState maps the student's file names to their state.
type folderState map[string]fileState

// fileState includes a checksum, because some file systems round timestamps to the second.
type fileState struct {
	modified int64
	checksum uint64
}

// readFolderState tolerates unreadable files, because an editor may be in the middle of replacing one.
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

// awaitSave polls until the folder's state differs from before, and returns the new state. An editor may save in
// several steps, so the state must also be stable for two polls. If ctx is done first, it returns before.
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
