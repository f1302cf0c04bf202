package failure

import (
	"context"
	"fmt"
	"strings"

	"raftarium/internal/format/link"
	"raftarium/netsim"
	"raftarium/netsim/cluster"
	"raftarium/netsim/cluster/check"
	"raftarium/netsim/cluster/script"
	"raftarium/netsim/cluster/story"
)

// batchEvents is the number of events between cancellation checks.
const batchEvents = 10_000

// replayOptions disables the trace, and leaves memory limits to the process.
var replayOptions = cluster.Options{Trace: -1, Memory: -1}

// Violations runs sc until enough returns true or the scenario ends, and returns the violations found, in time order.
// enough sees only those whose numbers are final.
func Violations(ctx context.Context, code cluster.Code, sc *script.Scenario, enough func([]check.Violation) bool) ([]check.Violation, error) {
	return violationsOnce(ctx, code, sc, func(j *check.Judge) bool { return enough(j.Quick().Violations[:j.Settled()]) })
}

func violationsOnce(ctx context.Context, code cluster.Code, sc *script.Scenario, enough func(*check.Judge) bool) ([]check.Violation, error) {
	s, err := cluster.Open(code, sc, replayOptions)
	if err != nil {
		return nil, err
	}
	for !enough(s.Judge()) {
		if ctx.Err() != nil {
			return nil, interruptedError(s)
		}
		if s.AdvanceWithin(netsim.Time(sc.Config.For), batchEvents) {
			return s.Final().Violations, nil
		}
	}
	return s.Judge().Quick().Violations, nil
}

func interruptedError(s *cluster.Session) error {
	return fmt.Errorf("interrupted at %s, before the replay reached the violation", s.Now())
}

// After replays sc and returns the session just after the given event.
func After(ctx context.Context, code cluster.Code, sc *script.Scenario, event netsim.EventID) (*cluster.Session, error) {
	s, err := cluster.Open(code, sc, replayOptions)
	if err != nil {
		return nil, err
	}
	for s.Events() < event && s.Step() {
		if s.Events()%batchEvents == 0 && ctx.Err() != nil {
			return nil, interruptedError(s)
		}
	}
	return s, nil
}

// Before returns the position one event before v, with v's explanation open. v must be sc's nth violation, counting
// from 1.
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
	// The checkers only report a stall at the next event, and some violations only at the end.
	for s.Judge().Settled() < n && !s.AdvanceWithin(netsim.Time(sc.Config.For), batchEvents) {
		if ctx.Err() != nil {
			return link.Start{}, interruptedError(s)
		}
	}
	start.Until = max(s.Now(), v.At).Duration()
	return start, nil
}

// First returns the position just before the violation of p that a test or hunt reports (see [check.ByPriority]), and
// that violation's number. n is 0 if there is none or the replay fails.
func First(code cluster.Code, sc *script.Scenario, p check.Property) (start link.Start, n int) {
	ctx := context.Background()
	list, err := violationsOnce(ctx, code, sc, func(j *check.Judge) bool {
		return check.FindFailure(j.Violations(), p) >= 0 && check.FindFailure(j.Quick().Violations, p) < j.Settled()
	})
	i := check.FindFailure(list, p)
	if err != nil || i < 0 {
		return start, 0
	}
	if start, err = Before(ctx, code, sc, i+1, list[i]); err != nil {
		return start, 0
	}
	return start, i + 1
}

// Digest returns the shortened session digest used in links.
func Digest(s *cluster.Session) string { return fmt.Sprintf("%08x", s.Digest()>>32) }

// At returns the --at value that opens a run just before its nth violation.
func At(n int) string {
	if n == 1 {
		return "violation"
	}
	return story.Subject{Violation: n}.String()
}

// Link returns a URL that opens s in the page served by `web`, or "" if the URL would be too long or the time too late.
func Link(s link.Start) string {
	address := link.DefaultPage + "#" + s.Encode()
	if len(address) >= link.MaxLink || max(s.At, s.Until) > link.MaxAt {
		return ""
	}
	return address
}

// Offer formats a result of [Link] as a report line. program must be the command that runs the failing code, because
// any other program's page would compute a different run.
func Offer(program, address string) string {
	if address == "" {
		return "the run is too long for a link: share its file"
	}
	return fmt.Sprintf("link, which works while `%s web` runs: %s", program, address)
}
