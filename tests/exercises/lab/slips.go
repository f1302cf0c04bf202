package lab

import (
	"fmt"
	"slices"
	"time"

	"raftarium/kv"
	"raftarium/netsim"
	"raftarium/netsim/cluster"
	"raftarium/netsim/cluster/check"
	"raftarium/netsim/cluster/script"
	"raftarium/raft"
	"raftarium/tests/internal/driver"
)

// A slip is a Go mistake rather than a Raft mistake. It makes many tests fail with hints about rules that the student
// already understands, so we report the slip instead. This never changes the points.

// firstEntries returns a short run in which a leader appends its first entries.
func firstEntries(e *Exercise) *script.Scenario {
	sc := &script.Scenario{Config: driver.Config(3, 1)}
	sc.Config.For = time.Second
	if slices.Contains(e.Judged, check.LogMatching) { // nodes in earlier exercises don't accept commands
		sc.Config.Clients = 1
		put := script.Do{Client: 1, Op: kv.Op{Kind: kv.Put, Key: "x", Value: "a"}}
		sc.Steps = []script.Step{{Action: put}}
	}
	return sc
}

// missingIndex replays sc and describes the first entry that a node creates without setting its index, or returns "".
func missingIndex(code cluster.Code, sc *script.Scenario) string {
	// maxEvents cuts the replay short in case of a flood. The first entries appear much earlier.
	const maxEvents = 20_000
	var found *raft.Entry
	newNode := code.Raft.New
	code.Raft.New = func() raft.Machine { return indexAudit{newNode(), &found} }
	s, err := cluster.Open(code, sc, cluster.Options{Trace: -1, NoHistory: true})
	if err != nil {
		return ""
	}
	for ended := false; !ended && found == nil && s.Events() < maxEvents; {
		ended = s.AdvanceWithin(netsim.Time(sc.Config.For), 100)
	}
	if found == nil {
		return ""
	}
	return fmt.Sprintf("an entry's index is missing: your node created %s in term %d with Index 0. "+
		"Go sets an omitted field to 0, so set Index in each new raft.Entry, to the last index plus 1", entryKinds[found.Kind], found.Term)
}

var entryKinds = map[raft.EntryKind]string{
	raft.EntryCommand: "a command entry",
	raft.EntryNoOp:    "a no-op",
	raft.EntryConfig:  "a configuration entry",
}

// indexAudit wraps a node and records the first entry without an index. It doesn't support cloning.
type indexAudit struct {
	raft.Machine
	found **raft.Entry
}

// Step steps the node and examines its effects, even after a panic, which a missing index often causes.
func (a indexAudit) Step(ev raft.Event, out *raft.Effects) {
	defer a.examine(out)
	a.Machine.Step(ev, out)
}

func (a indexAudit) examine(out *raft.Effects) {
	var st raft.Status
	a.Inspect(&st)
	a.record(st.Log)
	for _, save := range out.Saves {
		a.record(save.Entries)
	}
	for _, send := range out.Sends {
		if m, ok := send.Msg.(*raft.AppendEntries); ok {
			a.record(m.Entries)
		}
	}
}

func (a indexAudit) record(entries []raft.Entry) {
	// If the term is zero too, it's a dummy first entry, which missingFields handles.
	i := slices.IndexFunc(entries, func(e raft.Entry) bool { return e.Index == 0 && e.Term != 0 && entryKinds[e.Kind] != "" })
	if i >= 0 && *a.found == nil {
		*a.found = new(entries[i])
	}
}
