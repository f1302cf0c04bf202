package recording

import (
	"time"

	"raftarium/kv"
	"raftarium/netsim"
	"raftarium/netsim/cluster"
	"raftarium/netsim/cluster/check"
	"raftarium/netsim/cluster/recording/tape"
	"raftarium/netsim/cluster/script"
	"raftarium/raft"
)

// builder converts a tape into player steps and scenario actions. It validates each event in turn, and dispatches it to
// the component that handles it.
type builder struct {
	timeline          // the steps and actions so far
	servers  []server // indexed by tape number (ID-1); nil until the first Boot or Founders
	clients  *clients
	commands *commands
	budget   *budget
	playback *cluster.Playback

	description description

	// These components are set up by bootAll.
	links    links
	messages messages
	lab      labRun
	real     realRun
}

func newBuilder() *builder {
	b := &builder{
		timeline: timeline{track: &track{starts: map[start]row{}}},
		budget:   new(budget),
		playback: &cluster.Playback{Texts: map[any]string{}},
	}
	b.clients = newClients(&b.timeline, b.playback, b.budget)
	b.commands = newCommands(b.playback, b.budget)
	b.description = description{timeline: &b.timeline, budget: b.budget, playback: b.playback, judged: []check.Property{}}
	b.track.batches.add() // reserve row 0 for the empty batch
	return b
}

func (b *builder) add(e *tape.Event) error {
	if b.servers != nil {
		b.links.flushBefore(e)
	}
	b.timeline.advanceTo(e.At)
	if b.servers == nil {
		if e.Kind == tape.Boot && e.N >= 1 && e.N <= tape.MaxServers {
			b.bootAll(e.N)
		} else if e.Kind == tape.Founders {
			b.addFounders(e.Server+1, e.N) // e.Server is the run's highest server number
		}
	}

	group := groupOf(e)
	if !b.isPossible(e, group) {
		return tape.ErrDamaged
	}
	switch group {
	case serverEvent:
		b.addServerEvent(e)
	case clientEvent:
		b.clients.add(e, b.servers)
	case annotation:
		b.description.annotate(e)
	case processEvent:
		if err := b.real.add(&b.servers[e.Server], e); err != nil {
			return err
		}
	}

	if b.budget.exhausted() || len(b.timeline.actions) > script.MaxSteps {
		return errTooLarge
	}
	return nil
}

// eventGroup determines which handler gets an event. Server and process events always name a Server.
type eventGroup uint8

const (
	serverEvent  eventGroup = iota
	processEvent            // real runs only
	clientEvent
	annotation
)

func groupOf(e *tape.Event) eventGroup {
	switch e.Kind {
	case tape.Boot, tape.Crash, tape.Pause, tape.Links, tape.Send, tape.Deliver, tape.Change, tape.Apply, tape.Restore:
		return serverEvent
	case tape.Transmit, tape.Timeout, tape.Synced, tape.Details, tape.Execute, tape.Holds:
		return processEvent
	}
	if e.Op != nil {
		return clientEvent
	}
	return annotation
}

// isPossible reports whether e can occur at this point in the run. The file is untrusted, and might claim, for example,
// that a crashed server took a step.
func (b *builder) isPossible(e *tape.Event, group eventGroup) bool {
	if e.Server >= len(b.servers) {
		return false
	}
	running := e.Server != tape.None && !b.servers[e.Server].down
	switch group {
	case serverEvent:
		if e.Kind == tape.Send { // the network can duplicate a crashed sender's message
			return !b.playback.Real() && (running || e.Site == tape.Copy)
		}
		return running || e.Kind == tape.Boot
	case processEvent:
		return running && b.playback.Real()
	case clientEvent:
		return b.servers != nil
	}
	return true
}

// addServerEvent handles a serverEvent. The meaning of e.N depends on the kind:
//
//	Boot             cluster size
//	Crash            reason
//	Pause            1 to pause, 0 to resume
//	Links            bitmask of unreachable servers
//	Deliver          message number
//	Apply, Restore   last index
func (b *builder) addServerEvent(e *tape.Event) {
	switch s := &b.servers[e.Server]; e.Kind {
	case tape.Boot:
		b.boot(s)
	case tape.Crash:
		b.crash(s, e.N)
	case tape.Pause:
		if e.N == 1 {
			b.timeline.addAction(script.Pause{Servers: s.target()})
		} else {
			b.timeline.addAction(script.Resume{Servers: s.target()})
		}
	case tape.Links:
		b.links.setCuts(e.Server, script.ServerSet(e.N))
	case tape.Send:
		b.messages.send(s, e)
	case tape.Deliver:
		b.messages.deliver(s, b.track.flights.at(row(e.N)))
	case tape.Change:
		if b.playback.Real() {
			b.real.change(s, e.State)
			b.description.noteFirstLeader(e.State)
		} else {
			b.lab.change(s, e.State)
		}
	case tape.Apply:
		if b.playback.Real() {
			b.real.apply(s, toIndex(e.N))
		} else {
			b.lab.apply(s, toIndex(e.N), b.commands.label(e.Text))
		}
	case tape.Restore:
		b.real.restore(s, toIndex(e.N))
	}
}

