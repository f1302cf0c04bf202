package spy

import (
	"fmt"
	"slices"

	"raftarium/raft"
	"raftarium/tests/internal/driver"
)

// Probe is a node outside a run, to which a test gives single events. Its disk completes each write at
// once. A test must give it only events that the contract and Figure 2 allow.
type Probe struct {
	// Situation describes the earlier events, such as "after a restart". It begins the text of Fatalf.
	Situation string
	// PanicRule ends the report of a panic. It states the rule without which the next events make a node panic.
	PanicRule string
	// SlowDisk keeps [Probe.Step] from completing writes.
	SlowDisk bool

	id      raft.ID
	machine raft.Machine

	// These fields follow the steps of the probe. A copy does not know the earlier ones.
	timers  []raft.TimerKey // those that run
	term    raft.Term       // the highest in any message
	applied raft.Index
	durable raft.SaveSeq
	start   raft.Start // with the first contents of the disk
	total   Effects    // of all steps since the start
}

// Failure is the error of a probe. No scenario can repeat it, so its text describes the events.
type Failure struct {
	text     string
	mismatch *Mismatch // nil after Fatalf
}

// Error returns the description.
func (f *Failure) Error() string { return f.text }

// Copy returns a probe with a clone of a running node, which must have no write in progress.
func (t *Tap) Copy(id raft.ID) *Probe {
	return &Probe{id: id, machine: t.Journal.node(t.nodes[id].Clone())}
}

// Fresh returns a probe with a new node: s1 of three servers, with an empty disk.
func Fresh(code raft.Implementation) *Probe { return Restarted(code, raft.HardState{}, nil) }

// FreshOfFive is like [Fresh], with five servers.
func FreshOfFive(code raft.Implementation) *Probe { return FreshOf(code, 5) }

// FreshOf is like [Fresh], with any number of servers.
func FreshOf(code raft.Implementation, size raft.ID) *Probe {
	var servers []raft.ID
	for id := range size {
		servers = append(servers, id+1)
	}
	p := &Probe{id: 1, machine: code.New()}
	p.Step(&raft.Start{ID: 1, Servers: servers, Timing: raft.DefaultTiming})
	return p
}

// Joining returns a probe with a new node that is not among the three first servers: s4.
func Joining(code raft.Implementation) *Probe {
	p := &Probe{id: 4, machine: code.New()}
	p.Step(&raft.Start{ID: 4, Servers: []raft.ID{1, 2, 3}, Timing: raft.DefaultTiming})
	return p
}

// Restarted is like [Fresh], but the disk has a term, a vote and a snapshot.
func Restarted(code raft.Implementation, state raft.HardState, snapshot *raft.Snapshot) *Probe {
	p := &Probe{id: 1, machine: code.New(), term: state.Term}
	p.Step(&raft.Start{ID: 1, Servers: []raft.ID{1, 2, 3}, Timing: raft.DefaultTiming, State: state, Snapshot: snapshot})
	return p
}

// Fatalf ends the steps of a test with a [Failure]. For a wrong reaction to an event, [Fail] gives a better report.
func (p *Probe) Fatalf(format string, args ...any) {
	text := fmt.Sprintf(format, args...)
	if p.Situation != "" {
		text = p.Situation + ", " + text
	}
	driver.Must(&Failure{text: text})
}

// Status returns the state of the node. It is valid until the next step.
func (p *Probe) Status() *raft.Status { return status(p.machine) }

// Applied returns the highest index that the node has passed to its service.
func (p *Probe) Applied() raft.Index { return p.applied }

// Waits reports whether a message waits for a write that is not durable yet.
func (p *Probe) Waits(s raft.Send) bool { return s.After > p.durable }

// maxWrites limits the writes that one event may cause, one after another.
const maxWrites = 100

// Step gives the node an event, and then reports each of its writes as durable. It returns the effects
// of all these steps, because a node may delay an effect until it gets Saved.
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

