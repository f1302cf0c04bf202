package script

import (
	"bytes"
	"fmt"
	"strconv"

	"raftarium/netsim"
)

// This file validates and writes steps and futures for [Scenario.WriteTo].

func writeSteps(b *bytes.Buffer, steps []Step) {
	for _, step := range steps {
		b.WriteString(step.String())
		b.WriteByte('\n')
	}
}

func writableSteps(steps []Step) error {
	var lastAt, lastEvent Step
	for i, step := range steps {
		var why string
		switch err := check(step.Action, anyRun); {
		case err != nil:
			why = err.Error()
		case step.At < lastAt.At || step.At < 0 || step.At.Duration() > MaxDuration:
			why = fmt.Sprintf("it is at %s, after a step at %s", durationString(step.At.Duration()), durationString(lastAt.At.Duration()))
		case step.Event != 0 && step.At == lastEvent.At && step.Event < lastEvent.Event:
			why = fmt.Sprintf("it is at event %d, after a step at event %d", step.Event, lastEvent.Event)
		case len(step.String()) > maxLine:
			why = fmt.Sprintf("its line is longer than %d bytes", maxLine)
		}
		if why != "" {
			return fmt.Errorf("step %d: %s", i+1, why)
		}
		lastAt = step
		if step.Event != 0 {
			lastEvent = step
		}
	}
	return nil
}

// writeFutures writes each "future" line, followed by that future's steps from the time it diverges from its parent.
func writeFutures(b *bytes.Buffer, all []Future, current int) {
	for i, f := range all {
		fmt.Fprintf(b, "\nfuture %d", i+1)
		if f.Name != "" {
			b.WriteString(" " + strconv.Quote(f.Name))
		}
		var from netsim.Time
		if i > 0 {
			from = firstDifference(all[f.Parent].Steps, f.Steps)
			fmt.Fprintf(b, " from %d at %s", f.Parent+1, durationString(from.Duration()))
		}
		if f.Until != 0 || f.Events != 0 {
			b.WriteString(" until " + durationString(f.Until.Duration()))
		}
		if f.Events != 0 {
			fmt.Fprintf(b, " event %d", f.Events)
		}
		if i == current {
			b.WriteString(" current")
		}
		b.WriteByte('\n')
		writeSteps(b, f.Steps[StepsBefore(f.Steps, from):])
	}
}

// firstDifference returns the time of the first step that only one list has, or 0.
func firstDifference(a, b []Step) netsim.Time {
	switch n := SharedSteps(a, b); {
	case n < len(a) && n < len(b):
		return min(a[n].At, b[n].At)
	case n < len(a):
		return a[n].At
	case n < len(b):
		return b[n].At
	}
	return 0
}
