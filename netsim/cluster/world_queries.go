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
func (w *World) View(v *View) { w.fillView(v, w.viewFiller()) }

// ViewLogEnds is like [World.View], but a server's Raft.Log may lack its older entries, as if they had been compacted.
// Use it for a second view of a long run, because the run's memory limit allows for only one copy of each log.
func (w *World) ViewLogEnds(v *View) {
	filler := w.viewFiller()
	filler.onlyLogEnds = true
	w.fillView(v, filler)
}

func (w *World) fillView(v *View, filler *viewFiller) {
	v.source.set(w)
	v.Digest = w.Digest()
	v.Stats = w.Stats()
	v.Hidden = w.scriptState.hidden

	w.flights = w.sim.InFlight(w.flights[:0])
	filler.fill(v, w.flights)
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

// Notes returns the narration starting at note number from, along with the next note's number. Notes are numbered from
// 0 over the whole run, but only the newest are kept. The slice is valid until the next event.
func (w *World) Notes(from int) ([]Note, int) {
	if w.obs.narrator == nil {
		return nil, 0
	}
	return w.obs.notebook.Since(from), w.obs.notebook.Next()
}

// Trace returns the record of an event, if it is still kept.
func (w *World) Trace(id netsim.EventID) (*netsim.Record, bool) { return w.obs.tracer.records.get(id) }

// Causes returns the chain of events that led to event id, oldest first and ending with the event itself. The chain
// goes back to an action that no "when" triggered, the start of the run, or the start of the trace (see Options.Trace).
// Only the newest limit events are returned.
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

// TakeCompleted returns the operations that completed since the last call. Without Options.Completions, it returns only
// the last 100 started by actions. The slice is valid until the next event.
func (w *World) TakeCompleted() []Completion { return w.obs.completions.take() }

// Transitions counts the role and term changes on all servers. A caller that takes a view whenever this number grows
// won't miss any of them.
func (w *World) Transitions() uint64 { return w.obs.transitions }

// LongestPause returns the longest timer that any client has set in this run, or 0 if none exceeded the
// [kv.DefaultClientTiming] timeout by more than a quarter. It ignores clients that declare rules, such as kv/client.
// The progress bounds depend on the time between requests rather than on this value; see
// [check.Judge.LongestRetryPause].
func (w *World) LongestPause() time.Duration { return w.longestPause }

// CommitReason returns a clause explaining why the leader just committed the entry at its commit index, such as "it is
// from S1's current term, and a majority (S1 and S3) has acknowledged it". It returns "" if the server's state doesn't
// support that explanation.
func (w *World) CommitReason(leader raft.ID) string {
	if !w.servers.has(leader) || w.rules.bug != "" {
		return ""
	}
	return narration.CommitReason(w.obs.forNarrator(), w.servers[leader-1].forNarration())
}

// Refresh updates v, which must show the state just before the latest event, r. It is much cheaper than View, but is
// only guaranteed to update the clients and the servers' Up and Raft fields.
func (w *World) Refresh(v *View, r *netsim.Record) {
	if r.Kind == KindAction || len(v.Changes) > 0 || !w.viewFiller().refreshNode(v, r.Node) {
		w.View(v)
	}
}

// OnDisk returns the term of entry i on server id's disk, or 0 if there is none. compacted reports whether the disk's
// snapshot covers i.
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
	// Stored and StoredTerm identify the last entry on its disk. The term is 0 if a snapshot covers it.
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

// EarliestTimeout returns the time at which a server's election timer will have run for the minimum election timeout,
// by its own clock. Forcing a timeout any earlier breaks the assumption behind leases. If the timer isn't running, it
// returns the current time.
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

// InFlight appends the messages in flight to buf, sorted by number.
func (w *World) InFlight(buf []netsim.Flight) []netsim.Flight { return w.sim.InFlight(buf) }

// KeepCompletions enables Options.Completions from now on.
func (w *World) KeepCompletions() { w.obs.completions.keepAll() }

// Outstanding appends the operations still awaiting a result to buf. Only Seq is set in each Result.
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
	list := w.judge.Quick().Violations
	if f.Property == string(check.Linearizability) && !violates(list, f.Property) {
		list = w.judge.Clone().Final().Violations // some cases need a search of the history
	}
	return violates(list, f.Property) != f.Not, violationsText(list)
}

// meetsExpectation is like Holds. But at the very end of the run, a fact about a violation includes those that only the
// final verdict reports, such as a lost write or a lasting stall.
func (w *World) meetsExpectation(f script.Fact) (ok bool, actual string) {
	isAtEnd := w.cfg.For > 0 && w.Now() == netsim.Time(w.cfg.For)
	if !isAtEnd || f.Kind != script.FactViolation || violates(w.judge.Quick().Violations, f.Property) {
		return w.Holds(f)
	}
	list := w.finalViolations()
	return violates(list, f.Property) != f.Not, violationsText(list)
}

