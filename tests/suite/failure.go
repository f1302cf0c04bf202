package suite

import (
	"fmt"
	"strings"

	"raftarium/netsim/cluster/check"
	"raftarium/netsim/cluster/script"
)

// Failure describes a failed test, with everything needed to reproduce it.
type Failure struct {
	Test       *Test
	Seed       uint64
	Why        error
	Violations []check.Violation // the violations that the checkers found, if any
	// Scenario is the run up to the failure, with every action at its exact position. It's nil for
	// [ConformanceTests].
	Scenario *script.Scenario
	// Caveats lists what the run couldn't check and what the code ignored, either of which may explain the failure.
	Caveats []string

	part string // title of the part that failed; empty for a single-part test
}

// Replay returns the `go test` command that reproduces the failure, assuming that the package under test has a test of
// the same name.
func (f *Failure) Replay() string {
	return fmt.Sprintf("go test %s -run '^%s$' -seed %d -seeds 1 -v", packageUnderTest(), f.Test.Name, f.Seed)
}

// Unwrap returns the cause of the failure.
func (f *Failure) Unwrap() error { return f.Why }

// Error describes the failure, including its seed and violations.
func (f *Failure) Error() string {
	var b strings.Builder
	fmt.Fprintf(&b, "%s, seed %d: ", f.Test.What, f.Seed)
	if f.part != "" {
		fmt.Fprintf(&b, "%s: ", f.part)
	}
	fmt.Fprint(&b, f.Why)
	for _, caveat := range f.Caveats {
		fmt.Fprintf(&b, "\n  %s", caveat)
	}
	for _, v := range f.Violations {
		fmt.Fprintf(&b, "\n  at %v, event %d: %s: %s", v.At, v.Event, v.Property, v.Text)
	}
	return b.String()
}
