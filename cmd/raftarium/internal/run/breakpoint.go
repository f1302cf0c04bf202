package run

import (
	"raftarium/cmd/raftarium/internal/cli"
	"raftarium/cmd/raftarium/internal/opening"
	"raftarium/netsim"
	"raftarium/netsim/cluster"
)

// breakpoint tells `run` where to stop the simulation and print the state instead of a report.
type breakpoint struct {
	kind      breakpointKind
	at        netsim.Time // for breakAtTime
	violation int         // for breakAtViolation; 1-based
}

type breakpointKind int

const (
	noBreakpoint     breakpointKind = iota
	breakAtTime                     // --at
	breakAtViolation                // --until
)

// parseBreakpoint parses the --at and --until flags.
func parseBreakpoint(o runOptions) (breakpoint, error) {
	switch {
	case o.at == "" && o.until == "":
		return breakpoint{kind: noBreakpoint}, nil
	case o.at != "" && o.until != "":
		return breakpoint{}, cli.Misusef("--at and --until both say when to stop: use only one of them")
	case len(o.about) > 0 && !o.asksQuestions():
		return breakpoint{}, cli.Misusef("this value of --about needs the whole run: leave out --at and --until")
	case o.until != "":
		n, err := opening.ParseViolation("--until", o.until)
		if n == 0 && err == nil {
			err = cli.Misusef("--until: found %q, but expected `violation` or `violation:2`; for a time, write --at 2.1s", o.until)
		}
		return breakpoint{kind: breakAtViolation, violation: n}, err
	}
	if n, _ := opening.ParseViolation("--at", o.at); n > 0 {
		return breakpoint{}, cli.Misusef("--at: found %q, but --at takes a time here, like 2.1s; write --until %[1]s", o.at)
	}
	at, err := opening.ParseAt(o.at)
	return breakpoint{kind: breakAtTime, at: netsim.Time(at)}, err
}

// reachedViolation reports whether s has reached the violation that --until names.
func (b breakpoint) reachedViolation(s *cluster.Session) bool {
	return b.kind == breakAtViolation && s.Judge().Settled() >= b.violation
}
