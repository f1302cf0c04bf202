package recording

import (
	"raftarium/netsim/cluster"
	"raftarium/netsim/cluster/check"
	"raftarium/netsim/cluster/recording/tape"
	"raftarium/netsim/cluster/script"
	"raftarium/raft"
)

// builder turns events into the steps of players and the actions of a scenario. It reads the tape in
// order, and calls add for each event.
type builder struct {
	// The results, which finish puts together.
	*Recording
	timeline     // the steps and actions, and the clocks at and now
	judged       []check.Property
	playback     *cluster.Playback
	executions   map[executed][]*tape.Operation // for the service
	seed         uint64
	sessionLimit int

	budget            // limits the work for one file: spend and exhausted
	clients           // the operations and the steps of clients (clients.go)
	commands          // the data of log entries (commands.go)
	servers  []server // by their number on the tape, which is ID-1; nil before the first Boot or Founders

	highestApplied raft.Index               // of all servers so far
	snapshotTerms  map[raft.Index]raft.Term // the term of the last entry of each snapshot

	linksChanged  bool // since the last action on the links
	justRestarted bool // a server has restarted in this instant, and its links in the scenario may be out of date
}

// server is the builder's state of one server.
type server struct {
	id                 raft.ID
	down               bool
	last               *step     // its newest step
	state              *state    // of the last step; earlier steps may share it, so change it only through edit
	cuts, scenarioCuts serverSet // the unreachable servers: on the tape, and in the scenario so far

	// The fields that could not be read from a lab's code. The term and the role then come from messages,
	// and the commit index from applies.
	termUnknown, roleUnknown, commitUnknown bool

	// Of a real process.
	absences   []absence      // in the order of time
	saved      raft.SaveSeq   // the number of saves since the Boot
	saveCounts []raft.SaveSeq // the value of saved after each Change since the Boot
	restored   executed       // the snapshot of the last Restore
}

// serverID converts the number of a server on the tape. tape.None becomes raft.None.
func serverID(number int) raft.ID { return raft.ID(number + 1) }

// add handles the next event of the tape.
func (b *builder) add(e *tape.Event) error {
	b.advanceTo(e)
	if b.servers == nil {
		if e.Kind == tape.Boot && e.N >= 1 && e.N <= tape.MaxServers {
			b.bootAll(e.N)
		} else if e.Kind == tape.Founders {
			b.addFounders(e)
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
		b.addClient(e)
	case annotation:
		b.annotate(e)
	case processEvent:
		if err := b.addProcess(&b.servers[e.Server], e); err != nil {
			return err
		}
	}

	if b.exhausted() || len(b.actions) > script.MaxSteps {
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

// advanceTo prepares for the next event of the tape. The Links events that follow each other in one instant
// describe one change of the network, so its actions wait for the first other event.
// relink adds them if linksChanged is set, and clears it.
func (b *builder) advanceTo(e *tape.Event) {
	if e.At != b.at {
		b.linksChanged = b.linksChanged || b.justRestarted
		b.justRestarted = false
		b.relink() // its actions still belong to the old instant
		b.at = e.At
		b.closeStep()
	} else if b.linksChanged && e.Kind != tape.Links {
		b.relink()
	}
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
		s.cuts = serverSet(e.N) & b.allServers().without(only(e.Server))
		b.linksChanged = true
	case tape.Send:
		b.send(s, e)
	case tape.Deliver:
		b.deliver(s, b.flights.at(row(e.N)))
	case tape.Change:
		b.change(s, e.State)
	case tape.Apply:
		if b.playback.Real() {
			b.applyReal(s, toIndex(e.N))
		} else {
			b.applyLab(s, toIndex(e.N), b.label(e.Text))
		}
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
		b.servers[i] = server{id: serverID(i), termUnknown: true, roleUnknown: true}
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
	b.openStep = s.id
	b.justRestarted = true
	s.down = false
	s.saved = 0
	s.saveCounts = nil
}
