package script

import (
	"bytes"
	"fmt"
	"slices"
	"sort"
	"strconv"
	"unicode/utf8"

	"raftarium/netsim"
)

// This file checks the tree of a scenario's futures, and writes it to a file.

// Limits of a run with futures.
const (
	MaxFutures = 256
	// MaxSteps limits the steps of all futures together. A step counts once for each future
	// that has it. Random faults do not count.
	MaxSteps = 200_000
	// MaxName is the length limit of a future's name, in characters.
	MaxName = 80
)

// Future is one branch of a run.
type Future struct {
	Name   string // given by the user, or ""
	Parent int    // index in Scenario.Futures; the first future has no parent, and 0 here
	Steps  []Step // from the start of the run, including those shared with the parent
	// Until is the newest instant. Events, if not 0, is the number of events up to there.
	Until  netsim.Time
	Events netsim.EventID
}

// Branches returns the futures of the scenario, at least one. The current one has s.Steps.
func (s *Scenario) Branches() []Future {
	if s.Current < 0 || s.Current >= len(s.Futures) {
		return []Future{{Steps: s.Steps}}
	}
	all := slices.Clone(s.Futures)
	all[s.Current].Steps = s.Steps
	return all
}

// StepsBefore returns the number of steps before time t in a list that is ordered by time.
func StepsBefore(steps []Step, t netsim.Time) int {
	return sort.Search(len(steps), func(i int) bool { return steps[i].At >= t })
}

// In reports whether a list that is ordered by time has the same action at the same time.
func (s Step) In(steps []Step) bool {
	for i := StepsBefore(steps, s.At); i < len(steps) && steps[i].At == s.At; i++ {
		if steps[i].Action.String() == s.Action.String() {
			return true
		}
	}
	return false
}

// SharedSteps returns the number of equal steps at the start of two lists.
func SharedSteps(a, b []Step) int {
	n := 0
	for n < min(len(a), len(b)) && sameStep(a[n], b[n]) {
		n++
	}
	return n
}

// sameStep reports whether two steps are equal apart from their line numbers.
func sameStep(a, b Step) bool {
	return a.At == b.At && a.Event == b.Event && a.Action.String() == b.Action.String()
}

var (
	nameRule       = fmt.Sprintf(`the name of a future is one line of at most %d characters, like "S1 stays up"`, MaxName)
	tooManyFutures = fmt.Sprintf("a run has at most %d futures", MaxFutures)
)

// CheckName returns an error if a text cannot be the name of a future.
func CheckName(name string) error {
	if utf8.RuneCountInString(name) > MaxName || !printable(name) {
		return &Error{Found: quoteShort(name), Want: nameRule}
	}
	return nil
}

// checkTree checks the futures, apart from their steps.
func (s *Scenario) checkTree() *Error {
	if len(s.Futures) > MaxFutures {
		return &Error{Want: tooManyFutures}
	}
	if n := max(len(s.Futures), 1); s.Current < 0 || s.Current >= n {
		return &Error{Want: fmt.Sprintf("future %d is current, but the run has futures 1 to %d", s.Current+1, n)}
	}
	for i, f := range s.Futures {
		switch {
		case f.Parent < 0 || f.Parent >= max(i, 1):
			return &Error{Want: fmt.Sprintf("future %d must branch from an earlier one, not from %d", i+1, f.Parent+1)}
		case CheckName(f.Name) != nil:
			return &Error{Found: quoteShort(f.Name), Want: nameRule}
		case f.Until < 0 || f.Until.Duration() > MaxDuration:
			return &Error{Want: fmt.Sprintf("future %d must end between 0s and %s", i+1, durationString(MaxDuration))}
		}
	}
	return nil
}

// writeFutures writes the line of each future, and its steps from the instant at which they
// differ from those of its parent.
func (s *Scenario) writeFutures(b *bytes.Buffer) {
	all := s.Branches()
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
		if i == s.Current {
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

// Misfits returns the indices of the steps that [Scenario.Check] refuses because they name a
// server or a client that the run does not have at their time.
func (s *Scenario) Misfits() (list []int) {
	run := limits{servers: FirstServers(min(s.Config.Servers, MaxServers)), clients: s.Config.Clients, noErrorText: true}
	for i, step := range s.Steps {
		if check(step.Action, run) != nil {
			list = append(list, i)
		} else if a, ok := step.Action.(resizing); ok {
			a.resize(&run)
		}
	}
	return list
}
