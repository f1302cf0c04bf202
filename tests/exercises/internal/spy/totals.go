package spy

// The methods in this file judge all that a node has done since its start. So they also find an effect that is
// right in its own step, but repeats or contradicts an earlier one.

import (
	"fmt"
	"slices"
	"strings"

	"raftarium/raft"
)

// Started returns a probe with a new node that has got the given Start.
func Started(code raft.Implementation, start raft.Start) *Probe {
	p := &Probe{id: start.ID, machine: code.New(), term: start.State.Term}
	start.Timing = raft.DefaultTiming
	p.Step(&start)
	return p
}

// Total returns the effects of all steps since the start.
func (p *Probe) Total() *Effects { return &p.total }

// LastTimer returns the latest request to start a timer, or the zero value.
func (p *Probe) LastTimer(key raft.TimerKey) raft.Timer {
	for _, t := range slices.Backward(p.total.Timers) {
		if t.Key == key && !t.Cancel {
			return t
		}
	}
	return raft.Timer{}
}

// ExpectAnswers fails in the situation of m, unless a request has got exactly these answers, in this order. It
// returns the last answer.
func (p *Probe) ExpectAnswers(m Mismatch, h raft.Handle, want ...raft.Outcome) (last raft.Answer) {
	var got []raft.Outcome
	for _, a := range p.total.Answers {
		if a.Handle == h {
			got = append(got, a.Outcome)
			last = a
		}
	}
	m.Require(slices.Equal(got, want), describeOutcomes(want), describeOutcomes(got))
	return last
}

func describeOutcomes(outcomes []raft.Outcome) string {
	var names []string
	for _, outcome := range outcomes {
		names = append(names, goName(outcome))
	}
	switch len(names) {
	case 0:
		return "no Answer"
	case 1:
		return "one Answer, with the Outcome " + names[0]
	}
	return fmt.Sprintf("%d Answers to the request: %s", len(names), strings.Join(names, ", then "))
}

// ExpectApplied fails in the situation of m, unless the node has applied each entry up to its commit index once.
func (p *Probe) ExpectApplied(m Mismatch) {
	m.Mistake = "a server did not apply each committed entry once"
	m.Rule = "Whenever the commit index is ahead of the applied index, a server passes the entries in between to its service, each once and in order. Inspect reports the applied index in st.Applied."
	for range 3 { // a node may apply its entries when a timer fires
		if p.applied < p.Status().Commit {
			p.FireOtherTimers()
		}
	}

	var applied raft.Index
	for _, a := range p.total.Applies {
		m.Require(a.Snapshot != nil || len(a.Entries) > 0, "an Apply only for newly committed entries", "an Apply without entries")
		if a.Snapshot != nil {
			applied = a.Snapshot.Index
		}
		for _, e := range a.Entries {
			applied++
			m.Compare("the next applied entry", Is("Index", e.Index, applied))
		}
	}
	st := p.Status()
	m.Compare("", Is("applied entries up to index", applied, st.Commit), IsOrUnset("st.Applied", st.Applied, applied))
}

// FinishWrites ends [Probe.SlowDisk], and reports all writes in progress with a single Saved.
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
	p.durable = max(p.durable, last) // quiet writes end too
}

// FireOtherTimers fires each running timer except the election timer.
func (p *Probe) FireOtherTimers() {
	for _, key := range slices.Clone(p.timers) {
		if key != raft.TimerElection {
			p.Step(&raft.TimerFired{Key: key})
		}
	}
}

// ExpectSavedLog fails in the situation of m, unless the Saves have given the disk the log in the node's memory.
func (p *Probe) ExpectSavedLog(m Mismatch) {
	m.Mistake = "the log on the disk of a server differs from that in its memory"
	m.Rule = "A server saves each change of its log, as a follower and as a leader. The From of a Save is the first index that has changed, and its Entries are the log from that index on."

	disk := slices.Clone(p.start.Log)
	for _, s := range p.total.Saves {
		if len(s.Entries) > 0 {
			m.Compare("a Save", Is("From", s.From, s.Entries[0].Index))
		}
		if s.From != 0 {
			disk = slices.DeleteFunc(disk, func(e raft.Entry) bool { return e.Index >= s.From })
			disk = append(disk, s.Entries...)
		}
	}

	st := p.Status()
	disk = slices.DeleteFunc(disk, func(e raft.Entry) bool { return e.Index < st.FirstIndex() })
	m.Require(slices.EqualFunc(disk, st.Log, equalEntries), describeEntries(st.Log)+" on its disk", describeEntries(disk))
}

func equalEntries(a, b raft.Entry) bool {
	return a.Index == b.Index && a.Term == b.Term && a.Kind == b.Kind && slices.Equal(a.Data, b.Data)
}

// ExpectSavedState fails in the situation of m, unless the disk has the term and the vote of the node.
func (p *Probe) ExpectSavedState(m Mismatch) {
	m.Mistake = "a server did not save its term and its vote"
	m.Rule = "A server saves whenever its term or its vote changes, because it must still know both after a crash."

	disk := p.start.State
	for _, s := range p.total.Saves {
		disk = s.State
	}
	st := p.Status()
	m.Compare("a disk", Is("Term", disk.Term, st.Term), Is("Vote", disk.Vote, st.Vote))
}

// StepAndExpectRest is like [Probe.Step], for an event after which Saved changes nothing. It fails in the
// situation of m if Saved causes a further Save.
func (p *Probe) StepAndExpectRest(m Mismatch, ev raft.Event) {
	saves := p.StepWithoutDisk(ev).Saves
	if len(saves) == 0 || saves[len(saves)-1].Quiet {
		return
	}
	further := p.StepWithoutDisk(&raft.Saved{Seq: saves[len(saves)-1].Seq}).Saves

	m.Mistake = "a server saved although nothing had changed"
	m.Got += ", and then Saved"
	m.Rule = "A server saves only in a step that has changed something. Each Save causes a Saved, so a server that saves at each Saved never stops."
	m.Require(len(further) == 0, "no Save after Saved", "another Save")
}
