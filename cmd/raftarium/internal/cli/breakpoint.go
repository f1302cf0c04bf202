package cli

import (
	"raftarium/netsim"
	"raftarium/netsim/cluster"
)

// breakpoint is the place at which `run` ends the simulation, and prints the state instead of its report.
type breakpoint struct {
	kind      breakpointKind
	at        netsim.Time // for breakAtTime
	violation int         // for breakAtViolation: its number, from 1
}

type breakpointKind int

const (
	noBreakpoint     breakpointKind = iota
	breakAtTime                     // --at
	breakAtViolation                // --until
)

// parseBreakpoint reads --at and --until of `run`.
func parseBreakpoint(o runOptions) (breakpoint, error) {
	switch {
	case o.at == "" && o.until == "":
		return breakpoint{kind: noBreakpoint}, nil
	case o.at != "" && o.until != "":
		return breakpoint{}, misusef("--at and --until both name the instant of the state: give one of the two")
	case len(o.about) > 0 && !o.asks():
		return breakpoint{}, misusef("this --about explains the whole run: leave out --at and --until")
	case o.until != "":
		n, err := parseViolation("--until", o.until)
		if n == 0 && err == nil {
			err = misusef("--until: found %q, but expected `violation` or `violation:2`; for a time, write --at 2.1s", o.until)
		}
		return breakpoint{kind: breakAtViolation, violation: n}, err
	}
	if n, _ := parseViolation("--at", o.at); n > 0 {
		return breakpoint{}, misusef("--at: found %q, but run takes a time, like 2.1s; write --until %[1]s", o.at)
	}
	at, err := parseAt(o.at)
	return breakpoint{kind: breakAtTime, at: netsim.Time(at)}, err
}

// reachedViolation reports whether a session has reached the violation of --until.
func (b breakpoint) reachedViolation(s *cluster.Session) bool {
	return b.kind == breakAtViolation && len(s.Judge().Violations()) >= b.violation
}
