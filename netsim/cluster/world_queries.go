package cluster

import (
	"fmt"
	"slices"
	"time"

	"raftarium/kv"
	"raftarium/netsim"
	"raftarium/netsim/cluster/check"
	"raftarium/netsim/cluster/internal/narration"
	"raftarium/netsim/cluster/script"
	"raftarium/raft"
)

// The methods in this file read a world, or select its output. None of them changes the course of the run.

// View fills v with the current state of the world. It reuses the memory of v.
func (w *World) View(v *View) {
	v.source.set(w)
	v.Digest = w.Digest()
	v.Stats = w.Stats()
	v.Hidden = w.scriptState.hidden

	w.flights = w.sim.InFlight(w.flights[:0])
	w.viewFiller().fill(v, w.flights)
}

func (w *World) viewFiller() *viewFiller {
	return &viewFiller{sys: &w.system, obs: &w.obs, joinsLogs: w.cloned}
}

// Stats returns the counters of the run.
func (w *World) Stats() Stats {
	s := w.obs.stats
	s.Events = uint64(w.event)
	s.Messages = uint64(w.sim.Messages())
	s.Committed = max(w.committed, w.cfg.Given.Committed)
	return s
}

// Notes returns the narration from the given note on, and the number of the next note. Notes are
// numbered from 0 over the whole run; only the newest ones are kept. The slice is valid until the
// next event.
func (w *World) Notes(from int) ([]Note, int) {
	if w.obs.narrator == nil {
		return nil, 0
	}
	return w.obs.notebook.Since(from), w.obs.notebook.Next()
}

// Trace returns the record of an event, if it is still kept.
func (w *World) Trace(id netsim.EventID) (*netsim.Record, bool) { return w.obs.tracer.records.get(id) }

// Causes returns the chain of events that led to an event, the first cause first
// and the event itself last, as far back as the trace reaches. A chain ends at an
// action, at the start of the run, or where the trace begins (see
// Options.Trace). At most limit events are returned: the newest ones.
func (w *World) Causes(id netsim.EventID, limit int) []netsim.Record {
	var chain []netsim.Record
	for id != 0 && len(chain) < limit {
		r, ok := w.Trace(id)
		if !ok {
			break
		}
		chain = append(chain, *r)
		id = r.Cause
	}
	slices.Reverse(chain)
	return chain
}

// KeepLast drops the trace and the narration of all but the given number of last events. Use it
// on clones that are kept for a return to their time: they hold less memory then. For the
// events before, clone an earlier one of them and run it up to this time.
func (w *World) KeepLast(events int) {
	events = max(events, 0)
	w.obs.tracer.records.keep(events)
	if w.obs.narrator != nil {
		w.obs.notebook.Keep(w.event + 1 - min(w.event, netsim.EventID(events)))
	}
}

// TakeCompleted returns the operations that completed since the last call. Without
// Options.Completions, these are only the last 100 that actions started. The slice is valid
// until the next event.
func (w *World) TakeCompleted() []Completion { return w.obs.completions.take() }

// Transitions counts the changes of role and term on all servers. A caller that samples views misses
// no such change if it takes one whenever this number grows.
func (w *World) Transitions() uint64 { return w.obs.transitions }

// LongestPause returns the longest timer that a client has set in this run, if it exceeds the timeout
// of [kv.DefaultClientTiming] by more than a quarter, and otherwise 0. It ignores a client that declares
// rules, like that of package kv/client. The bounds of progress depend on the time between requests, and
// not on this value: see [check.Judge.LongestRetryPause].
func (w *World) LongestPause() time.Duration { return w.longestPause }

// CommitReason returns a clause that explains the entry at a leader's commit index, right after
// the commit: "it is from S1's current term, and a majority (S1 and S3) has acknowledged it". It
// returns "" if the state of the server does not show that reason.
func (w *World) CommitReason(leader raft.ID) string {
	if !w.servers.has(leader) || w.rules.bug != "" {
		return ""
	}
	return narration.CommitReason(w.obs.forNarrator(), w.servers[leader-1].forNarration())
}

