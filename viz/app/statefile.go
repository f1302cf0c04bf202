package app

import (
	"encoding/json"

	"raftarium/internal/host/fileutil"
	"raftarium/viz/app/shell"
)

// stateFile periodically writes the run's state and the on-screen nodes to a file, for tests that operate the real
// window. The file is replaced atomically, so readers never see a partial write.
type stateFile struct {
	name string // "" disables writing
	next uint64 // the tick at which the next write is due
}

// stateInterval is the number of ticks between writes.
const stateInterval = 6

// write updates the file if that's due and no jump is in progress. If writing fails, it tells the user and stops
// trying.
func (f *stateFile) write(g *game) {
	isDue := f.name != "" && g.tick >= f.next
	if !isDue || !g.hasFirstFrame || g.shell.Arriving() {
		return
	}
	f.next = g.tick - g.tick%stateInterval + stateInterval

	text, _ := json.Marshal(struct { // every field can be encoded
		shell.State
		Screen json.RawMessage `json:"screen"`
		// Tick counts how often the input devices have been read, so that a test can tell when each part of a gesture
		// has been seen.
		Tick uint64 `json:"tick"`
	}{g.shell.State(), json.RawMessage(g.shell.Mirror(g.scale)), g.tick})
	if fileutil.Replace(f.name, text) != nil {
		g.sayError("The state cannot be written to " + f.name + ".")
		f.name = ""
	}
}
