package recording

import (
	"errors"
	"fmt"
	"slices"
	"strconv"
	"strings"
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

// Limits of a file. A few bytes of tape can repeat a long text, or cause a copy of a long log.
const (
	// maxWork limits the entries that the reader copies, invents or compares. A text counts as one
	// entry for each textPerEntry bytes.
	maxWork      = 8 << 20
	textPerEntry = 32
	// maxAnnotations limits the events that describe the run and its failure.
	maxAnnotations = 4096
)

var errTooLarge = errors.New("it is too large")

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
		Recording:  new(Recording),
		track:      &track{starts: map[start]row{}},
		clients:    clients{operations: map[operationID]*operation{}, flying: map[messageID]inTransit{}},
		judged:     []check.Property{},
		playback:   &cluster.Playback{Texts: map[any]string{}},
		workLeft:   maxWork,
		terms:      map[raft.Index]raft.Term{},
		labels:     map[string][]byte{},
		proposed:   map[proposal][]byte{},
		labelOf:    map[*byte][]byte{},
		executions: map[executed][]*tape.Operation{},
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

// builder turns events into the steps of players and the actions of a scenario.
type builder struct {
	*Recording
	*track
	clients
	servers  []server
	actions  []script.Step
	judged   []check.Property
	playback *cluster.Playback
	seed     uint64

	at            time.Duration // of the current event on the tape
	now           netsim.Time   // of the last step or action
	currentServer raft.ID       // the server of the newest step, if further events of this instant belong to that step

	linksChanged  bool // since the last action on the links
	justRestarted bool // a server has restarted in this instant, and its links in the scenario may be out of date

	workLeft    int // the rest of maxWork; negative if the file is too large
	annotations int // see maxAnnotations

	applied    raft.Index                     // the highest of all servers so far
	terms      map[raft.Index]raft.Term       // of compacted entries
	labels     map[string][]byte              // data of entries, by command
	proposed   map[proposal][]byte            // see findProposals
	labelOf    map[*byte][]byte               // of the data in proposed
	executions map[executed][]*tape.Operation // for the service
	sessions   int                            // limit of the session table
}

// server is the builder's state of one server.
type server struct {
	id                 raft.ID
	down               bool
	last               *step  // its newest step
	state              *state // of the last step
	cuts, scenarioCuts int    // sets of unreachable servers: on the tape, and in the scenario so far

	// The fields that could not be read from a lab's code. The term and the role then come from messages,
	// and the commit index from applies.
	noTerm, noRole, noCommit bool

	// Of a real process.
	absences   []absence
	saved      raft.SaveSeq
	saveCounts []raft.SaveSeq // saved after each Change
	restored   executed       // the snapshot of the last Restore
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
	cfg.Sessions = min(b.sessions, script.MaxSessions)
	cfg.Seed = b.seed
	cfg.Latency = netsim.Range{Min: time.Millisecond, Max: time.Millisecond}
	b.Scenario = &script.Scenario{Config: cfg, Steps: b.actions, Set: map[string]bool{}, Source: source}
	b.End = travel.Moment{Events: 1 << 40, At: b.now} // more events than any recording has, so the time decides
	b.addStep(b.now)                                  // it ends the effects of the last step

	// The machines must not keep the builder in memory.
	track, servers := b.track, b.servers
	steps, operations := b.clientSteps, b.operations
	empty := service{executions: b.executions, limit: b.sessions}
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

// nextTime returns the time of a new step or action. Distinct times fix their order in the world.
func (b *builder) nextTime() netsim.Time {
	b.now = max(b.now.Add(time.Microsecond), netsim.Time(b.at))
	b.currentServer = raft.None
	return b.now
}

func (b *builder) act(a script.Action) {
	b.actions = append(b.actions, script.Step{At: b.nextTime(), Action: a})
}

// step returns the step of a server to which the current event belongs. Events of one server that follow
// each other in one instant share a step, such as a vote and its reply. Otherwise it adds a step.
func (b *builder) step(s *server) *step {
	if b.currentServer != s.id {
		old := s.last
		old.next = b.steps.rows
		s.last = b.addStep(b.nextTime())
		s.last.state = old.state
		b.currentServer = s.id
	}
	return s.last
}

// edit returns the state of a server, for changes in the current step.
func (b *builder) edit(s *server) *state {
	if !b.step(s).edited {
		b.setState(s, s.state)
	}
	return s.state
}

// setState gives the last step of a server its own copy of a state.
func (b *builder) setState(s *server, st *state) {
	s.last.state = b.states.rows
	s.last.edited = true
	s.state = b.states.add()
	*s.state = *st
}

// start adds the first step of a server after a start or restart.
func (b *builder) start(s *server, st *state) {
	b.starts[start{s.id, b.now}] = b.steps.rows
	s.last = b.addStep(b.now)
	b.setState(s, st)
}

// advanceTo prepares for the next event of the tape. The Links events that follow each other in one instant
// describe one change of the network, so its actions wait for the first other event.
func (b *builder) advanceTo(e *tape.Event) {
	newInstant := e.At != b.at
	if b.justRestarted && newInstant {
		b.justRestarted = false
		b.linksChanged = true
	}
	if b.linksChanged && (e.Kind != tape.Links || newInstant) {
		b.relink()
	}
	if newInstant {
		b.at = e.At
		b.currentServer = raft.None
	}
}

// add handles the next event of the tape. The file may come from anywhere, so add refuses an event that
// the recorded run cannot have, such as a step of a server that is down.
func (b *builder) add(e *tape.Event) error {
	b.advanceTo(e)
	if b.servers == nil {
		if e.Kind == tape.Boot && e.N >= 1 && e.N <= tape.MaxServers {
			b.bootAll(e.N)
		} else if e.Kind == tape.Founders {
			b.addFounders(e)
		}
	}

	isDuplicate := e.Kind == tape.Send && e.Site == tape.Copy // the network makes it, even if the sender is down
	switch {
	case e.Server >= len(b.servers):
		return tape.ErrDamaged
	case e.Kind >= tape.Transmit: // only real processes have these kinds
		if !b.playback.Real() || b.servers[e.Server].down || b.addProcess(&b.servers[e.Server], e) != nil {
			return tape.ErrDamaged
		}
	case e.Kind == tape.Send && b.playback.Real(), e.Op != nil && b.servers == nil:
		return tape.ErrDamaged
	case e.Op != nil:
		b.addClient(e)
	case e.Kind >= tape.Print:
		b.annotate(e)
	case e.Kind != tape.Boot && b.servers[e.Server].down && !isDuplicate:
		return tape.ErrDamaged
	case e.Kind == tape.Send:
		b.send(&b.servers[e.Server], e.Message, isDuplicate)
	case e.Kind == tape.Deliver:
		b.deliver(&b.servers[e.Server], b.flights.at(row(e.N)))
	default:
		b.addServerEvent(e)
	}

	if b.workLeft < 0 || b.annotations > maxAnnotations || len(b.actions) > script.MaxSteps {
		return errTooLarge
	}
	return nil
}

// addServerEvent handles the events of a server other than messages.
func (b *builder) addServerEvent(e *tape.Event) {
	switch s := &b.servers[e.Server]; e.Kind {
	case tape.Boot:
		b.boot(s)
	case tape.Crash:
		b.act(script.Crash{Servers: s.target()})
		s.down = true
		s.absences = append(s.absences, absence{at: b.now, reason: e.N})
	case tape.Pause:
		if e.N == 1 {
			b.act(script.Pause{Servers: s.target()})
		} else {
			b.act(script.Resume{Servers: s.target()})
		}
	case tape.Links:
		otherServers := b.allServers() &^ (1 << e.Server)
		s.cuts = e.N & otherServers
		b.linksChanged = true
	case tape.Change:
		b.change(s, e.State)
	case tape.Apply:
		b.apply(s, e)
	case tape.Restore:
		s.restored = executed{server: s.id, index: toIndex(e.N), snapshot: true}
		delete(b.executions, s.restored)
	}
}

func (s *server) target() script.Target { return script.Target{IDs: []raft.ID{s.id}} }

// bootAll creates the servers, each with its first step.
func (b *builder) bootAll(servers int) {
	b.servers = make([]server, servers)
	for i := range b.servers {
		b.servers[i] = server{id: raft.ID(i + 1), noTerm: true, noRole: true}
		b.start(&b.servers[i], &state{snapshot: new(raft.Snapshot)})
	}
}

// boot restarts a server. It keeps its term, its vote, its snapshot and its log.
func (b *builder) boot(s *server) {
	if !s.down {
		return // the world starts all servers at once
	}
	b.act(script.Restart{Servers: s.target()})
	old := s.state
	b.start(s, &state{term: old.term, vote: old.vote, snapshot: old.snapshot, log: old.log})
	b.currentServer = s.id
	b.justRestarted = true
	s.down = false
	s.saved = 0
	s.saveCounts = nil
}

// visible escapes a text, and counts the work. Above the limit, it returns "".
func (b *builder) visible(text string) string {
	if !b.spend(1 + len(text)/textPerEntry) {
		return ""
	}
	return script.Visible(text)
}

// spend counts work, and reports whether the file is still within maxWork.
func (b *builder) spend(work int) bool {
	b.workLeft -= work
	return b.workLeft >= 0
}

// annotate handles the events that may belong to no server.
func (b *builder) annotate(e *tape.Event) {
	if e.Kind == tape.Print {
		b.remark(e, nil)
		return
	}
	b.annotations++
	switch text := b.visible(e.Text); {
	case e.Kind == tape.Judged:
		b.judged = append(b.judged, check.Property(text))
	case e.Kind == tape.Seed:
		b.seed, _ = strconv.ParseUint(text, 10, 64) // it is only displayed
	case e.Kind == tape.Unread:
		b.playback.Unread = append(b.playback.Unread, text)
	case e.Kind == tape.Unordered:
		b.playback.Unordered = text
	case e.Kind == tape.Sessions:
		b.sessions = max(e.N, 0)
	case e.Kind == tape.Remark && b.Title == "":
		b.Title = text
	case e.Kind == tape.Remark:
		b.Remarks = append(b.Remarks, text)
	case e.Kind == tape.Found:
		f := e.Finding
		f.Rule = b.visible(f.Rule)
		f.Section = b.visible(f.Section)
		f.Text = b.visible(f.Text)
		for i := range f.Lines {
			f.Lines[i] = b.visible(f.Lines[i])
		}
		b.Failure = f
		if text != "" {
			b.remark(e, &check.Violation{Property: check.Property(text), Server: raft.ID(e.Server + 1), Text: strings.TrimSuffix(f.Text, ".")})
		}
	case e.Kind == tape.Evidence, e.Kind == tape.Gap:
		b.remark(e, nil)
	}
}

// remark adds an event to a step of its server, or else of any running server.
func (b *builder) remark(e *tape.Event, failure *check.Violation) {
	owner := e.Server
	if owner == tape.None || b.servers[owner].down {
		owner = slices.IndexFunc(b.servers, func(s server) bool { return !s.down })
	}
	if owner >= 0 {
		b.step(&b.servers[owner])
		*b.remarks.add() = remark{kind: e.Kind, server: raft.ID(e.Server + 1), text: e.Text, failure: failure}
		b.workLeft -= len(e.Text) / textPerEntry
	}
}
