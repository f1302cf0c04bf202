package spy

import (
	"fmt"
	"slices"
	"strings"

	"raftarium/internal/conformance/describe"
	"raftarium/raft"
	"raftarium/tests/internal/driver"
)

// Probe feeds individual events to a Raft node outside any run. By default, disk writes complete immediately. Tests
// must only use events that the contract and Figure 2 allow.
//
// The methods in simulate.go act as the other servers, and those in expect.go check the node.
type Probe struct {
	// Situation describes the earlier events, such as "after a restart". Fatalf uses it as a prefix.
	Situation string
	// PanicRule is shown if the node panics. It states the rule whose absence would cause a panic in the upcoming
	// events.
	PanicRule string
	// SlowDisk keeps [Probe.Step] from completing writes.
	SlowDisk bool

	id      raft.ID
	machine raft.Machine

	// State derived from the probe's steps. A probe from [Tap.Copy] knows nothing of earlier steps.
	timers  []raft.TimerKey // running timers
	term    raft.Term       // highest term in any message
	applied raft.Index
	durable raft.SaveSeq
	start   raft.Start // holds the disk's initial contents
	total   Effects    // accumulated since Start
}

// Copy returns a probe with a clone of a running node, which must have no write in progress.
func (t *Tap) Copy(id raft.ID) *Probe {
	return &Probe{id: id, machine: t.Journal.wrapNode(t.nodes[id].Clone())}
}

// Fresh returns a probe with a new node: S1 in a cluster of three, with an empty disk.
func Fresh(code raft.Implementation) *Probe { return Restarted(code, raft.HardState{}, nil) }

// FreshOfFive is like [Fresh], with five servers.
func FreshOfFive(code raft.Implementation) *Probe { return FreshOf(code, 5) }

// FreshOf is like [Fresh] with the given cluster size.
func FreshOf(code raft.Implementation, size raft.ID) *Probe {
	var servers []raft.ID
	for id := range size {
		servers = append(servers, id+1)
	}
	return Started(code, raft.Start{ID: 1, Servers: servers})
}

// Alone returns a probe for a single-server cluster. It suits early steps, when a node can't yet work with others.
func Alone(code raft.Implementation) *Probe { return FreshOf(code, 1) }

// Joining returns a probe for S4, a new node outside the initial cluster of three.
func Joining(code raft.Implementation) *Probe {
	return Started(code, raft.Start{ID: 4, Servers: []raft.ID{1, 2, 3}})
}

// Restarted is like [Fresh], but the disk holds the given state and snapshot.
func Restarted(code raft.Implementation, state raft.HardState, snapshot *raft.Snapshot) *Probe {
	return Started(code, raft.Start{ID: 1, Servers: []raft.ID{1, 2, 3}, State: state, Snapshot: snapshot})
}

// Started returns a probe for a new node that has received start, with default timing.
func Started(code raft.Implementation, start raft.Start) *Probe {
	p := &Probe{id: start.ID, machine: code.New(), term: start.State.Term}
	start.Timing = raft.DefaultTiming
	p.Step(&start)
	return p
}

// Fatalf aborts the test with a [Failure]. For an incorrect response to an event, [Fail] gives a better report.
func (p *Probe) Fatalf(format string, args ...any) {
	text := fmt.Sprintf(format, args...)
	if p.Situation != "" {
		text = p.Situation + ", " + text
	}
	driver.Must(&Failure{text: text})
}

// Status returns the node's state, which is valid until the next step.
func (p *Probe) Status() *raft.Status { return status(p.machine) }

// Applied returns the highest index that the node has passed to its service.
func (p *Probe) Applied() raft.Index { return p.applied }

// Waits reports whether s is still waiting for a write to become durable.
func (p *Probe) Waits(s raft.Send) bool { return s.After > p.durable }

// Total returns the effects of all steps since the start.
func (p *Probe) Total() *Effects { return &p.total }

// Runs reports whether the given timer is running.
func (p *Probe) Runs(key raft.TimerKey) bool { return slices.Contains(p.timers, key) }

// LastTimer returns the latest request to start the given timer, or the zero value.
func (p *Probe) LastTimer(key raft.TimerKey) raft.Timer {
	for _, t := range slices.Backward(p.total.Timers) {
		if t.Key == key && !t.Cancel {
			return t
		}
	}
	return raft.Timer{}
}

// HasLog reports whether the in-memory log has exactly these terms.
func (p *Probe) HasLog(terms ...raft.Term) bool {
	return slices.EqualFunc(p.Status().Log, terms, func(e raft.Entry, term raft.Term) bool { return e.Term == term })
}

