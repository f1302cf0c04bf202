package script

import (
	"fmt"
	"unicode/utf8"

	"raftarium/netsim"
	"raftarium/netsim/cluster/script/internal/lex"
)

// This file defines futures, and checks that they form a tree.

// Limits on a run with futures.
const (
	MaxFutures = 256
	// MaxSteps limits the total steps across all futures. A shared step counts once per future, and random faults don't
	// count.
	MaxSteps = 200_000
	// MaxName is the maximum length of a future's name, in characters.
	MaxName = 80
)

// Future is one branch of a run.
type Future struct {
	Name   string // given by the user, or ""
	Parent int    // index in Scenario.Futures; 0 for the first future, which has no parent
	Steps  []Step // from the start of the run, including those shared with the parent
	// Until is the latest time that this future has reached. Events, if not 0, is the event count at that point.
	Until  netsim.Time
	Events netsim.EventID
}

var (
	nameRule       = fmt.Sprintf(`a future's name must be one line of at most %d characters, like "S1 stays up"`, MaxName)
	tooManyFutures = fmt.Sprintf("a run can have at most %d futures", MaxFutures)
)

// CheckName returns an error if name isn't valid for a future.
func CheckName(name string) error {
	if utf8.RuneCountInString(name) > MaxName || !printable(name) {
		return &Error{Found: lex.QuoteShort(name), Want: nameRule}
	}
	return nil
}

// checkTree checks the futures, apart from their steps.
func checkTree(futures []Future, current int) *Error {
	if len(futures) > MaxFutures {
		return &Error{Want: tooManyFutures}
	}
	if n := max(len(futures), 1); current < 0 || current >= n {
		return &Error{Want: fmt.Sprintf("future %d is current, but the run has futures 1 to %d", current+1, n)}
	}
	for i, f := range futures {
		switch {
		case f.Parent < 0 || f.Parent >= max(i, 1):
			return &Error{Want: fmt.Sprintf("future %d must branch from an earlier one, not from %d", i+1, f.Parent+1)}
		case CheckName(f.Name) != nil:
			return &Error{Found: lex.QuoteShort(f.Name), Want: nameRule}
		case f.Until < 0 || f.Until.Duration() > MaxDuration:
			return &Error{Want: fmt.Sprintf("future %d must end between 0s and %s", i+1, durationString(MaxDuration))}
		}
	}
	return nil
}
