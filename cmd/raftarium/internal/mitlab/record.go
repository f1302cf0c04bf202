package mitlab

import (
	"fmt"
	"slices"
	"time"

	"raftarium/cmd/raftarium/internal/mitlab/job"
	"raftarium/cmd/raftarium/internal/mitlab/judge"
	"raftarium/netsim/cluster/recording/tape"
)

// This file turns a run's tape into a recording for the visualizer. A student may send it to a tutor, so it must be
// small and must not reveal local paths or account names. It has three parts:
//
//  1. A header with the test, the seed and the properties that were checked.
//  2. The events up to the failure, minus the probe's remarks for the checkers. Each fact in the evidence follows the
//     event that it describes.
//  3. The failure, if any.

// record returns the recording for o, which must have at least one event.
func record(o *outcome, withoutRaft bool, clean scrubber) []tape.Event {
	run := untilFailure(o)
	firstPrint := startOfOutput(run)

	events := header(o, withoutRaft)
	if firstPrint > 0 {
		text := fmt.Sprintf("Your output before %.1f s is left out, to keep the file small.", run[firstPrint].At.Seconds())
		events = append(events, note(tape.Remark, text))
	}
	events = append(events, recordRun(run, firstPrint, factsByEvent(o.Failure), clean)...)

	if f := o.Failure; f != nil {
		events = append(events, contradictions(o, run)...)
		events = append(events, tape.Event{
			Kind: tape.Found, At: f.At, Server: f.Server,
			Text: property(f.Finding, withoutRaft), Finding: clean.finding(f.Finding.Format()),
		})
	}
	return events
}

// note returns an event that describes the whole recording, and so has no time and no server.
func note(kind tape.Kind, text string) tape.Event {
	return tape.Event{Kind: kind, Server: tape.None, Text: text}
}

func header(o *outcome, withoutRaft bool) []tape.Event {
	events := []tape.Event{note(tape.Remark, o.test)}
	if withoutRaft {
		events = append(events, note(tape.Remark, "This lab has one server and no Raft, so the server has no log."))
	}
	if o.sharded {
		events = append(events, note(tape.Unordered, "This recording shows one group of a sharded service, but `lab` checked all the groups."))
	}

	events = append(events, note(tape.Seed, o.config.Value("seed")))
	for _, name := range o.Judged {
		events = append(events, note(tape.Judged, name))
	}
	for _, field := range o.Unread {
		events = append(events, note(tape.Unread, field))
	}
	return events
}

// untilFailure returns the events up to the failure, or all of them if the run passed. It omits the shutdown, in which
// a test disconnects and crashes all servers, because the visualizer would show that as faults.
func untilFailure(o *outcome) []tape.Event {
	endsBeforeShutdown := o.reported != nil && (!o.course || recordedPanicStates(o.events))
	if endsBeforeShutdown {
		return o.events[:o.EventsUntilFailure]
	}

	// The probe waits a microsecond between the shutdown and the end of the tape, so the shutdown falls within the last
	// two microseconds.
	shutdown := o.virtual - 2*time.Microsecond

	// Stop before the first crash or link change in that window.
	end := o.EventsUntilFailure
	for i := end - 1; i >= 0 && o.events[i].At >= shutdown; i-- {
		if kind := o.events[i].Kind; kind == tape.Crash || kind == tape.Links {
			end = i
		}
	}
	return o.events[:end]
}

// outputPerMinute limits the student's output in a recording, in bytes per simulated minute.
const outputPerMinute = 400 << 10

// startOfOutput returns the position from which the student's prints fit in the recording. We keep the latest prints,
// which are closest to the failure.
func startOfOutput(run []tape.Event) int {
	minutes := int(run[len(run)-1].At / time.Minute)
	bytesLeft := outputPerMinute * max(minutes, 1)
	for i, e := range slices.Backward(run) {
		if e.Kind == tape.Print {
			bytesLeft -= len(e.Text)
		}
		if bytesLeft <= 0 {
			return i
		}
	}
	return 0
}