// bootAll creates the servers, each with its first step, and the components that handle their events.
func (b *builder) bootAll(servers int) {
	b.servers = make([]server, servers)
	for i := range b.servers {
		b.servers[i].id = serverID(i)
		b.timeline.start(&b.servers[i], &state{snapshot: new(raft.Snapshot)})
	}

	differ := &stateDiffer{track: b.track, commands: b.commands, budget: b.budget, snapshotTerms: map[raft.Index]raft.Term{}}
	b.description.servers = b.servers
	b.links = links{timeline: &b.timeline, servers: b.servers}
	b.messages = messages{timeline: &b.timeline, budget: b.budget, servers: servers}
	b.lab = labRun{timeline: &b.timeline, differ: differ, commands: b.commands, budget: b.budget, servers: servers}
	b.real = realRun{
		timeline: &b.timeline, differ: differ, messages: &b.messages, budget: b.budget, servers: servers,
		executions: map[executionKey][]*tape.Operation{},
	}
}

// addFounders starts a real run, in which each server is down until its first Boot. Setting Founders is what makes
// playback.Real true.
func (b *builder) addFounders(servers, founderSet int) {
	b.bootAll(servers)
	b.playback.Founders = membersOf(founderSet, servers)
	for i := range b.servers {
		b.servers[i].down = b.playback.Real()
		b.servers[i].process.absences = []absence{{reason: tape.Unrecorded}}
	}
}

// boot restarts s if it's down. In a lab run the first Boot does nothing, because bootAll has already started every
// server.
func (b *builder) boot(s *server) {
	if s.down {
		b.timeline.restart(s)
		b.links.noteRestart()
		s.down = false
	}
}

// crash ends a server's process. The reason is only displayed for real runs.
func (b *builder) crash(s *server, reason int) {
	b.timeline.addAction(script.Crash{Servers: s.target()})
	s.down = true
	s.process.absences = append(s.process.absences, absence{b.timeline.stepTime, reason})
	s.process.savesUpTo, s.process.saves = nil, 0
}

func (b *builder) config() script.Config {
	cfg := script.DefaultConfig()
	cfg.Servers = len(b.servers)
	cfg.Clients = len(b.clients.histories)
	cfg.Window = max(cfg.Window, b.clients.window)
	cfg.Sessions = min(b.description.sessionLimit, script.MaxSessions)
	cfg.Seed = b.description.seed

	// The tape dictates what happens, so turn off the simulation's own workload, disk delay, time limit and random
	// latency.
	cfg.Workload = script.NoWorkload
	cfg.Disk = 0
	cfg.For = 0
	cfg.Latency = netsim.Range{Min: time.Millisecond, Max: time.Millisecond}
	return cfg
}

// code returns the machines that replay the run. Their closures must not capture b, or it would stay in memory.
func (b *builder) code() cluster.Code {
	track, servers := b.track, b.servers
	steps, operations := b.clients.histories, b.clients.operations
	b.playback.Start = func(id raft.ID, at netsim.Time) cluster.Player {
		return &player{track: track, id: id, servers: len(servers), current: track.starts[start{id, at}]}
	}
	b.playback.Absences = func(id raft.ID, at netsim.Time) string { return servers[id-1].process.absenceAt(at) }
	b.playback.Outcomes = func(c kv.ClientID, seq uint64) string {
		if op := operations[operationID{int(c), int(seq)}]; op != nil {
			return op.outcome
		}
		return ""
	}

	empty := service{executions: b.real.executions, limit: b.description.sessionLimit}
	const name = "recording"
	return cluster.Code{
		Raft:     raft.Implementation{Name: name, New: func() raft.Machine { return new(player) }},
		Server:   kv.ServerImplementation{Name: name, New: func() kv.Server { return new(empty) }},
		Client:   kv.ClientImplementation{Name: name, New: func() kv.Client { return &clientPlayer{histories: steps} }},
		Judged:   b.description.judged,
		Playback: b.playback,
	}
}
