package recording

import (
	"raftarium/netsim/cluster"
	"raftarium/netsim/cluster/check"
	"raftarium/netsim/cluster/recording/tape"
	"raftarium/netsim/cluster/script"
	"raftarium/raft"
)

// builder turns events into the steps of players and the actions of a scenario. It reads the tape in
// order. This file checks each event, and passes it to its handler.
type builder struct {
	timeline          // the steps and actions so far
	servers  []server // by their number on the tape, which is ID-1; nil before the first Boot or Founders
	links    linkChanges
	clients  *clients
	commands *commands
	budget   *budget

	highestApplied raft.Index                     // of all servers so far
	snapshotTerms  map[raft.Index]raft.Term       // the term of the last entry of each snapshot
	executions     map[executed][]*tape.Operation // for the service

	// The description of the run.
	result       Recording
	playback     *cluster.Playback
	judged       []check.Property
	seed         uint64
	sessionLimit int
}

func newBuilder() *builder {
	b := &builder{
		timeline:      timeline{track: &track{starts: map[start]row{}}},
		budget:        new(budget),
		snapshotTerms: map[raft.Index]raft.Term{},
		executions:    map[executed][]*tape.Operation{},
		playback:      &cluster.Playback{Texts: map[any]string{}},
		judged:        []check.Property{},
	}
	b.clients = newClients(&b.timeline, b.playback, b.budget)
	b.commands = newCommands(b.playback, b.budget)
	b.track.batches.add() // row 0 stands for no entries
	return b
}

// server is the builder's state of one server.
type server struct {
	id                 raft.ID
	down               bool
	newest                       // its step and its state
	cuts, scenarioCuts serverSet // the unreachable servers: on the tape, and in the scenario so far

	readable readableFields // only in a lab
	process  process        // only in a real run
}

// serverID converts the number of a server on the tape. tape.None becomes raft.None.
func serverID(number int) raft.ID { return raft.ID(number + 1) }

// add handles the next event of the tape.
func (b *builder) add(e *tape.Event) error {
	b.relinkBefore(e)
	b.timeline.advanceTo(e.At)
	if b.servers == nil {
		if e.Kind == tape.Boot && e.N >= 1 && e.N <= tape.MaxServers {
			b.bootAll(e.N)
		} else if e.Kind == tape.Founders {
			b.addFounders(e.Server+1, e.N) // Server is the highest number of the run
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
		b.annotate(e)
	case processEvent:
		if err := b.addProcess(&b.servers[e.Server], e); err != nil {
			return err
		}
	}

	if b.budget.exhausted() || len(b.timeline.actions) > script.MaxSteps {
		return errTooLarge
	}
	return nil
}

// eventGroup selects the handler of an event. Events of the first two groups always have a Server.
type eventGroup uint8

const (
	serverEvent  eventGroup = iota
	processEvent            // only real processes have it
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

// isPossible reports whether the run can have this event now. The file may come from anywhere, so it
// may claim, for example, a step of a server that is down.
func (b *builder) isPossible(e *tape.Event, group eventGroup) bool {
	if e.Server >= len(b.servers) {
		return false
	}
	running := e.Server != tape.None && !b.servers[e.Server].down
	switch group {
	case serverEvent:
		if e.Kind == tape.Send { // the network makes a copy even if the sender is down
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

// addServerEvent handles an event of the group serverEvent. The meaning of e.N depends on the kind:
//
//	Boot             the size of the cluster
//	Crash            the reason
//	Pause            1 for a pause, and 0 for its end
//	Links            a bit for each unreachable server
//	Deliver          the number of the message
//	Apply, Restore   the last index
func (b *builder) addServerEvent(e *tape.Event) {
	switch s := &b.servers[e.Server]; e.Kind {
	case tape.Boot:
		b.boot(s)
	case tape.Crash:
		b.crash(s, e.N)
	case tape.Pause:
		if e.N == 1 {
			b.timeline.act(script.Pause{Servers: s.target()})
		} else {
			b.timeline.act(script.Resume{Servers: s.target()})
		}
	case tape.Links:
		b.setCuts(e.Server, serverSet(e.N))
	case tape.Send:
		b.send(s, e)
	case tape.Deliver:
		b.deliver(s, b.track.flights.at(row(e.N)))
	case tape.Change:
		if b.playback.Real() {
			b.changeReal(s, e.State)
		} else {
			b.changeLab(s, e.State)
		}
	case tape.Apply:
		if b.playback.Real() {
			b.applyReal(s, toIndex(e.N))
		} else {
			b.applyLab(s, toIndex(e.N), b.commands.label(e.Text))
		}
	case tape.Restore:
		b.restore(s, toIndex(e.N))
	}
}

func (s *server) target() script.Target { return script.Target{IDs: []raft.ID{s.id}} }

// bootAll creates the servers, each with its first step.
func (b *builder) bootAll(servers int) {
	b.servers = make([]server, servers)
	for i := range b.servers {
		b.servers[i].id = serverID(i)
		b.timeline.start(&b.servers[i], &state{snapshot: new(raft.Snapshot)})
	}
}

// boot restarts a server. A first Boot in a lab needs no action, because bootAll has started all servers.
func (b *builder) boot(s *server) {
	if s.down {
		b.timeline.restart(s)
		b.links.noteRestart()
		s.down = false
	}
}
