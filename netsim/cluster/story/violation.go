package story

import (
	"cmp"
	"slices"

	"raftarium/netsim"
	"raftarium/netsim/cluster"
	"raftarium/netsim/cluster/check"
	"raftarium/netsim/cluster/script"
)

const (
	// causeWindow is the maximum distance, in events, between an event and the first cause of its chain.
	causeWindow = 1 << 15
	// comparisonCost is the cost of an event that is compared with a rule on, in ordinary events.
	comparisonCost = 16
)

// inquiry makes the story of a violation. Its causes are known only once it has happened, so the inquiry goes
// over the run up to three times. It can pause after any event.
type inquiry struct {
	pass pass

	// The results of the pass finding.
	violation       check.Violation
	copies          []*cluster.Session // the start, and then one for each causeWindow
	hasDisabledRule bool               // a rule is off in some part of the run, other than by a seeded bug

	// The results of the pass collecting.
	recent            eventRing
	chain             []netsim.Record // leads to the violation
	contradictedChain []netsim.Record // leads to the earlier event that the violation contradicts, if any

	inChains map[netsim.EventID]bool // the events of both chains, during the pass marking
}

type pass uint8

// The passes, in their order.
const (
	finding    pass = iota // runs up to the violation
	collecting             // follows the causes of the violation
	marking                // finds the events that a disabled rule would have changed; only if there is one
	concluded              // the story is complete, and only inquiry.violation is kept
)

func newInquiry(s *cluster.Session) *inquiry {
	return &inquiry{copies: []*cluster.Session{s.Clone()}, hasDisabledRule: len(s.Config().Without) > 0}
}

// work continues for a number of events. Each of find, collect and mark handles one event, and returns the pass
// for the next.
func (q *inquiry) work(t *Teller, events int) (done bool) {
	for events > 0 && q.pass != concluded {
		cost := 1
		switch q.pass {
		case finding:
			q.pass = q.find(t)
		case collecting:
			q.pass = q.collect(t)
		case marking:
			q.pass, cost = q.mark(t)
		}
		events -= cost
	}
	if q.pass != concluded {
		return false
	}
	*q = inquiry{pass: concluded, violation: q.violation} // frees the memory of the passes
	return true
}

func (q *inquiry) find(t *Teller) (next pass) {
	wanted := t.about.Violation // counts from 1
	list := t.session.Judge().Violations()
	if len(list) < wanted {
		if r := t.step(); r != nil {
			if _, off := r.Payload.(script.Without); off {
				q.hasDisabledRule = true
			}
			if r.ID%causeWindow == 0 {
				q.copies = append(q.copies, t.cloneSession())
			}
			return finding
		}
		list = finalViolations(t.session)
	}
	if len(list) < wanted {
		return concluded // the run has no such violation
	}

	q.violation = list[wanted-1]
	q.recent = make(eventRing, min(causeWindow, q.violation.Event+1))
	q.rewind(t)
	return collecting
}

// finalViolations includes the violations that only the last check of a run finds. It returns nil
// unless the session is at the end of its scenario.
func finalViolations(s *cluster.Session) []check.Violation {
	end := netsim.Time(s.Config().For)
	if s.Now() > end {
		return nil
	}
	if reachedEnd := s.AdvanceWithin(end, 1); !reachedEnd {
		return nil
	}
	return s.Final().Violations
}

// rewind returns to a copy before all causes.
func (q *inquiry) rewind(t *Teller) {
	first := min(cmp.Or(q.violation.Against.Event, q.violation.Event), q.violation.Event)
	i := len(q.copies) - 1
	for i > 0 && q.copies[i].Events()+causeWindow > first {
		i--
	}
	t.session = q.copies[i].Clone()
}

// collect keeps the recent events, and follows their causes back from the two events of the violation.
func (q *inquiry) collect(t *Teller) (next pass) {
	now := t.session.Events()
	if r, ok := t.session.Trace(now); ok {
		q.recent.add(r)
	}
	if now == q.violation.Against.Event {
		q.contradictedChain = q.recent.chainTo(now)
	}
	if now < q.violation.Event && t.step() != nil {
		return collecting
	}

	q.chain = q.recent.chainTo(q.violation.Event)
	if !q.hasDisabledRule {
		t.lines = q.lines(t.session)
		return concluded
	}

	q.inChains = map[netsim.EventID]bool{}
	for _, r := range slices.Concat(q.chain, q.contradictedChain) {
		q.inChains[r.ID] = true
	}
	q.rewind(t)
	t.session.Compare(q.compares)
	return marking
}

// eventRing keeps the newest events. In a ring of 100, event 205 overwrites event 105.
type eventRing []netsim.Record

func (ring eventRing) add(r *netsim.Record) { ring[r.ID%netsim.EventID(len(ring))] = *r }

// get returns an event, or nil if the ring does not have it.
func (ring eventRing) get(id netsim.EventID) *netsim.Record {
	if r := &ring[id%netsim.EventID(len(ring))]; id != 0 && r.ID == id {
		return r
	}
	return nil
}

// chainTo returns the chain of causes that ends with an event, the first cause first.
func (ring eventRing) chainTo(id netsim.EventID) (chain []netsim.Record) {
	for r := ring.get(id); r != nil && len(chain) < ChainReach; r = ring.get(r.Cause) {
		chain = append(chain, *r)
	}
	slices.Reverse(chain)
	return chain
}

// compares reports whether an event is compared with the disabled rules on.
func (q *inquiry) compares(id netsim.EventID) bool { return q.comparesAllEvents() || q.inChains[id] }

// comparesAllEvents reports whether the run is so short that events outside the chains get marks too.
func (q *inquiry) comparesAllEvents() bool { return q.violation.Event <= MarkReach }

// mark repeats an event. The session records whether the disabled rules would have changed it.
func (q *inquiry) mark(t *Teller) (next pass, cost int) {
	if t.session.Events() >= q.violation.Event || t.step() == nil {
		t.lines = q.lines(t.session)
		return concluded, 1
	}
	if q.compares(t.session.Events()) {
		return marking, comparisonCost
	}
	return marking, 1
}
