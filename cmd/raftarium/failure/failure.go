// Package failure finds the moment before a violation, and makes the link that opens it and the
// report that explains it. The commands run, hunt and grade and the tests share it.
package failure

import (
	"context"
	"fmt"
	"slices"
	"strings"

	"raftarium/netsim"
	"raftarium/netsim/cluster"
	"raftarium/netsim/cluster/check"
	"raftarium/netsim/cluster/script"
	"raftarium/netsim/cluster/story"
	"raftarium/web/link"
)

// batch is the number of events between two checks of the context.
const batch = 10_000

// options keep no trace. The process limits the memory.
var options = cluster.Options{Trace: -1, Memory: -1}

// Violations runs a scenario until enough accepts its violations, or to its end, and returns them.
func Violations(ctx context.Context, code cluster.Code, sc *script.Scenario, enough func([]check.Violation) bool) ([]check.Violation, error) {
	s, err := cluster.Open(code, sc, options)
	if err != nil {
		return nil, err
	}
	for !enough(s.Judge().Violations()) {
		if ctx.Err() != nil {
			return nil, interrupted(s)
		}
		if s.AdvanceWithin(netsim.Time(sc.Config.For), batch) {
			return s.Final().Violations, nil
		}
	}
	return s.Judge().Violations(), nil
}

func interrupted(s *cluster.Session) error {
	return fmt.Errorf("interrupted at %s, on the way to the violation", s.Now())
}

// After runs a scenario up to an event, and returns the session directly after it.
func After(ctx context.Context, code cluster.Code, sc *script.Scenario, event netsim.EventID) (*cluster.Session, error) {
	s, err := cluster.Open(code, sc, options)
	if err != nil {
		return nil, err
	}
	for s.Events() < event && s.Step() {
		if s.Events()%batch == 0 && ctx.Err() != nil {
			return nil, interrupted(s)
		}
	}
	return s, nil
}

// Before returns the moment one event before v, with the story of v open. v is violation number n
// of the scenario, counted from 1.
func Before(ctx context.Context, code cluster.Code, sc *script.Scenario, n int, v check.Violation) (link.Start, error) {
	var text strings.Builder
	if _, err := sc.WriteTo(&text); err != nil {
		return link.Start{}, err
	}
	s, err := After(ctx, code, sc, max(v.Event, 1)-1)
	if err != nil {
		return link.Start{}, err
	}
	start := link.Start{
		Scenario: text.String(), At: s.Now().Duration(), Events: uint64(s.Events()),
		Digest: Digest(s), About: story.Subject{Violation: n}.String(),
	}
	// The judge reports a stall only at the next event, and some violations only at the end.
	for len(s.Judge().Violations()) < n && !s.AdvanceWithin(netsim.Time(sc.Config.For), batch) {
		if ctx.Err() != nil {
			return link.Start{}, interrupted(s)
		}
	}
	start.Until = max(s.Now(), v.At).Duration()
	return start, nil
}

// First returns the moment before the first violation of a property, and the number of this
// violation. The number is 0 if the scenario does not show one.
func First(code cluster.Code, sc *script.Scenario, p check.Property) (start link.Start, n int) {
	ctx := context.Background()
	of := func(v check.Violation) bool { return v.Property == p }
	list, err := Violations(ctx, code, sc, func(list []check.Violation) bool { return slices.ContainsFunc(list, of) })
	i := slices.IndexFunc(list, of)
	if err != nil || i < 0 {
		return start, 0
	}
	if start, err = Before(ctx, code, sc, i+1, list[i]); err != nil {
		return start, 0
	}
	return start, i + 1
}

// Digest returns the part of a session's digest that a link contains.
func Digest(s *cluster.Session) string { return fmt.Sprintf("%08x", s.Digest()>>32) }

// At returns the value of the flag --at for the moment before violation number n.
func At(n int) string {
	if n == 1 {
		return "violation"
	}
	return story.Subject{Violation: n}.String()
}

// Link returns the link to a moment in the page of the command web, or "" if the link would be too
// long or the moment too late.
func Link(s link.Start) string {
	address := link.DefaultPage + "#" + s.Encode()
	if len(address) >= link.MaxLink || max(s.At, s.Until) > link.MaxAt {
		return ""
	}
	return address
}

// Offer returns the line of a report for a result of [Link]. program is the command of the program
// that has the failing code: the page of another program would compute another run.
func Offer(program, address string) string {
	if address == "" {
		return "the run is too long for a link: share its file"
	}
	return fmt.Sprintf("link, while `%s web` runs: %s", program, address)
}
