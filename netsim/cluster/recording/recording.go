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

var errTooLarge = errors.New("it is too large")

// Read reads the text of a file for which Is reports true.
func Read(text, name string) (*Recording, error) {
	data, err := unpack(text)
	b := &builder{Recording: new(Recording), judged: []check.Property{}, room: maxEntries, terms: map[raft.Index]raft.Term{}}
	if err == nil {
		err = tape.Scan(data, b.add)
	}
	if err == nil && b.servers == nil {
		err = tape.ErrDamaged
	}
	if err != nil {
		return nil, fmt.Errorf("cannot read the recording: %w; `raftarium lab` writes a new one", err)
	}
	b.relink()
	b.finish(script.Source{Name: name, Text: text})
	return b.Recording, nil
}

// builder turns events into the steps of players and the actions of a scenario.
type builder struct {
	*Recording
	servers []server
	flights []*flight
	actions []script.Step
	judged  []check.Property
	unread  []string
	seed    uint64

	at   time.Duration // of the current event on the tape
	now  netsim.Time   // of the last step or action
	open *step         // the step to which further events of this instant belong
	// relinked means that the links have changed since the last action on them.
	relinked bool
	stale    bool                     // a server has restarted, and its links on the stage may be out of date
	room     int                      // number of entries that may still be allocated
	terms    map[raft.Index]raft.Term // of compacted entries
}

type server struct {
	id          raft.ID
	lives       []life
	down        bool
	last        *step
	cuts, shown int  // sets of unreachable servers: on the tape, and on the stage
	noTerm      bool // the term comes from messages
	noRole      bool
	noCommit    bool
}

func (b *builder) finish(source script.Source) {
	cfg := script.DefaultConfig()
	cfg.Servers, cfg.Clients, cfg.Workload, cfg.Disk, cfg.For = len(b.servers), 0, script.NoWorkload, 0, 0
	cfg.Seed, cfg.Latency = b.seed, netsim.Range{Min: time.Millisecond, Max: time.Millisecond}
	b.Scenario = &script.Scenario{Config: cfg, Steps: b.actions, Set: map[string]bool{}, Source: source}
	b.End = travel.Moment{Events: 1 << 40, At: b.now}
	servers := b.servers
	const name = "recording"
	b.Code = cluster.Code{
		Raft:   raft.Implementation{Name: name, New: func() raft.Machine { return new(player) }},
		Server: kv.ServerImplementation{Name: name, New: func() kv.Server { return noService{} }},
		Client: kv.ClientImplementation{Name: name, New: func() kv.Client { return nil }}, // there are no clients
		Judged: b.judged,
		Playback: &cluster.Playback{Unread: b.unread, Start: func(id raft.ID, at netsim.Time) cluster.Player {
			lives := servers[id-1].lives
			return &player{id: id, servers: len(servers), life: lives[slices.IndexFunc(lives, func(l life) bool { return l[0].at == at })]}
		}},
	}
}

// tick returns the time of a new step or action. Distinct times fix their order in the world.
func (b *builder) tick() netsim.Time {
	b.now, b.open = max(b.now.Add(time.Microsecond), netsim.Time(b.at)), nil
	return b.now
}

func (b *builder) act(a script.Action) {
	b.actions = append(b.actions, script.Step{At: b.tick(), Action: a})
}

// step returns the step of a server to which the current event belongs.
func (b *builder) step(s *server) *step {
	if b.open != s.last {
		s.last = &step{at: b.tick(), state: s.last.state}
		s.lives[len(s.lives)-1] = append(s.lives[len(s.lives)-1], s.last)
		b.open = s.last
	}
	return s.last
}

// edit returns the state of a server, for changes in the current step.
func (b *builder) edit(s *server) *state {
	st := b.step(s)
	if !st.edited {
		st.state, st.edited = new(*st.state), true
	}
	return st.state
}

func (b *builder) add(e *tape.Event) error {
	if b.stale && e.At != b.at {
		b.stale, b.relinked = false, true
	}
	if e.Kind != tape.Links || e.At != b.at {
		b.relink()
	}
	if e.At != b.at {
		b.at, b.open = e.At, nil
	}
	if e.Kind == tape.Boot && b.servers == nil && e.N >= 1 && e.N <= tape.MaxServers {
		for i := range e.N {
			first := &step{state: &state{snapshot: new(raft.Snapshot)}}
			b.servers = append(b.servers, server{id: raft.ID(i + 1), lives: []life{{first}}, last: first, noTerm: true, noRole: true})
		}
	}
	if e.Server >= len(b.servers) || e.Server >= 0 && e.Kind != tape.Boot && e.Kind < tape.Print && b.servers[e.Server].down {
		return tape.ErrDamaged
	}
	if b.room < 0 {
		return errTooLarge
	}
	if e.Kind >= tape.Print {
		b.annotate(e)
		return nil
	}
	switch s := &b.servers[e.Server]; e.Kind {
	case tape.Boot:
		b.boot(s)
	case tape.Crash:
		b.act(script.Crash{Servers: s.target()})
		s.down = true
	case tape.Pause:
		if e.N == 1 {
			b.act(script.Pause{Servers: s.target()})
		} else {
			b.act(script.Resume{Servers: s.target()})
		}
	case tape.Links:
		s.cuts, b.relinked = e.N&(1<<len(b.servers)-1)&^(1<<e.Server), true
	case tape.Send:
		b.send(s, e.Message)
	case tape.Deliver:
		b.deliver(s, b.flights[e.N])
	case tape.Change:
		b.change(s, e.State)
	case tape.Apply:
		b.apply(s, e)
	}
	return nil
}