// LogInWords describes the in-memory log, as in "a log with the terms 1 1 2".
func (p *Probe) LogInWords() string {
	var terms []string
	for _, e := range p.Status().Log {
		terms = append(terms, fmt.Sprint(e.Term))
	}
	if len(terms) == 0 {
		return "an empty log"
	}
	return "a log with the terms " + strings.Join(terms, " ")
}

// LastIndex returns the node's last log index, even if Status.First is unset.
func (p *Probe) LastIndex() raft.Index { return p.logInMemory().last() }

// logInMemory returns the log that Inspect reports. If that has neither entries nor a first index, it falls back on the
// saves, so that an incomplete Inspect isn't mistaken for lost entries.
func (p *Probe) logInMemory() storedLog {
	st := p.Status()
	switch {
	case len(st.Log) > 0:
		return storedLog{snapshotIndex: max(st.Log[0].Index, 1) - 1, entries: st.Log}
	case st.First > 1:
		return storedLog{snapshotIndex: st.First - 1}
	}
	return logOnDisk(p.diskAfter(raft.SaveSeq(len(p.total.Saves))))
}

// Disk completes all writes, and returns the event with which the node would then restart.
func (p *Probe) Disk() raft.Start {
	p.FinishWrites()
	return p.diskAfter(raft.SaveSeq(len(p.total.Saves)))
}

// diskAfter returns the event with which the node would restart if its disk had completed the saves up to seq.
func (p *Probe) diskAfter(seq raft.SaveSeq) raft.Start {
	disk := p.start
	disk.Log = slices.Clone(disk.Log)
	for _, s := range p.total.Saves {
		if s.Seq > seq {
			break
		}
		disk.State = s.State
		disk.Extra = s.Extra
		if s.From != 0 {
			disk.Log = slices.DeleteFunc(disk.Log, func(e raft.Entry) bool { return e.Index >= s.From })
			disk.Log = append(disk.Log, s.Entries...)
		}
		if s.Snapshot != nil {
			disk.Snapshot = s.Snapshot
			disk.Log = slices.DeleteFunc(disk.Log, func(e raft.Entry) bool { return e.Index <= s.Snapshot.Index })
		}
	}
	return disk
}

// maxWrites caps the chain of writes that one event may trigger, and the messages that [Probe.Elect] handles.
const maxWrites = 100

// Step gives the node an event and then, unless [Probe.SlowDisk] is set, reports its writes as durable. It returns the
// effects of all these steps, because a node may delay an effect until it gets Saved.
func (p *Probe) Step(ev raft.Event) *Effects {
	all := new(Effects)
	for range maxWrites {
		out := p.StepWithoutDisk(ev)
		all.Add(out)
		if p.SlowDisk || !slices.ContainsFunc(out.Saves, func(s raft.Save) bool { return !s.Quiet }) {
			break
		}
		ev = &raft.Saved{Seq: out.Saves[len(out.Saves)-1].Seq}
	}
	return all
}

// StepWithoutDisk gives the node an event and leaves its writes pending.
func (p *Probe) StepWithoutDisk(ev raft.Event) *Effects {
	defer func() {
		if cause := recover(); cause != nil {
			had := ""
			if p.Situation != "" {
				had = "been running " + p.Situation
			}
			failOnPanic(Mismatch{Had: had, Got: describe.Event(ev), Rule: p.PanicRule}, cause)
		}
	}()
	out := new(Effects)
	defer labelStep(p.id, true)()
	p.machine.Step(ev, &out.Effects)
	p.recordEvent(ev)
	p.recordEffects(out)
	return out
}

func (p *Probe) recordEvent(ev raft.Event) {
	switch ev := ev.(type) {
	case *raft.Start:
		p.start = *ev
		p.total = Effects{}
	case *raft.TimerFired:
		p.stopTimer(ev.Key)
	case *raft.Saved:
		p.durable = ev.Seq
	case *raft.Deliver:
		p.term = max(p.term, ev.Msg.MessageTerm())
	}
}

func (p *Probe) recordEffects(out *Effects) {
	p.total.Add(out)
	for _, t := range out.Timers {
		p.stopTimer(t.Key)
		if !t.Cancel {
			p.timers = append(p.timers, t.Key)
		}
	}
	for _, s := range out.Sends {
		p.term = max(p.term, s.Msg.MessageTerm())
	}
	for _, a := range out.Applies {
		if a.Snapshot != nil {
			p.applied = a.Snapshot.Index
		}
		if n := len(a.Entries); n > 0 {
			p.applied = a.Entries[n-1].Index
		}
	}
}

