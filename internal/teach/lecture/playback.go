package lecture

import (
	"fmt"
	"slices"

	"raftarium/internal/searchwork"
	"raftarium/netsim"
	"raftarium/netsim/cluster"
	"raftarium/netsim/cluster/script"
)

// playback plays one future for as long as it may still produce stops.
//
// A line like "at 1s when s2 leads note Done" is armed at 1s, but could fire at any later time. While one is armed,
// the playback keeps doubling its end time (2s, 4s, ...), up to the end of the future.
type playback struct {
	session *cluster.Session
	end     netsim.Time // the current end time
	limit   netsim.Time // the end of the future
}

// openPlayback starts playing future, with the scenario settings in header.
func openPlayback(code cluster.Code, header script.Scenario, future script.Future, memory int) (*playback, error) {
	header.Steps = future.Steps
	s, err := cluster.Open(code, &header, cluster.Options{Trace: -1, Memory: memory}) // -1 disables the trace
	if err != nil {
		return nil, err
	}

	// Play at least up to the last "when" or commentary, such as a note or an expectation.
	p := &playback{session: s, limit: max(future.Until, netsim.Time(header.Config.For))}
	for _, st := range future.Steps {
		if _, isWhen := st.Action.(script.When); isWhen || script.Commentary(st.Action) {
			p.end = st.At
		}
	}
	return p, nil
}

// advance simulates the next event, and returns its cost in events.
func (p *playback) advance() (events int, finished bool) {
	var reached bool
	events = searchwork.Cost(p.session.Judge(), func() { reached = p.session.AdvanceWithin(p.end, 1) })

	if p.session.Full() != nil {
		return events, true
	}
	if reached && p.end < p.limit && hasArmedWhen(p.session, script.Commentary) {
		p.end = min(2*p.end+1, p.limit) // +1 so that an end of 0 grows too
		return events, false
	}
	return events, reached
}

// err returns an error if the memory limit ended the playback before its last stop.
func (p *playback) err() error {
	if full := p.session.Full(); full != nil && countPlainStops(p.session.Ahead()) > 0 {
		return fmt.Errorf("at %v, before the last stop, %w", p.session.Now(), full)
	}
	return nil
}

// hasArmedWhen reports whether the final action of any armed "when" matches.
func hasArmedWhen(s *cluster.Session, matches func(script.Action) bool) bool {
	return slices.ContainsFunc(s.Waiting(), func(w script.When) bool { return matches(script.Final(w)) })
}

// failedExpectation is an "expect" that didn't hold. The zero value means none.
type failedExpectation struct {
	text string
	at   netsim.Time
}

func firstFailedExpectation(s *cluster.Session) failedExpectation {
	for _, e := range s.Expectations() {
		if !e.OK {
			return failedExpectation{fmt.Sprintf("At %v, the scenario expects: %s. In this run: %s.", e.At.Duration(), e.Fact, e.Actual), e.At}
		}
	}
	return failedExpectation{}
}

// affects reports whether f casts doubt on stop's text, which describes the run up to next. With stops at 1s and
// 2s, a failure at 0.5s or 1.5s affects the first. A failure at 2s affects it only if it's a question, because the
// expectations at the next note verify its answer.
func (f failedExpectation) affects(stop, next cluster.Stop) bool {
	if includesNext := stop.Ask != nil || stop.At == next.At; includesNext {
		return f.at <= next.At
	}
	return f.at < next.At
}