// factsByEvent converts f's facts to Evidence events, keyed by the address of the tape event that they describe. f may
// be nil.
func factsByEvent(f *judge.Failure) map[*tape.Event][]tape.Event {
	if f == nil {
		return nil
	}
	facts := map[*tape.Event][]tape.Event{}
	for _, line := range f.Finding.Lines {
		if e := line.Event; e != nil {
			facts[e] = append(facts[e], tape.Event{Kind: tape.Evidence, At: e.At, Server: e.Server, Text: line.Untimed()})
		}
	}
	return facts
}

// recordRun returns the body of a recording, omitting prints before position firstPrint.
func recordRun(run []tape.Event, firstPrint int, facts map[*tape.Event][]tape.Event, clean scrubber) (events []tape.Event) {
	operations := newOperationScrubber(clean)
	for i, e := range run {
		switch {
		case e.Kind == tape.Print && i >= firstPrint:
			e.Text = clean.text(e.Text)
			events = append(events, e)
		case e.Op != nil:
			events = append(events, operations.event(e))
		case isClusterEvent(e.Kind):
			events = append(events, e)
		}
		for _, fact := range facts[&run[i]] {
			fact.Text = clean.withoutPaths(fact.Text)
			events = append(events, fact)
		}
	}
	dropKnownLatencies(events)

	if operations.hasChangedData {
		const text = "Some keys or values were shortened, or had a path or an account name removed. `lab` checked the originals."
		events = append(events, note(tape.Unordered, text))
	}
	return events
}

// isClusterEvent reports whether kind describes the servers or their network: a fault, message, state change or applyCh
// message. Package tape declares these kinds first.
func isClusterEvent(kind tape.Kind) bool { return kind < tape.Print }

// dropKnownLatencies clears the latency of each delivered message, because the arrival time implies it and random
// numbers don't compress. It copies the messages, leaving the tape unchanged.
func dropKnownLatencies(events []tape.Event) {
	var sent []*tape.Message // indexed by message number
	for i := range events {
		switch e := &events[i]; e.Kind {
		case tape.Send:
			e.Message = new(*e.Message)
			sent = append(sent, e.Message)
		case tape.Deliver:
			sent[e.N].Latency = 0
		}
	}
}

// contradictions returns an event for each operation that contradicts a service's wrong result, for the visualizer to
// highlight. It returns nil for other failures. The visualizer shows one key's history, so operations on other keys are
// omitted.
func contradictions(o *outcome, run []tape.Event) (events []tape.Event) {
	if o.rule() != judge.Linearizability && o.rule() != judge.ExactlyOnce {
		return nil
	}
	wrongResult := o.events[o.EventsUntilFailure-1].Op
	key := keyOf(run, wrongResult)
	for _, call := range o.Operations {
		if call.Op.Key == key {
			events = append(events, tape.Event{Kind: tape.Contradicts, Server: tape.None, Op: call.Op})
		}
	}
	return events
}

// keyOf returns the key of result's operation, or "". Only the Call event carries the key.
func keyOf(run []tape.Event, result *tape.Operation) string {
	if result == nil {
		return ""
	}
	for _, e := range run {
		if e.Kind == tape.Call && e.Op.Client == result.Client && e.Op.Seq == result.Seq {
			return e.Op.Key
		}
	}
	return ""
}

// clientProgress is the visualizer's name for a call that does not return. The property "progress" would
// claim that the majority has committed nothing.
const clientProgress = "client progress"

// property returns the visualizer's name for the property that a finding violates, or "" if the run was not judged.
func property(f *job.Finding, withoutRaft bool) string {
	aboutClient := f.Section == job.ClientSection || withoutRaft
	switch {
	case exitStatus(f.Rule) == statusNotJudged:
		return ""
	case f.Rule == job.Progress && aboutClient:
		return clientProgress
	}
	return f.Rule
}

// maxRecordedLine limits a line of output in a recording, in bytes.
const maxRecordedLine = 300

// truncatePrints trims the Print events in place for a recording.
func truncatePrints(events []tape.Event) {
	for i := range events {
		if e := &events[i]; e.Kind == tape.Print {
			e.Text = e.Text[:min(len(e.Text), maxRecordedLine)]
			e.N = 0 // recordings don't distinguish the student's prints from the tester's
		}
	}
}