func (p *Probe) stopTimer(key raft.TimerKey) {
	p.timers = slices.DeleteFunc(p.timers, func(running raft.TimerKey) bool { return running == key })
}

// FinishWrites clears [Probe.SlowDisk] and completes all pending writes with a single Saved.
func (p *Probe) FinishWrites() {
	p.SlowDisk = false
	saves := p.total.Saves
	if len(saves) == 0 {
		return
	}

	last := saves[len(saves)-1].Seq
	needsReport := func(s raft.Save) bool { return s.Seq > p.durable && !s.Quiet }
	if slices.ContainsFunc(saves, needsReport) {
		p.Step(&raft.Saved{Seq: last})
	}
	p.durable = max(p.durable, last) // quiet writes complete too
}

// FireOtherTimers fires each running timer except the election timer.
func (p *Probe) FireOtherTimers() {
	for _, key := range slices.Clone(p.timers) {
		if key != raft.TimerElection {
			p.Step(&raft.TimerFired{Key: key})
		}
	}
}

// Deliver gives the node a message.
func (p *Probe) Deliver(from raft.ID, m raft.Message) *Effects {
	return p.Step(&raft.Deliver{From: from, Msg: m})
}

// DeliverAndWait is like [Probe.Deliver], but allows for a node that batches its replies: until it sends something,
// each running timer except the election timer is fired once.
func (p *Probe) DeliverAndWait(from raft.ID, m raft.Message) *Effects {
	out := p.Deliver(from, m)
	for _, key := range slices.Clone(p.timers) {
		if len(out.Sends) == 0 && key != raft.TimerElection {
			out.Add(p.Step(&raft.TimerFired{Key: key}))
		}
	}
	return out
}

// Follow gives the node a request from the leader of a newer term, and checks that it adopts the term. A
// later failure can then say that the node is in that term.
func (p *Probe) Follow(leader raft.ID, m raft.Message) *Effects {
	before := p.term
	out := p.Deliver(leader, m)
	if term := p.Status().Term; term < m.MessageTerm() {
		Fail(Mismatch{
			Mistake:  "a server did not adopt a newer term",
			Had:      fmt.Sprintf("term %d", before),
			Got:      fmt.Sprintf("%v with the newer Term %d from %v", m.Kind(), m.MessageTerm(), leader),
			Expected: fmt.Sprintf("term %d", m.MessageTerm()),
			Found:    fmt.Sprintf("term %d", term),
			Rule:     "A server that sees a newer term in a request must adopt that term and become a follower.",
		})
	}
	return out
}

// Depose gives the node a heartbeat from the leader of the next term.
func (p *Probe) Depose(by raft.ID) *Effects {
	return p.Deliver(by, &raft.AppendEntries{Term: p.Status().Term + 1})
}

// The remaining methods implement [twin].

// clone returns a probe with a clone of the node and no accumulated effects.
func (p *Probe) clone() *Probe {
	clone := *p
	clone.machine = p.machine.Clone()
	clone.timers = slices.Clone(p.timers)
	clone.total = Effects{}
	return &clone
}

func (p *Probe) state() stateEncoder           { return p.machine }
func (p *Probe) describe(ev raft.Event) string { return describe.Event(ev) }

// visible covers only the fields that every node reports. The others may be statistics, which AppendState can omit.
func (p *Probe) visible() []string {
	st := p.Status()
	state := raft.Status{Role: st.Role, Term: st.Term, Vote: st.Vote, Leader: st.Leader, Snapshot: st.Snapshot, Log: st.Log, Commit: st.Commit}
	return describe.Changes(nil, new(raft.Effects), new(raft.Status), &state)
}

func (p *Probe) react(ev raft.Event) []string {
	if compact, ok := ev.(*raft.Compact); ok && compact.Index > p.applied {
		return nil // not applied yet, so no service could ask for this
	}
	return describe.Effects(&p.Step(ev).Effects)
}

// Handle is the base handle for a probe's requests. It's too large to collide with a service's.
const Handle raft.Handle = 1 << 40

// Log returns no-op entries with the given terms, starting at index 1.
func Log(terms ...raft.Term) []raft.Entry {
	log := make([]raft.Entry, len(terms))
	for i, term := range terms {
		log[i] = raft.Entry{Term: term, Index: raft.Index(i + 1), Kind: raft.EntryNoOp}
	}
	return log
}

// Failure is the error from a failed probe. No scenario can reproduce it, so its message describes the events.
type Failure struct {
	text     string
	mismatch *Mismatch // nil after Fatalf
}

// Error returns the description.
func (f *Failure) Error() string { return f.text }