func (s *server) target() script.Target { return script.Target{IDs: []raft.ID{s.id}} }

func (b *builder) boot(s *server) {
	if !s.down {
		return // the world starts all servers at once
	}
	b.act(script.Restart{Servers: s.target()})
	old := s.last.state
	s.last = &step{at: b.now, state: &state{term: old.term, vote: old.vote, snapshot: old.snapshot, log: old.log}}
	s.lives, s.down, b.open = append(s.lives, life{s.last}), false, s.last
	b.stale = true
}

// annotate handles the events that may belong to no server. Any running server then shows them.
func (b *builder) annotate(e *tape.Event) {
	text, by := script.Visible(e.Text), e.Server
	if by == tape.None || b.servers[by].down {
		by = slices.IndexFunc(b.servers, func(s server) bool { return !s.down })
	}
	switch {
	case e.Kind == tape.Judged:
		b.judged = append(b.judged, check.Property(text))
	case e.Kind == tape.Seed:
		b.seed, _ = strconv.ParseUint(text, 10, 64) // it is only displayed
	case e.Kind == tape.Unread:
		b.unread = append(b.unread, text)
	case e.Kind == tape.Remark && b.Title == "":
		b.Title = text
	case e.Kind == tape.Remark:
		b.Remarks = append(b.Remarks, text)
	case e.Kind == tape.Found:
		f := e.Finding
		f.Rule, f.Section, f.Text = script.Visible(f.Rule), script.Visible(f.Section), script.Visible(f.Text)
		for i := range f.Lines {
			f.Lines[i] = script.Visible(f.Lines[i])
		}
		if b.Failure = f; by >= 0 && text != "" {
			b.step(&b.servers[by]).more().Failure = &check.Violation{
				Property: check.Property(text), Server: raft.ID(e.Server + 1), Text: strings.TrimSuffix(f.Text, "."),
			}
		}
	case e.Kind == tape.Evidence && by >= 0:
		x := b.step(&b.servers[by]).more()
		x.Evidence = append(x.Evidence, text)
	case e.Kind == tape.Print && by >= 0:
		who := "The test"
		if e.Server != tape.None {
			who = fmt.Sprintf("S%d", e.Server+1)
		}
		x := b.step(&b.servers[by]).more()
		x.Notes = append(x.Notes, who+" prints: "+text)
	}
}

// relink adds the actions for the changed links. If the links between running servers form
// groups, that is one action.
func (b *builder) relink() {
	if !b.relinked {
		return
	}
	b.relinked = false
	all, up := 1<<len(b.servers)-1, 0
	for i := range b.servers {
		if !b.servers[i].down {
			up |= 1 << i
		}
	}
	var sets []int
	taken, grouped := 0, true
	for i := range b.servers {
		reach := all &^ b.servers[i].cuts
		if up>>i&1 == 1 && !slices.ContainsFunc(sets, func(set int) bool { return set&up == reach&up }) {
			grouped = grouped && reach&taken&up == 0
			sets, taken = append(sets, reach&^taken), taken|reach
		}
	}
	if !grouped {
		b.relinkEach()
		return
	}
	if taken != all {
		sets = append(sets, all&^taken)
	}
	groups, changed := make([][]script.Endpoint, len(sets)), false
	for g, set := range sets {
		for i := range b.servers {
			if s := &b.servers[i]; set>>i&1 == 1 {
				groups[g] = append(groups[g], script.Endpoint{Server: s.id})
				changed, s.shown = changed || s.shown != all&^set, all&^set
			}
		}
	}
	if changed && len(groups) == 1 {
		b.act(script.Heal{})
	} else if changed {
		b.act(script.Partition{Groups: groups})
	}
}

func (b *builder) relinkEach() {
	for i := range b.servers {
		s := &b.servers[i]
		for k := range b.servers {
			from, to := script.Endpoint{Server: s.id}, script.Endpoint{Server: raft.ID(k + 1)}
			switch {
			case (s.cuts^s.shown)>>k&1 == 0:
			case s.cuts>>k&1 == 1:
				b.act(script.Cut{From: from, To: to, OneWay: true})
			default:
				b.act(script.Mend{From: from, To: to, OneWay: true})
			}
		}
		s.shown = s.cuts
	}
}
