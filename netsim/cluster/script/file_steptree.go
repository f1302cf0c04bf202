package script

import (
	"fmt"
	"slices"
	"strconv"
	"strings"

	"raftarium/netsim/cluster/script/internal/lex"
)

// This file groups a scenario's steps into futures. A future inherits the early steps of its parent:
//
//	"needs raftarium format 2"
//	future 1
//	at 1s crash s1            in both futures
//	at 2s restart s1          only in future 1
//	future 2 from 1 at 1.5s
//	at 3s crash s2            only in future 2

// stepTree holds the steps read so far, either all in futures or all in unbranched.
type stepTree struct {
	allowsFutures bool // the file declares format 2 or later

	futures    []Future // one per "future" line; new steps go to the last
	unbranched []Step   // used if there are no "future" lines
	stepCount  int      // inherited steps count once per future

	current   int // index in futures
	currentAt int // line number of "current", or 0
}

func (t *stepTree) add(s Step) {
	t.stepCount++
	if n := len(t.futures); n > 0 {
		t.futures[n-1].Steps = append(t.futures[n-1].Steps, s)
	} else {
		t.unbranched = append(t.unbranched, s)
	}
}

func (t *stepTree) currentSteps() []Step {
	if len(t.futures) == 0 {
		return t.unbranched
	}
	return t.futures[t.current].Steps
}

// canFit reports whether that many more steps fit within MaxSteps. Format 1 has no limit.
func (t *stepTree) canFit(steps int) bool {
	return !t.allowsFutures || t.stepCount+steps <= MaxSteps
}

// readFormat parses "needs raftarium format N", and rejects formats that are too new. stepsAt is the line number of the
// first step or future, or 0 if none yet.
func (t *stepTree) readFormat(d *directive, stepsAt int) *Error {
	version := strings.TrimPrefix(strings.ToLower(d.first.Text), formatPrefix)
	number, overflow := strconv.Atoi(version)
	switch {
	case !lex.IsDigits(version) || version[0] == '0':
		return d.refuse("the format needs a number, like " + formatLine)
	case overflow != nil || number > newestFormat:
		return d.refuse(fmt.Sprintf("this raftarium reads formats 1 to %d: open the file with a newer version", newestFormat))
	case t.allowsFutures || stepsAt != 0:
		return d.refuse("the format must be stated only once, in the first line")
	}
	t.allowsFutures = version != "1"
	d.rest.expectEnd(0)
	return d.rest.err
}

// readFuture starts the future that d declares on line lineNumber, and returns a stepOrder for checking its steps.
// stepsAt is as in readFormat.
func (t *stepTree) readFuture(d *directive, lineNumber, stepsAt int) (order stepOrder, err *Error) {
	earlier := len(t.futures)
	switch {
	case !t.allowsFutures:
		return order, d.refuse("a file with futures must start with the line " + formatLine)
	case earlier == MaxFutures:
		return order, d.refuse(tooManyFutures)
	case earlier == 0 && stepsAt != 0:
		return order, d.refuse(fmt.Sprintf("the line `future 1` must be above line %d, where the steps begin", stepsAt))
	}
	line := readFutureLine(d.rest, earlier, t.currentAt)
	if d.rest.failed() {
		return order, d.rest.err
	}

	future := line.Future
	if earlier > 0 {
		parentSteps := t.futures[future.Parent].Steps
		future.Steps = slices.Clone(parentSteps[:StepsBefore(parentSteps, line.from)])
	}
	if !t.canFit(len(future.Steps)) {
		return order, tooManySteps(d.rest.line(), d.first)
	}

	t.futures = append(t.futures, future)
	t.stepCount += len(future.Steps)
	if line.isCurrent {
		t.current = earlier
		t.currentAt = lineNumber
	}
	return orderAfter(future.Steps, line.from, lineNumber), nil
}

func tooManySteps(line string, at lex.Token) *Error {
	return &Error{Column: lex.Column(line, at.Offset), Want: fmt.Sprintf("all futures together can have at most %d actions, and this file has more", MaxSteps)}
}