// Refresh updates a view of the state before the last event, r. It is much cheaper than View,
// because it may update only the clients and, of the servers, the fields Up and Raft.
func (w *World) Refresh(v *View, r *netsim.Record) {
	if r.Kind == KindAction || len(v.Changes) > 0 || !w.viewFiller().refreshNode(v, r.Node) {
		w.View(v)
	}
}

// OnDisk returns the term of the entry that a server's disk has at an index, or 0 for none.
// compacted reports that the snapshot on the disk covers the index.
func (w *World) OnDisk(id raft.ID, i raft.Index) (term raft.Term, compacted bool) {
	if id == raft.None || int(id) > len(w.servers) {
		return 0, false
	}
	d := &w.servers[id-1].disk
	if e := d.entry(i); e != nil {
		return e.Term, false
	}
	return 0, i <= d.base()
}

// Glance is the part of a server's state that is cheap enough to read after every event.
type Glance struct {
	Up, Paused bool
	Away       bool // it is not on the network
	Role       raft.Role
	Term       raft.Term
	Commit     raft.Index
	// Stored and StoredTerm name the last entry on its disk. The term is 0 if a snapshot covers it.
	Stored     raft.Index
	StoredTerm raft.Term
}

// Glance returns the state of a server without calling its machine.
func (w *World) Glance(id raft.ID) Glance {
	if id == raft.None || int(id) > len(w.servers) || w.servers[id-1].offNetwork {
		return Glance{Away: true}
	}
	s := &w.servers[id-1]
	g := Glance{Up: s.up, Paused: w.sim.Paused(s.node), Role: s.status.Role, Term: s.status.Term, Commit: s.status.Commit, Stored: s.disk.last()}
	g.StoredTerm, _ = w.OnDisk(id, g.Stored)
	return g
}

// EarliestTimeout returns the time at which a server's election timer has run for the minimum election
// timeout, by the server's clock. A forced timeout before it breaks the assumption of leases. Without
// a running timer, the result is the present time.
func (w *World) EarliestTimeout(id raft.ID) netsim.Time {
	if w.Glance(id).Away {
		return w.Now()
	}
	node := serverNode(id)
	left, total, running := w.sim.TimerLeft(node, int(raft.TimerElection))
	if !running {
		return w.Now()
	}
	started := w.Now() - netsim.Time(total-left)
	return started.Add(w.sim.Clock(node).True(w.cfg.Timing.ElectionMin))
}

// Cuts returns the directed links that are cut. The list is read-only and valid until the next event.
func (w *World) Cuts() []netsim.Cut { return w.sim.Cuts() }

// Isolated reports whether all links between a server and the other servers are cut.
func (w *World) Isolated(id raft.ID) bool {
	for _, other := range w.servers.ids() {
		a, b := serverNode(id), serverNode(other)
		if other != id && !(w.sim.IsCut(a, b) && w.sim.IsCut(b, a)) {
			return false
		}
	}
	return true
}

// InFlight appends the messages in flight to buf, by increasing number.
func (w *World) InFlight(buf []netsim.Flight) []netsim.Flight { return w.sim.InFlight(buf) }

// KeepCompletions sets Options.Completions for the next events.
func (w *World) KeepCompletions() { w.obs.completions.keepAll() }

// Outstanding appends the operations without a result to buf. Of their results, only Seq is set.
func (w *World) Outstanding(buf []Completion) []Completion {
	for i := range w.clients {
		for _, o := range w.clients[i].outstanding {
			c := Completion{Client: w.clients[i].id, Op: o.op, Invoked: o.since}
			c.Result.Seq = o.seq
			buf = append(buf, c)
		}
	}
	return buf
}

