package promise

import (
	"slices"
	"strings"

	"raftarium/internal/conformance/describe"
	"raftarium/raft"
)

// network is a small cluster in which every server runs the code under test and the caller decides which messages
// arrive. It never fabricates a message, so it works with any design for read rounds or snapshot chunks. Disk writes
// complete immediately.
//
// Its methods don't require progress: if a design departs from the script, the run is still legal.
type network struct {
	servers []server   // indexed by ID minus 1
	sent    []envelope // every message so far
	handled int        // length of the prefix of sent that was delivered or held back
	handle  raft.Handle

	// check runs after each step, while the server's out field still holds the effects.
	check  func(*server) *breach
	setup  []string   // the run so far, for failure reports; the first phrase names the cluster
	latest raft.Event // the event being handled
	active *server    // the server handling it
}

type envelope struct {
	from, to raft.ID
	msg      raft.Message
}

// filter selects the messages that arrive.
type filter func(envelope) bool

func everything(envelope) bool { return true }

func among(ids ...raft.ID) filter {
	return func(e envelope) bool { return slices.Contains(ids, e.from) && slices.Contains(ids, e.to) }
}

func without(id raft.ID) filter {
	return func(e envelope) bool { return e.from != id && e.to != id }
}

// maxMessages caps a run's messages, so that delivery ends even if the servers never stop replying to each other.
const maxMessages = 5000

// firstIDs returns the IDs from 1 to count.
func firstIDs(count int) []raft.ID { return slices.Clip(allServers()[:count]) }

// newNetwork starts size servers.
func newNetwork(r *runner, size int, initialVoters []raft.ID) *network {
	n := &network{servers: make([]server, size), check: func(*server) *breach { return nil }}
	for _, id := range firstIDs(size) {
		*n.server(id) = server{attempt: &r.attempt, id: id, initialVoters: initialVoters}
		n.restart(id)
	}
	return n
}

func (n *network) server(id raft.ID) *server { return &n.servers[id-1] }

func (n *network) ids() []raft.ID { return firstIDs(len(n.servers)) }

func (n *network) leads(id raft.ID) bool { return n.server(id).status.Role == raft.Leader }

func (n *network) isFlooded() bool { return len(n.sent) > maxMessages }

func (n *network) restart(id raft.ID) {
	start := n.server(id).boot()
	start.Limits.Chunk = 1024
	n.step(id, start)
}

// step gives a server an event, completes its writes, and puts its messages in flight.
func (n *network) step(id raft.ID, ev raft.Event) {
	s := n.server(id)
	n.latest = ev
	n.active = s
	n.stepAndCheck(s, ev)
	for i := 0; i < maxWrites && len(s.writes) > 0; i++ {
		if save := s.completeWrite(); !save.Quiet {
			n.stepAndCheck(s, &raft.Saved{Seq: save.Seq})
		}
	}

	for _, send := range s.releaseSends(nil) {
		exists := send.To != raft.None && int(send.To) <= len(n.servers)
		if exists && send.Msg != nil {
			n.sent = append(n.sent, envelope{from: id, to: send.To, msg: send.Msg})
		}
	}
}

func (n *network) stepAndCheck(s *server, ev raft.Event) {
	if f := s.step(ev); f != nil {
		n.fail(f)
	}
	if b := n.check(s); b != nil {
		n.fail(b.failure())
	}
}

// applied returns the last index that a server has applied since it started.
func (n *network) applied(id raft.ID) raft.Index {
	for _, apply := range slices.Backward(n.server(id).applies) {
		if count := len(apply.Entries); count > 0 {
			return apply.Entries[count-1].Index
		}
		if apply.Snapshot != nil {
			return apply.Snapshot.Index
		}
	}
	return 0
}

func (n *network) deliver(e envelope) { n.step(e.to, &raft.Deliver{From: e.from, Msg: e.msg}) }

// drain delivers the in-flight messages that pass the filter, including any sent in response. It holds the rest back.
func (n *network) drain(arrives filter) {
	for n.handled < len(n.sent) && !n.isFlooded() {
		e := n.sent[n.handled]
		n.handled++
		if arrives(e) {
			n.deliver(e)
		}
	}
}

