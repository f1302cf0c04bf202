package spy

import (
	"fmt"
	"reflect"
	"slices"
	"strings"

	"raftarium/internal/conformance/describe"
	"raftarium/raft"
)

// This file holds a probe's assertions. Several look at everything the node has done since it started, to catch an
// effect that is fine in isolation but repeats or contradicts an earlier one.

// ExpectAnswers checks that request h received exactly the wanted outcomes, in order, and returns the last answer.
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
		names = append(names, describe.GoName(outcome))
	}
	switch len(names) {
	case 0:
		return "no Answer"
	case 1:
		return "one Answer, with the Outcome " + names[0]
	}
	return fmt.Sprintf("%d Answers to the request: %s", len(names), strings.Join(names, ", then "))
}

// ExpectApplied checks that the node has applied each committed entry once, in order.
func (p *Probe) ExpectApplied(m Mismatch) {
	m.Mistake = "a server did not apply each committed entry exactly once, in order"
	m.Rule = "Whenever the commit index is ahead of the applied index, a server must pass the entries in between to its service, once each and in order. Inspect must report the applied index in st.Applied."
	for range 3 { // some nodes apply entries on a timer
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

// ExpectSavedLog checks that the saved log matches the log in memory.
func (p *Probe) ExpectSavedLog(m Mismatch) {
	m.Mistake = "a server's log on disk differs from its log in memory"
	m.Rule = "Followers and leaders must save every change to their logs. In a Save, From is the first index that changed, and Entries is the log from that index on."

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
	m.Require(slices.EqualFunc(disk, st.Log, equalEntries), describe.Entries(st.Log)+" on its disk", describe.Entries(disk))
}

func equalEntries(a, b raft.Entry) bool {
	return a.Index == b.Index && a.Term == b.Term && a.Kind == b.Kind && slices.Equal(a.Data, b.Data)
}

// ExpectSavedState checks that the node has saved its current term and vote.
func (p *Probe) ExpectSavedState(m Mismatch) {
	m.Mistake = "a server did not save its term and its vote"
	m.Rule = "A server must save whenever its term or its vote changes, because it must still know both after a crash."

	disk := p.start.State
	for _, s := range p.total.Saves {
		disk = s.State
	}
	st := p.Status()
	m.Compare("a disk", Is("Term", disk.Term, st.Term), Is("Vote", disk.Vote, st.Vote))
}

// ExpectOnlyDurableCommits checks that a leader hasn't announced a commit, to its service or a follower, before the
// entry is on its own disk. The caller must ensure that the majority depends on that copy.
func (p *Probe) ExpectOnlyDurableCommits(m Mismatch) {
	var announced raft.Index
	for _, a := range p.total.Applies {
		if n := len(a.Entries); n > 0 && a.After <= p.durable {
			announced = max(announced, a.Entries[n-1].Index)
		}
	}
	for _, s := range p.total.Sends {
		if request, ok := s.Msg.(*raft.AppendEntries); ok && !p.Waits(s) {
			announced = max(announced, request.Commit)
		}
	}
	durable := logOnDisk(p.diskAfter(p.durable)).commonPrefix(p.Status().Log)
	m.Require(announced <= durable, fmt.Sprintf("no commit beyond index %d, its last durable entry", durable), fmt.Sprintf("a commit of index %d", announced))
}

// StepAndExpectRest delivers ev, completes its writes, and checks that Saved doesn't trigger another Save. Use it only
// where Saved should change nothing.
func (p *Probe) StepAndExpectRest(m Mismatch, ev raft.Event) {
	saves := p.StepWithoutDisk(ev).Saves
	if len(saves) == 0 || saves[len(saves)-1].Quiet {
		return
	}
	further := p.StepWithoutDisk(&raft.Saved{Seq: saves[len(saves)-1].Seq}).Saves

	m.Mistake = "a server saved although nothing had changed"
	m.Got += ", and then Saved"
	m.Rule = "A server may save only when something has changed. Each Save leads to a Saved, so a server that saves after every Saved never stops."
	m.Require(len(further) == 0, "no Save after Saved", "another Save")
}

// ExpectTrueRequests checks each AppendEntries in sent, the latest step's effects, against the leader's state. A leader
// may send fewer entries than it has, and a lower commit index.
func (p *Probe) ExpectTrueRequests(m Mismatch, sent *Effects) {
	m.Mistake = "a leader sent an AppendEntries that does not match its own state"
	m.Rule = "An AppendEntries must carry the leader's term and commit index. PrevIndex is nextIndex minus 1, PrevTerm is the term of the entry at PrevIndex, and Entries holds the log from nextIndex on."
	st := p.Status()
	for _, s := range sent.Sends {
		request, ok := s.Msg.(*raft.AppendEntries)
		if !ok {
			continue
		}
		m.Require(request.PrevIndex <= st.Last(), fmt.Sprintf("a PrevIndex of at most %d", st.Last()), fmt.Sprintf("PrevIndex %d", request.PrevIndex))

		var want []raft.Entry
		for i := range raft.Index(len(request.Entries)) {
			if e := st.Entry(request.PrevIndex + 1 + i); e != nil {
				want = append(want, *e)
			}
		}
		m.Require(slices.EqualFunc(request.Entries, want, equalEntries),
			"Entries that start right after PrevIndex and match the leader's log",
			fmt.Sprintf("PrevIndex %d with %s", request.PrevIndex, describe.Entries(request.Entries)))

		prevTerm := st.Snapshot.Term
		if e := st.Entry(request.PrevIndex); e != nil {
			prevTerm = e.Term
		}
		m.Compare(fmt.Sprintf("an AppendEntries for PrevIndex %d", request.PrevIndex),
			Is("Term", request.Term, st.Term),
			Is("PrevTerm", request.PrevTerm, prevTerm),
			Is("Commit", request.Commit, min(request.Commit, st.Commit)))
	}
}

// ExpectLogEnd checks that the node uses its last log entry in elections, both as candidate and as voter (§5.4.1).
// index and term identify that entry, and must be at least 2. rule is a full sentence for the report.
func (p *Probe) ExpectLogEnd(index raft.Index, term raft.Term, rule string) {
	m := Mismatch{Had: fmt.Sprintf("a log that ends with index %d of term %d", index, term), Rule: rule}
	if p.Situation != "" {
		m.Had += ", " + p.Situation
	}

	m.Mistake = "a candidate's RequestVote did not match the end of its log"
	m.Got = "TimerFired for TimerElection"
	for _, request := range Sent[*raft.RequestVote](p.Silence(), 2) {
		m.Require(request.LastIndex == index && request.LastTerm == term,
			fmt.Sprintf("a RequestVote with LastIndex %d and LastTerm %d", index, term),
			fmt.Sprintf("LastIndex %d and LastTerm %d", request.LastIndex, request.LastTerm))
	}

	for _, c := range []struct {
		index    raft.Index
		term     raft.Term
		upToDate bool
	}{
		{index, term, true},
		{index + 1, term, true},
		{index - 1, term, false},
		{index - 1, term + 1, true},
		{index + 1, term - 1, false},
	} {
		m.Got = fmt.Sprintf("a RequestVote for a newer term, with LastIndex %d and LastTerm %d", c.index, c.term)
		granted := p.Grants(3, c.index, c.term)
		if c.upToDate {
			m.Mistake = "a server did not vote for a candidate whose log is up to date"
			m.Require(granted, "a granted vote", "no vote")
		} else {
			m.Mistake = "a server voted for a candidate whose log is less up to date"
			m.Require(!granted, "no vote", "a granted vote")
		}
	}
}

// Fork clones the node, gives event to the original and other to the clone, and fails if either step affects the other
// node. It returns the original's effects. had and got fill in the [Mismatch].
func (p *Probe) Fork(had, got string, event, other raft.Event) (out *Effects) {
	clone := p.clone()
	expectIndependent(had, got,
		branch{p.machine, func() { out = p.Step(event) }},
		branch{clone.machine, func() { clone.Step(other) }},
	)
	return out
}

// ExpectOwnMaps fails if the node shares a map with its clone, unless the map is the same as in a fresh node.
//
// It uses reflection because a course step may add a map that only a later step writes to, so no event could expose the
// sharing yet.
func (p *Probe) ExpectOwnMaps(had string, fresh *Probe) {
	// Cloning strips any wrapper from the probe's machine.
	original := p.machine.Clone()
	name := sharedMap(reflect.ValueOf(original), reflect.ValueOf(original.Clone()), reflect.ValueOf(fresh.machine.Clone()))
	m := Mismatch{
		Mistake: "a server and its clone share memory",
		Had:     had,
		Got:     "a call to Clone",
		Rule:    "Clone must give the copy its own maps. Use maps.Clone.",
	}
	m.Require(name == "", "two servers that share no map", "that both use the same map in the field "+name)
}
