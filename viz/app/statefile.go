package app

import (
	"encoding/json"
	"os"
	"strconv"

	"raftarium/viz/app/shell"
)

// stateFile writes the state of the run and the nodes on the screen to a file, for tests that press
// the real controls of a window. Each version replaces the whole file, so that a reader never sees
// a part of one.
type stateFile struct {
	name string // "" writes nothing
	next uint64 // the tick of the next version
}

// stateEvery is the interval between two versions, in ticks.
const stateEvery = 6

// write writes a new version if one is due. It waits while the run is still on its way to the destination
// of a jump. After an error, it tells the user and writes no more.
func (f *stateFile) write(g *game) {
	isDue := f.name != "" && g.tick >= f.next
	if !isDue || !g.hasFirstFrame || g.shell.Arriving() {
		return
	}
	f.next = g.tick - g.tick%stateEvery + stateEvery

	text, err := json.Marshal(struct {
		shell.State
		Screen json.RawMessage `json:"screen"`
		// Tick is the number of times that the input devices were read. It tells a test when the
		// program has seen a part of a gesture.
		Tick uint64 `json:"tick"`
	}{g.shell.State(), json.RawMessage(g.shell.Mirror(g.scale)), g.tick})
	if err != nil {
		return // cannot happen: every field can be encoded
	}
	if replaceFile(f.name, text) != nil {
		g.sayError("The state cannot be written to " + f.name + ".")
		f.name = ""
	}
}

// replaceFile replaces a file with one that only this user can read. A reader, even after a crash,
// finds either the old or the new version.
func replaceFile(name string, data []byte) error {
	own := name + "." + strconv.Itoa(os.Getpid()) // another window may write at the same time
	err := os.WriteFile(own, data, 0o600)
	if err == nil {
		err = os.Rename(own, name)
	}
	if err != nil {
		_ = os.Remove(own) // it may not exist
	}
	return err
}
