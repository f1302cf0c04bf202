package script

import (
	"fmt"
	"slices"
	"strconv"
	"strings"
)

// This file collects the steps of a file in its futures. A future inherits the early steps of its parent:
//
//	"needs raftarium format 2"
//	future 1
//	at 1s crash s1            in both futures
//	at 2s restart s1          only in future 1
//	future 2 from 1 at 1.5s
//	at 3s crash s2            only in future 2

const (
	formatWords = "needs raftarium format "
	// formatLine starts a file with futures. It is one quoted word, so that a program that knows
	// only format 1 repeats all of it in its error.
	formatLine    = `"` + formatWords + `2"`
	futureExample = "`future 2 \"S1 stays up\" from 1 at 1.5s until 4s current`"
)

// stepTree has the steps that were read so far. They are either all in futures, or all in unbranched.
type stepTree struct {
	allowsFutures bool // the file names format 2 or a later one

	futures    []Future // one for each line "future"; the last gets the new steps
	unbranched []Step   // the steps of a file without such lines
	stepCount  int      // an inherited step counts once for each future that has it

	current   int // index in futures
	currentAt int // number of the line with the word "current", or 0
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

// hasRoomFor reports whether so many new steps fit MaxSteps. Format 1 has no such limit.
func (t *stepTree) hasRoomFor(steps int) bool {
	return !t.allowsFutures || t.stepCount+steps <= MaxSteps
}

// readFormat reads the number in the token "needs raftarium format N", and refuses a format that is too
// new. stepsAt is the line number of the first step or future, or 0 if there was none yet.
func (t *stepTree) readFormat(p *parser, phrase token, stepsAt int) *Error {
	version := strings.TrimPrefix(strings.ToLower(phrase.text), formatWords)
	number, overflow := strconv.Atoi(version)
	switch {
	case !digits(version) || version[0] == '0':
		return p.fail(phrase, "a format has a number, like "+formatLine)
	case overflow != nil || number > newestFormat:
		return p.fail(phrase, fmt.Sprintf("this raftarium reads formats 1 to %d: open the file with a newer version", newestFormat))
	case t.allowsFutures || stepsAt != 0:
		return p.fail(phrase, "a file names its format once, in the first line")
	}
	t.allowsFutures = version != "1"
	return p.finish()
}

// readFuture reads the words after first, which is "future", and adds that future. It returns the check for the
// times of its own steps. lineNumber is that of this line, and stepsAt is as in readFormat.
func (t *stepTree) readFuture(p *parser, first token, lineNumber, stepsAt int) (order stepOrder, err *Error) {
	earlier := len(t.futures)
	switch {
	case !t.allowsFutures:
		return order, p.fail(first, "a file with futures starts with the line "+formatLine)
	case earlier == MaxFutures:
		return order, p.fail(first, tooManyFutures)
	case earlier == 0 && stepsAt != 0:
		return order, p.fail(first, fmt.Sprintf("the line `future 1` belongs above line %d, where the steps begin", stepsAt))
	}
	line, err := p.futureLine(earlier, t.currentAt)
	if err != nil {
		return order, err
	}

	future := line.Future
	if earlier > 0 {
		parentSteps := t.futures[future.Parent].Steps
		future.Steps = slices.Clone(parentSteps[:StepsBefore(parentSteps, line.from)])
	}
	if !t.hasRoomFor(len(future.Steps)) {
		return order, tooManySteps(p.line, first)
	}

	t.futures = append(t.futures, future)
	t.stepCount += len(future.Steps)
	if line.isCurrent {
		t.current = earlier
		t.currentAt = lineNumber
	}
	return orderAfter(future.Steps, line.from, lineNumber), nil
}

func tooManySteps(line string, at token) *Error {
	return &Error{Column: column(line, at.off), Want: fmt.Sprintf("the futures of a run have at most %d actions together, and these have more", MaxSteps)}
}