// Holds reports whether a fact holds now, and describes the actual state, such as "S2 is a
// follower in term 3". It has no effect on the run.
func (w *World) Holds(f script.Fact) (ok bool, actual string) {
	if f.Kind != script.FactViolation {
		return w.facts.holds(&w.system, &f), stateText(&w.system, &w.facts.store, &f)
	}
	list := w.judge.Violations()
	if f.Property == string(check.Linearizability) && !violates(list, f.Property) {
		list = w.judge.Clone().Final().Violations // some cases need a search of the history
	}
	return violates(list, f.Property) != f.Not, violationsText(list)
}

// Busy reports whether a client has an operation outstanding or waiting.
func (w *World) Busy(id kv.ClientID) bool { return w.clients.has(id) && w.clients[id-1].busy() }

// Expectations returns the result of each "expect" so far. The slice is read-only.
func (w *World) Expectations() []Expectation { return slices.Clip(w.scriptState.expectations) }

// Waiting returns each "when" that is armed and has not performed its action.
func (w *World) Waiting() (list []script.When) {
	for _, t := range slices.Concat(w.scriptState.ready, w.scriptState.armed) {
		list = append(list, t.When)
	}
	return list
}

// Triggers returns each "when" so far: the triggered ones in the order of their actions, then
// the waiting ones.
func (w *World) Triggers() []Trigger {
	return slices.Concat(w.scriptState.triggered, w.scriptState.ready, w.scriptState.armed)
}

// Stops returns the notes and questions so far, with any Options. The slice is read-only.
func (w *World) Stops() []Stop { return slices.Clip(w.scriptState.stops) }

// LosesReply reports whether an action has yet to lose its reply. That is so while it waits for a reply,
// and while the dropped reply is still on its way to the point of its loss.
func (w *World) LosesReply() bool {
	for f := range w.sim.Flights {
		r, isReply := f.Payload.(*kv.Reply)
		if isReply && f.Lost == netsim.LostDropped && w.clients.completedBy(r) != nil {
			return true
		}
	}
	return len(w.repliesToLose) > 0
}

// LostReply returns the last result that "lose reply" or "drop" kept from a client that retries.
func (w *World) LostReply() LostReply {
	lost := w.obs.retries.lost
	if lost.Event != 0 {
		reply := kv.Reply{Client: lost.Client, Seq: lost.Seq, Status: kv.OK}
		lost.Waits = w.clients.completedBy(&reply) != nil
	}
	return lost
}

// Unfinished returns the changes of membership that the leader did not carry out: those
// given up, and those that still wait.
func (w *World) Unfinished() []Skipped { return w.operator.unfinished(&w.system) }

// Obstacle names a present fault or setting that can keep a correct cluster from serving its
// clients, or returns "". The judge then requires no progress, or allows more time.
func (w *World) Obstacle() string { return w.progress.monitor.Obstacle(w.progress.describe(&w.system)) }

// Full returns an error if the run has ended because it takes as much memory as
// Options.Memory allows. Then no event happens any more, and an action is refused with this
// error. It is nil as long as the run can go on.
func (w *World) Full() error {
	if !w.memory.exhausted {
		return nil
	}
	return fmt.Errorf("%w: %s. Start a new one; with `snapshot 100000` the log stays short", ErrFull, w.FullReason())
}

// FullReason returns the clause that follows ErrFull in the error of Full, without its advice.
func (w *World) FullReason() string {
	return fmt.Sprintf("with %d committed entries it takes %d MB of memory, its limit", w.committed, w.memory.limit>>20)
}

// Evidence returns the evidence for the failure of a recording so far. The slice is read-only.
func (w *World) Evidence() []Note { return w.evidence }

// Compare replaces Options.Compare for the next events.
func (w *World) Compare(in func(netsim.EventID) bool) { w.rerun.selects = in }

// Departures returns the events, in order, in which the seeded bug changed a machine's
// behaviour. It needs Options.Twins. The slice is read-only.
func (w *World) Departures() []netsim.EventID { return w.rerun.departures }

// Differences returns the results of Options.Compare, in order of events. The slice is
// read-only.
func (w *World) Differences() []Difference { return w.rerun.differences }
