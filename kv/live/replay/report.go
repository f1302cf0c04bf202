package replay

import (
	"fmt"
	"slices"
	"time"

	"raftarium/internal/words"
	"raftarium/netsim/cluster/check"
	"raftarium/netsim/cluster/recording/tape"
	"raftarium/netsim/cluster/script"
	"raftarium/raft"
)

// Run is the result of [Merge].
type Run struct {
	Servers, Processes int // with a record
	Operations         int // Gets, Puts and Appends
	Length             time.Duration
	// Gaps has a sentence for each known gap in the records.
	Gaps []string
	// Verdict covers the time up to Checked: that of the first gap, or else Length. A checker would
	// take a missing event for a violation. Progress is not judged, because faults are not recorded.
	Verdict check.Verdict
	Checked time.Duration
	// Recording is a file for the stage. Notes states where it is shorter than the run.
	Recording []byte
	Notes     []string
}

// report receives the merged run. The judge checks it, and the tape records it. Either may end before the other.
type report struct {
	run         Run // the result so far; its Length is the time of the current input
	judge       *check.Judge
	tape        *writer
	checksEnded bool // run.Verdict and run.Checked are final
}

// gapsInFeed limits the gaps that the event log of a recording shows.
const gapsInFeed = 1000

// gap reports a missing part of the run. The checks end at the first one.
func (r *report) gap(format string, args ...any) {
	r.endChecks()
	text := script.Visible(fmt.Sprintf(format, args...))
	r.run.Gaps = append(r.run.Gaps, "At "+words.InSeconds(r.run.Length)+", "+text+".")
	if len(r.run.Gaps) <= gapsInFeed {
		r.tape.emit(raft.None, tape.Event{Kind: tape.Gap, Text: "Gap: " + text})
	}
}

// cannotFollow ends the checks at an entry. Once they have ended, such entries are normal, and get no report.
func (r *report) cannotFollow(index raft.Index, reason string) {
	if !r.checksEnded {
		r.gap("the checkers cannot follow entry %d: %s", index, reason)
	}
}

// unrecorded reports that a server has run without a record since the end of its last one, once for each such gap.
func (r *report) unrecorded(id raft.ID, format string, args ...any) {
	if isNew := r.tape.markUnrecorded(id); isNew {
		r.gap(format, args...)
	}
}

// endChecks takes the verdict. The judge's later findings do not count.
func (r *report) endChecks() {
	if r.checksEnded {
		return
	}
	r.checksEnded = true
	r.run.Verdict = r.judge.Final()
	r.run.Checked = r.run.Length
	r.judge.Defer()
	if all := r.run.Verdict.Violations; len(all) > 0 {
		rule := string(all[0].Property)
		r.tape.emit(raft.None, tape.Event{Kind: tape.Found, Text: rule, Finding: &tape.Finding{Rule: rule, Text: all[0].Text}})
		r.tape.end("a checker has found a violation")
	}
}

// finish returns the result, after the last input.
func (r *report) finish() *Run {
	r.endChecks()
	run := r.run
	if r.tape.ended() {
		run.Notes = slices.Insert(run.Notes, 0, r.tape.endNote)
	}
	run.Recording = r.tape.encode(run.preamble())
	return &run
}

// preamble returns the events that describe the run: its title, the checked properties, and remarks.
func (r *Run) preamble() (events []tape.Event) {
	add := func(kind tape.Kind, texts ...string) {
		for _, text := range texts {
			events = append(events, tape.Event{Kind: kind, Server: tape.None, Text: text})
		}
	}

	add(tape.Remark, "Real run")
	if len(r.Gaps) > 0 {
		add(tape.Remark, fmt.Sprintf("Gaps in the records: %d. The checkers stop at %s.", len(r.Gaps), words.InSeconds(r.Checked)))
		add(tape.Unordered, "The records have gaps, so operations may be missing.")
	}
	for _, p := range r.Verdict.Judged {
		undecided := p == check.Linearizability && r.Verdict.Linearizable == check.Unknown
		if len(r.Gaps) == 0 && !undecided {
			add(tape.Judged, string(p))
		}
	}

	const remarksShown = 5 // of gaps, and of notes
	add(tape.Remark, r.Gaps[:min(len(r.Gaps), remarksShown)]...)
	add(tape.Remark, r.Notes[:min(len(r.Notes), remarksShown)]...)
	add(tape.Remark,
		"Only servers have records. A request appears when it arrives, and a reply may not have reached its client.",
		"Sessions and Gets take turns as C1, C2 and so on, and their requests are renumbered.",
		"A process ends at its last recorded step. Pauses and partitions appear only as late or lost messages.")
	return events
}
