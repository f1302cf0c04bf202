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
	Servers, Processes int // counts only those that were recorded
	Operations         int // Gets and writes
	Length             time.Duration
	// Gaps describes each known gap in the records.
	Gaps []string
	// Verdict covers the run up to Checked, which is the time of the first gap or violation, or else Length. After a
	// gap, a checker would mistake missing events for violations. Progress isn't checked, because faults aren't
	// recorded.
	Verdict check.Verdict
	Checked time.Duration
	// Recording is a file for the visualizer. Notes says where it was shortened.
	Recording []byte
	Notes     []string
}

// report collects the merged run, feeding it to the checkers (judge) and the recording (tape). Either may stop before
// the other.
type report struct {
	run         Run // the result so far; Length is the current input's time
	judge       *check.Judge
	tape        *tapeWriter
	checksEnded bool // run.Verdict and run.Checked are final
}

// maxGapEvents limits how many gaps appear in the recording's event log.
const maxGapEvents = 1000

// gap reports that part of the run is missing, and ends the checks.
func (r *report) gap(format string, args ...any) {
	r.endChecks()
	text := script.Visible(fmt.Sprintf(format, args...))
	r.run.Gaps = append(r.run.Gaps, "At "+words.InSeconds(r.run.Length)+", "+text+".")
	if len(r.run.Gaps) <= maxGapEvents {
		r.tape.emit(raft.None, tape.Event{Kind: tape.Gap, Text: "Gap: " + text})
	}
}

// cannotFollow ends the checks because of the entry at index. If they've already ended, such entries are expected and
// aren't reported.
func (r *report) cannotFollow(index raft.Index, reason string) {
	if !r.checksEnded {
		r.gap("the checkers cannot follow entry %d: %s", index, reason)
	}
}

// unrecorded reports that a server ran without being recorded. It ignores repeated calls until the server's next record
// starts.
func (r *report) unrecorded(id raft.ID, format string, args ...any) {
	if isNew := r.tape.markUnrecorded(id); isNew {
		r.gap(format, args...)
	}
}

// endChecks finalizes the verdict. Anything that the checkers find later is ignored.
func (r *report) endChecks() {
	if r.checksEnded {
		return
	}
	r.checksEnded = true
	r.run.Verdict = r.judge.Final()
	r.run.Checked = r.run.Length
	r.judge.Defer()
	if all := check.ByPriority(r.run.Verdict.Violations); len(all) > 0 {
		rule := string(all[0].Property)
		r.tape.emit(raft.None, tape.Event{Kind: tape.Found, Text: rule, Finding: &tape.Finding{Rule: rule, Text: all[0].Text}})
		r.tape.end("a checker has found a violation")
	}
}

// finish returns the result. Call it after the last input.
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

	const remarksShown = 5 // applies to gaps and notes separately
	add(tape.Remark, r.Gaps[:min(len(r.Gaps), remarksShown)]...)
	add(tape.Remark, r.Notes[:min(len(r.Notes), remarksShown)]...)
	add(tape.Remark,
		"Only servers have records. A request appears when it arrives, and a reply may not have reached its client.",
		"Sessions and Gets take turns as C1, C2 and so on, and their requests are renumbered.",
		"A process ends at its last recorded step. Pauses and partitions appear only as late or lost messages.")
	return events
}