// finalViolations returns the violations that [Session.Final] would report now. It works on a copy of the checkers,
// because their findings enter the digest.
func (w *World) finalViolations() []check.Violation {
	judge := w.judge.Clone()
	for i := range w.servers {
		s := &w.servers[i]
		if st := s.serviceStatus(); st != nil {
			judge.Store(s.id, st)
		}
	}
	return judge.FinalWith(w.ending()).Violations
}

// ending describes the state in which the run would end now.
func (w *World) ending() check.Ending {
	ending := w.progress.monitor.Ending(w.progress.describe(&w.system), w.committedAt)
	if r := w.operator.oldestWaiting(); r != nil {
		ending.ChangeWaited = w.Now().Sub(r.at)
		ending.ChangeObstacle = changeBlocker(&w.system, w.servers.leader(), r)
	}
	return ending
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

// Triggers returns every "when" so far: first those that have fired, in firing order, then those still waiting.
func (w *World) Triggers() []Trigger {
	return slices.Concat(w.scriptState.triggered, w.scriptState.ready, w.scriptState.armed)
}

// Stops returns the notes and questions so far, regardless of Options. The slice is read-only.
func (w *World) Stops() []Stop { return slices.Clip(w.scriptState.stops) }

// LosesReply reports whether a reply is still to be lost: either a "lose reply" action is waiting for one, or a dropped
// reply is in flight and hasn't yet vanished.
func (w *World) LosesReply() bool {
	for f := range w.sim.Flights {
		r, isReply := f.Payload.(*kv.Reply)
		if isReply && f.Lost == netsim.LostDropped && w.clients.completedBy(r) != nil {
			return true
		}
	}
	return len(w.repliesToLose) > 0
}

// LostReply describes the last result that "lose reply" or "drop" withheld from a retrying client.
func (w *World) LostReply() LostReply {
	lost := w.obs.retries.lost
	if lost.Event != 0 {
		reply := kv.Reply{Client: lost.Client, Seq: lost.Seq, Status: kv.OK}
		lost.Waits = w.clients.completedBy(&reply) != nil
	}
	return lost
}

// Unfinished returns the membership changes that timed out or are still waiting for the leader to accept them.
func (w *World) Unfinished() []Skipped { return w.operator.unfinished(&w.system) }

// Ignored returns the requests that the machines have received so far, and never acted on. See [check.Verdict].
func (w *World) Ignored() []check.Ignored { return w.requests.ignored(&w.code) }

// ActedOn names the optional requests that a machine has acted on so far, as [check.Ignored.Request] does.
func (w *World) ActedOn() []string { return w.requests.actedOn() }

// OldTermCommits returns the steps so far in which a leader committed an earlier term's entry by counting replicas, in
// time order. It needs [Code.WatchCommits], and finds nothing in a recording or with a seeded bug. The slice is read-only.
func (w *World) OldTermCommits() []OldTermCommit {
	if w.obs.commits == nil {
		return nil
	}
	return slices.Clip(w.obs.commits.found)
}

// Obstacle describes a current fault or setting that could keep a correct cluster from serving its clients, or returns
// "". While there is one, the checkers require no progress or allow more time.
func (w *World) Obstacle() string { return w.progress.monitor.Obstacle(w.progress.describe(&w.system)) }

// Full returns an error wrapping [ErrFull] if the run has ended by reaching the Options.Memory limit, and nil
// otherwise. After that, no more events happen and actions are refused with this error.
func (w *World) Full() error {
	if !w.memory.exhausted {
		return nil
	}
	return fmt.Errorf("%w: %s. Start a new one; with `snapshot 100000` the log stays short", ErrFull, w.FullReason())
}

// FullReason returns the explanation in Full's error, without the ErrFull prefix or the advice.
func (w *World) FullReason() string {
	return fmt.Sprintf("with %d committed entries it has reached its memory limit of %d MB", w.committed, w.memory.limit>>20)
}

// Evidence returns the evidence so far for a recording's failure. The slice is read-only.
func (w *World) Evidence() []Note { return w.evidence }

// Compare replaces Options.Compare from now on.
func (w *World) Compare(in func(netsim.EventID) bool) { w.rerun.selects = in }

// RulesOff returns the rules that are switched off now, in table order. It omits a seeded bug's rule.
func (w *World) RulesOff() []raft.Rule {
	return slices.DeleteFunc(w.code.Rules(), func(r raft.Rule) bool { return !w.rules.isOpenlyOff(r.Name) })
}

// Departures returns the events, in order, in which the seeded bug changed a machine's
// behaviour. It needs Options.Twins. The slice is read-only.
func (w *World) Departures() []netsim.EventID { return w.rerun.departures }

// Differences returns the results of Options.Compare, in event order. The slice is read-only.
func (w *World) Differences() []Difference { return w.rerun.differences }