// StepWithoutDisk gives the node an event, and completes none of its writes.
func (p *Probe) StepWithoutDisk(ev raft.Event) *Effects {
	defer func() {
		if cause := recover(); cause != nil {
			had := ""
			if p.Situation != "" {
				had = "its state " + p.Situation
			}
			failAtPanic(Mismatch{Had: had, Got: DescribeEvent(ev), Rule: p.PanicRule}, cause)
		}
	}()
	out := new(Effects)
	defer announce(p.id, true)()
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

// Deliver gives the node a message.
func (p *Probe) Deliver(from raft.ID, m raft.Message) *Effects {
	return p.Step(&raft.Deliver{From: from, Msg: m})
}

// Follow gives the node a request from the leader of a newer term, and checks that it adopts the term. A
// later failure can then say that the node is in that term.
func (p *Probe) Follow(leader raft.ID, m raft.Message) *Effects {
	before := p.term
	out := p.Deliver(leader, m)
	if term := p.Status().Term; term < m.MessageTerm() {
		Fail(Mismatch{
			Mistake:  "a server did not adopt a newer term",
			Had:      fmt.Sprintf("the term %d", before),
			Got:      fmt.Sprintf("%v of the newer term %d from %v", m.Kind(), m.MessageTerm(), leader),
			Expected: fmt.Sprintf("the term %d", m.MessageTerm()),
			Found:    fmt.Sprintf("the term %d", term),
			Rule:     "A request with a newer term makes every server a follower in that term.",
		})
	}
	return out
}

// Depose gives the node a heartbeat from the leader of the next term.
func (p *Probe) Depose(by raft.ID) *Effects {
	return p.Deliver(by, &raft.AppendEntries{Term: p.Status().Term + 1})
}

// Effects has the effects of an event of a probe.
type Effects struct{ raft.Effects }

// Add appends the effects of a later step.
func (e *Effects) Add(later *Effects) {
	e.Saves = append(e.Saves, later.Saves...)
	e.Timers = append(e.Timers, later.Timers...)
	e.Applies = append(e.Applies, later.Applies...)
	e.Answers = append(e.Answers, later.Answers...)
	e.Sends = append(e.Sends, later.Sends...)
}

// Granted reports whether the effects contain a vote for a candidate.
func (e *Effects) Granted(candidate raft.ID) bool {
	return slices.ContainsFunc(Sent[*raft.RequestVoteReply](e, candidate), func(m *raft.RequestVoteReply) bool { return m.Granted })
}

// Acknowledged reports whether the effects tell a leader that the node has the entries up to an index.
func (e *Effects) Acknowledged(leader raft.ID, index raft.Index) bool {
	return slices.ContainsFunc(Sent[*raft.AppendEntriesReply](e, leader), func(m *raft.AppendEntriesReply) bool {
		return m.Success && m.Index >= index
	})
}

// SetsTimer reports whether the effects start a timer.
func (e *Effects) SetsTimer(key raft.TimerKey) bool {
	return slices.ContainsFunc(e.Timers, func(t raft.Timer) bool { return t.Key == key && !t.Cancel })
}

// Answer returns the last answer to a request, or nil.
func (e *Effects) Answer(h raft.Handle) *raft.Answer {
	for i := range slices.Backward(e.Answers) {
		if e.Answers[i].Handle == h {
			return &e.Answers[i]
		}
	}
	return nil
}

// Outcome describes the last answer to a request: "busy", or "no answer".
func (e *Effects) Outcome(h raft.Handle) string {
	if a := e.Answer(h); a != nil {
		return fmt.Sprintf("the answer %q", a.Outcome)
	}
	return "no answer"
}

// Answered reports whether the last answer to a request has one of the outcomes.
func (e *Effects) Answered(h raft.Handle, outcomes ...raft.Outcome) bool {
	a := e.Answer(h)
	return a != nil && slices.Contains(outcomes, a.Outcome)
}

// Sent returns the messages of type M to a server.
func Sent[M raft.Message](e *Effects, to raft.ID) (list []M) {
	for _, s := range e.Sends {
		if m, ok := s.Msg.(M); ok && s.To == to {
			list = append(list, m)
		}
	}
	return list
}

// Handle is a handle for the requests of a probe. No service reaches it.
const Handle raft.Handle = 1 << 40

// Log returns entries with the given terms, from index 1 on.
func Log(terms ...raft.Term) []raft.Entry {
	log := make([]raft.Entry, len(terms))
	for i, term := range terms {
		log[i] = raft.Entry{Term: term, Index: raft.Index(i + 1), Kind: raft.EntryNoOp}
	}
	return log
}
