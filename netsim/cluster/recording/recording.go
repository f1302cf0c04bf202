package recording

import (
	"errors"
	"fmt"
	"time"

	"raftarium/kv"
	"raftarium/netsim"
	"raftarium/netsim/cluster"
	"raftarium/netsim/cluster/check"
	"raftarium/netsim/cluster/recording/tape"
	"raftarium/netsim/cluster/script"
	"raftarium/netsim/cluster/travel"
	"raftarium/raft"
)

// Recording is a run that can be played back, but not changed.
type Recording struct {
	// Code and Scenario open the run. The scenario's source is the text of the file.
	Code     cluster.Code
	Scenario *script.Scenario
	End      travel.Moment // for travel.Options.Recording
	Title    string
	Remarks  []string
	// Failure is the reason why the run ends, or nil.
	Failure *tape.Finding
}

// Read reads the text of a file for which Is reports true.
func Read(text, name string) (*Recording, error) {
	var rec *Recording
	text = unwrap(text)
	data, err := unpack(text)
	if err == nil {
		rec, err = build(data, script.Source{Name: name, Text: text})
	}
	if err != nil {
		return nil, fmt.Errorf("cannot read the recording: %w; `raftarium lab` or `raftarium replay` writes a new one", err)
	}
	return rec, nil
}

// build reads a tape.
func build(data []byte, source script.Source) (*Recording, error) {
	b := &builder{
		Recording:     new(Recording),
		timeline:      timeline{track: &track{starts: map[start]row{}}},
		clients:       clients{operations: map[operationID]*operation{}, flying: map[messageID]inTransit{}},
		judged:        []check.Property{},
		playback:      &cluster.Playback{Texts: map[any]string{}},
		commands:      commands{labels: map[string][]byte{}, proposed: map[proposal][]byte{}, labelOf: map[*byte][]byte{}},
		snapshotTerms: map[raft.Index]raft.Term{},
		executions:    map[executed][]*tape.Operation{},
	}
	b.batches.add() // row 0 stands for no entries

	if versionOf(source.Text) != "1" { // version 1 has no operations of clients
		if err := b.findProposals(data); err != nil {
			return nil, err
		}
	}
	if err := tape.Scan(data, b.add); err != nil {
		return nil, err
	}
	if b.servers == nil {
		return nil, tape.ErrDamaged
	}
	b.relink()
	b.finish(source)
	return b.Recording, nil
}

// finish makes the scenario and the code of the recording.
func (b *builder) finish(source script.Source) {
	cfg := script.DefaultConfig()
	cfg.Servers = len(b.servers)
	cfg.Clients = len(b.clientSteps)
	cfg.Workload = script.NoWorkload
	cfg.Disk = 0
	cfg.For = 0
	cfg.Window = max(cfg.Window, b.window)
	cfg.Sessions = min(b.sessionLimit, script.MaxSessions)
	cfg.Seed = b.seed
	cfg.Latency = netsim.Range{Min: time.Millisecond, Max: time.Millisecond}

	b.Scenario = &script.Scenario{Config: cfg, Steps: b.actions, Set: map[string]bool{}, Source: source}
	b.End = travel.Moment{Events: 1 << 40, At: b.now} // more events than any recording has, so the time decides
	b.addStep(b.now)                                  // it ends the effects of the last step

	// The machines must not keep the builder in memory.
	track, servers := b.track, b.servers
	steps, operations := b.clientSteps, b.operations
	empty := service{executions: b.executions, limit: b.sessionLimit}
	const name = "recording"
	b.Code = cluster.Code{
		Raft:     raft.Implementation{Name: name, New: func() raft.Machine { return new(player) }},
		Server:   kv.ServerImplementation{Name: name, New: func() kv.Server { return new(empty) }},
		Client:   kv.ClientImplementation{Name: name, New: func() kv.Client { return &clientPlayer{all: steps} }},
		Judged:   b.judged,
		Playback: b.playback,
	}

	b.playback.Start = func(id raft.ID, at netsim.Time) cluster.Player {
		return &player{track: track, id: id, servers: len(servers), current: track.starts[start{id, at}]}
	}
	b.playback.Absences = func(id raft.ID, at netsim.Time) string { return servers[id-1].absenceAt(at) }
	b.playback.Outcomes = func(c kv.ClientID, seq uint64) string {
		if op := operations[operationID{int(c) - 1, int(seq)}]; op != nil {
			return op.outcome
		}
		return ""
	}
}

// Limits of a file. A few bytes of tape can repeat a long text, or cause a copy of a long log.
const (
	// maxWork limits the entries that the reader copies, invents or compares. A text counts as one
	// entry for each textPerEntry bytes.
	maxWork      = 8 << 20
	textPerEntry = 32
	// operationWork is the work for an event of an operation, without its texts.
	operationWork = 4
	// maxAnnotations limits the events that describe the run and its failure.
	maxAnnotations = 4096
)

var errTooLarge = errors.New("it is too large")

// budget counts the cost of reading a file.
type budget struct {
	work        int64 // see maxWork
	annotations int   // see maxAnnotations
}

// spend counts work on entries, and on bytes of text.
func (b *budget) spend(entries, textBytes int) {
	b.work += int64(entries) + int64(textBytes/textPerEntry)
}

// exhausted reports whether the file is too large. It is then refused, so the rest of the current event may be skipped.
func (b *budget) exhausted() bool { return b.work > maxWork || b.annotations > maxAnnotations }

// visible escapes a text, and counts the work. Above the limit, it returns "".
func (b *budget) visible(text string) string {
	b.spend(1, len(text))
	if b.exhausted() {
		return ""
	}
	return script.Visible(text)
}