// repeat delivers a late copy of each selected message, whether or not it has arrived before.
func (n *network) repeat(messages []envelope, arrives filter) {
	for _, e := range messages {
		if arrives(e) && !n.isFlooded() {
			n.deliver(e)
		}
	}
}

// fire fires a timer if it is running.
func (n *network) fire(id raft.ID, key raft.TimerKey) {
	if n.server(id).timerRunning(key) {
		n.step(id, &raft.TimerFired{Key: key})
	}
}

// tick fires the given servers' timers to flush any deferred work. It skips the election and quorum timers, which could
// depose a leader.
func (n *network) tick(ids ...raft.ID) {
	for _, id := range ids {
		for _, key := range slices.Clone(n.server(id).timers) {
			if key != raft.TimerElection && key != raft.TimerQuorum {
				n.fire(id, key)
			}
		}
	}
}

// exchange drains the network, ticks all servers, and drains it again.
func (n *network) exchange(arrives filter) {
	n.drain(arrives)
	n.tick(n.ids()...)
	n.drain(arrives)
}

// elect runs an election within group, which must include candidate, and reports whether candidate wins. The new
// leader's first messages are held back.
func (n *network) elect(candidate raft.ID, group ...raft.ID) bool {
	return n.electUntil(candidate, group, func() bool { return n.leads(candidate) })
}

// campaign is like elect, but stops after any pre-vote, and reports whether candidate is a candidate in a new term.
func (n *network) campaign(candidate raft.ID, group ...raft.ID) bool {
	st := &n.server(candidate).status
	before := st.Term
	return n.electUntil(candidate, group, func() bool { return st.Role == raft.Candidate && st.Term > before })
}

func (n *network) electUntil(candidate raft.ID, group []raft.ID, done func() bool) bool {
	const attempts = 3
	inGroup := among(group...)
	for range attempts {
		n.fire(candidate, raft.TimerElection)
		n.drain(func(e envelope) bool { return inGroup(e) && !done() })
		if done() {
			return true
		}

		// Some designs ignore candidates until their own timers have fired.
		n.tick(group...)
		for _, id := range group {
			n.fire(id, raft.TimerElection)
		}
		n.handled = len(n.sent)
	}
	return false
}

func (n *network) nextHandle() raft.Handle {
	n.handle++
	return n.handle
}

func (n *network) propose(id raft.ID) { n.step(id, proposal(n.nextHandle())) }

// write proposes a command and returns its index once the leader has applied it. It returns 0 if the proposal doesn't
// leave a command at the end of the log, or if the messages that pass the filter don't get it applied.
func (n *network) write(leader raft.ID, arrives filter) raft.Index {
	n.propose(leader)
	snapshotIndex, entries := n.server(leader).memory()
	if len(entries) == 0 || entries[len(entries)-1].Kind != raft.EntryCommand {
		return 0
	}

	index := snapshotIndex + raft.Index(len(entries))
	n.drain(arrives)
	for i := 0; i < maxRounds && n.leads(leader); i++ {
		if n.applied(leader) >= index {
			return index
		}
		n.exchange(arrives)
	}
	return 0
}

// describe adds a phrase to the run's description.
func (n *network) describe(phrase string) {
	if phrase != "" {
		n.setup = append(n.setup, phrase)
	}
}

// blame ends the combination with a breach by e's receiver. e needn't be the latest event.
func (n *network) blame(e envelope, b *breach) {
	n.active = n.server(e.to)
	n.latest = &raft.Deliver{From: e.from, Msg: e.msg}
	n.fail(b.failure())
}

// fail adds the situation to f, and ends the combination.
func (n *network) fail(f *Failure) {
	if len(n.setup) > 0 {
		f.Had = "been in " + strings.Join(n.setup, "; ")
	}
	f.Got = describe.EventAfter(n.active.handles, n.latest)
	f.server = n.active.id
	f.story = n.setup
	n.active.attempt.fail(f)
}
