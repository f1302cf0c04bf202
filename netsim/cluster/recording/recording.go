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
		Recording: new(Recording), track: &track{starts: map[start]row{}},
		judged: []check.Property{}, room: maxWork, terms: map[raft.Index]raft.Term{}, labels: map[string][]byte{},
		playback: &cluster.Playback{Texts: map[any]string{}},
		clients:  clients{operations: map[operationID]*operation{}, flying: map[messageID]inTransit{}},
		proposed: map[proposal][]byte{}, labelOf: map[*byte][]byte{}, executions: map[executed][]*tape.Operation{},
	}
	b.batches.add()
	if versionOf(source.Text) != "1" {
		if err := b.trace(data); err != nil {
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

	at   time.Duration // of the current event on the tape
	now  netsim.Time   // of the last step or action
	open raft.ID       // the server of the newest step, if further events of this instant belong to that step
	// relinked means that the links have changed since the last action on them.
	relinked    bool
	stale       bool // a server has restarted, and its links on the stage may be out of date
	room        int  // the rest of maxWork
	annotations int
	applied     raft.Index               // the highest of all servers so far
	terms       map[raft.Index]raft.Term // of compacted entries
	labels      map[string][]byte        // data of entries, by command
	proposed    map[proposal][]byte      // see trace
	labelOf     map[*byte][]byte         // of the data in proposed
	executions  map[executed][]*tape.Operation
	sessions    int // limit of the session table
}

type server struct {
	id          raft.ID
	down        bool
	last        *step
	state       *state // of the last step
	cuts, shown int    // sets of unreachable servers: on the tape, and on the stage
	noTerm      bool   // the term comes from messages
	noRole      bool
	noCommit    bool

	// Of a real process.
	absences   []absence
	saved      raft.SaveSeq
	saveCounts []raft.SaveSeq // saved after each Change
	restored   executed
}

func (b *builder) finish(source script.Source) {
	cfg := script.DefaultConfig()
	cfg.Servers = len(b.servers)
	cfg.Clients = len(b.clientSteps)
	cfg.Workload = script.NoWorkload
	cfg.Disk = 0
	cfg.For = 0
	cfg.Window, cfg.Sessions = max(cfg.Window, b.window), min(b.sessions, script.MaxSessions)
	cfg.Seed, cfg.Latency = b.seed, netsim.Range{Min: time.Millisecond, Max: time.Millisecond}
	b.Scenario = &script.Scenario{Config: cfg, Steps: b.actions, Set: map[string]bool{}, Source: source}
	b.End = travel.Moment{Events: 1 << 40, At: b.now}
	b.addStep(b.now)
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

// tick returns the time of a new step or action. Distinct times fix their order in the world.
func (b *builder) tick() netsim.Time {
	b.now, b.open = max(b.now.Add(time.Microsecond), netsim.Time(b.at)), raft.None
	return b.now
}

func (b *builder) act(a script.Action) {
	b.actions = append(b.actions, script.Step{At: b.tick(), Action: a})
}

// step returns the step of a server to which the current event belongs.
func (b *builder) step(s *server) *step {
	if b.open != s.id {
		old := s.last
		old.next = b.steps.rows
		s.last = b.addStep(b.tick())
		s.last.state, b.open = old.state, s.id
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
	s.last.state, s.last.edited = b.states.rows, true
	s.state = b.states.add()
	*s.state = *st
}

// start adds the first step of a server after a start or restart.
func (b *builder) start(s *server, st *state) {
	b.starts[start{s.id, b.now}] = b.steps.rows
	s.last = b.addStep(b.now)
	b.setState(s, st)
}

func (b *builder) add(e *tape.Event) error {
	if b.stale && e.At != b.at {
		b.stale, b.relinked = false, true
	}
	if b.relinked && (e.Kind != tape.Links || e.At != b.at) {
		b.relink()
	}
	if e.At != b.at {
		b.at, b.open = e.At, raft.None
	}
	if e.Kind == tape.Boot && b.servers == nil && e.N >= 1 && e.N <= tape.MaxServers {
		b.bootAll(e.N)
	} else if e.Kind == tape.Founders && b.servers == nil {
		b.found(e)
	}
	switch {
	case e.Server >= len(b.servers):
		return tape.ErrDamaged
	case e.Kind >= tape.Transmit:
		if !b.playback.Real() || b.servers[e.Server].down || b.addProcess(&b.servers[e.Server], e) != nil {
			return tape.ErrDamaged
		}
	case e.Kind == tape.Send && b.playback.Real(), e.Op != nil && b.servers == nil:
		return tape.ErrDamaged
	case e.Op != nil:
		b.addClient(e)
	case e.Kind >= tape.Print:
		b.annotate(e)
	case e.Kind != tape.Boot && b.servers[e.Server].down && (e.Kind != tape.Send || e.Site != tape.Copy):
		return tape.ErrDamaged
	case e.Kind == tape.Send:
		b.send(&b.servers[e.Server], e.Message, e.Site == tape.Copy)
	case e.Kind == tape.Deliver:
		b.deliver(&b.servers[e.Server], b.flights.at(row(e.N)))
	default:
		b.addRare(e)
	}
	if b.room < 0 || b.annotations > maxAnnotations || len(b.actions) > script.MaxSteps {
		return errTooLarge
	}
	return nil
}

// addRare handles the events of a server other than messages.
func (b *builder) addRare(e *tape.Event) {
	switch s := &b.servers[e.Server]; e.Kind {
	case tape.Boot:
		b.boot(s)
	case tape.Crash:
		b.act(script.Crash{Servers: s.target()})
		s.down, s.absences = true, append(s.absences, absence{b.now, e.N})
	case tape.Pause:
		if e.N == 1 {
			b.act(script.Pause{Servers: s.target()})
		} else {
			b.act(script.Resume{Servers: s.target()})
		}
	case tape.Links:
		s.cuts, b.relinked = e.N&(1<<len(b.servers)-1)&^(1<<e.Server), true
	case tape.Change:
		b.change(s, e.State)
	case tape.Apply:
		b.apply(s, e)
	case tape.Restore:
		s.restored = executed{s.id, index(e.N), true}
		delete(b.executions, s.restored)
	}
}

func (s *server) target() script.Target { return script.Target{IDs: []raft.ID{s.id}} }

func (b *builder) bootAll(servers int) {
	b.servers = make([]server, servers)
	for i := range b.servers {
		b.servers[i] = server{id: raft.ID(i + 1), noTerm: true, noRole: true}
		b.start(&b.servers[i], &state{snapshot: new(raft.Snapshot)})
	}
}

func (b *builder) boot(s *server) {
	if !s.down {
		return // the world starts all servers at once
	}
	b.act(script.Restart{Servers: s.target()})
	old := s.state
	b.start(s, &state{term: old.term, vote: old.vote, snapshot: old.snapshot, log: old.log})
	b.open = s.id
	b.stale = true
	s.down = false
	s.saved, s.saveCounts = 0, nil
}

// visible escapes a text, and counts the work. Above the limit, it returns "".
func (b *builder) visible(text string) string {
	if b.room -= 1 + len(text)/textPerEntry; b.room < 0 {
		return ""
	}
	return script.Visible(text)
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
	by := e.Server
	if by == tape.None || b.servers[by].down {
		by = slices.IndexFunc(b.servers, func(s server) bool { return !s.down })
	}
	if by >= 0 {
		b.step(&b.servers[by])
		*b.remarks.add() = remark{kind: e.Kind, server: raft.ID(e.Server + 1), text: e.Text, failure: failure}
		b.room -= len(e.Text) / textPerEntry
	}
}
