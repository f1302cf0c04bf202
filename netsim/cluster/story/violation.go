package story

import (
	"cmp"
	"slices"

	"raftarium/internal/searchwork"
	"raftarium/netsim"
	"raftarium/netsim/cluster"
	"raftarium/netsim/cluster/blame"
	"raftarium/netsim/cluster/check"
	"raftarium/netsim/cluster/script"
)

const (
	// causeWindow is how many events back a causal chain can reach.
	causeWindow = 1 << 15
	// comparisonCost is the cost of rerunning an event with a rule switched on, relative to an ordinary event.
	comparisonCost = 16
)

// violationTracer explains a violation. Its causes can be identified only in hindsight, so the tracer makes several
// passes over the run. It can pause after any event.
type violationTracer struct {
	pass pass

	// Results of the finding pass.
	violation       check.Violation
	provisional     bool               // the rest of the scenario may give the number to another violation
	checkpoints     []*cluster.Session // the start, and then one every causeWindow events
	hasDisabledRule bool               // some rule is off for part of the run, not counting a seeded bug

	// Results of the collecting pass.
	recent            eventRing
	chain             []netsim.Record // leads to the violation
	contradictedChain []netsim.Record // leads to the earlier event that the violation contradicts, if any

	inChains map[netsim.EventID]bool // the events in either chain, for the marking pass

	finalCheck *searchwork.Job[[]check.Violation] // for the judging pass
	search     *blame.Search                      // for the searching pass
	selection  *blame.Selection                   // for the selecting pass

	// Results of the last two passes.
	lastChance cluster.Difference   // see blame.LastChance; zero if there is none
	blamed     []cluster.Difference // the last chance, or the differences that led to a stall
}

type pass uint8

// The passes, in order.
const (
	finding    pass = iota // runs up to the violation
	judging                // runs the final check, if the violation's number depends on it
	collecting             // traces the violation's causes
	searching              // finds the last chance to obey a disabled rule; not for a stall
	marking                // finds the events that a disabled rule would have changed; only for a stall
	selecting              // drops the marks of rules that didn't lead to the stall
	concluded              // finished; only the violation is kept
)

func newViolationTracer(s *cluster.Session) *violationTracer {
	return &violationTracer{checkpoints: []*cluster.Session{s.Clone()}, hasDisabledRule: len(s.Config().Without) > 0}
}

// work implements Teller.Work.
func (vt *violationTracer) work(t *Teller, events int) (done bool) {
	for events > 0 && vt.pass != concluded {
		var cost int
		replayCost := searchwork.Cost(t.session.Judge(), func() { vt.pass, cost = vt.advance(t, events) })
		events -= max(cost, replayCost)
	}
	if vt.pass != concluded {
		return false
	}
	*vt = violationTracer{pass: concluded, violation: vt.violation, provisional: vt.provisional} // release the working memory
	return true
}

// advance continues the current pass, and returns the pass to run next, and its cost without any searches. find,
// collect and mark each handle one event, and the other passes may use all the remaining ones.
func (vt *violationTracer) advance(t *Teller, events int) (next pass, cost int) {
	switch vt.pass {
	case finding:
		return vt.find(t), 1
	case judging:
		return vt.judge(t, events), events
	case collecting:
		return vt.collect(t), 1
	case marking:
		return vt.mark(t)
	case searching:
		return vt.searchLastChance(t, events), events
	}
	return vt.selectMarks(t, events), events
}

func (vt *violationTracer) find(t *Teller) (next pass) {
	if list := listIfSettled(t.session.Judge(), t.session.Events(), t.about); list != nil {
		return vt.choose(t, list)
	}
	r := t.step()
	if r == nil {
		return vt.findInLastList(t)
	}

	if _, off := r.Payload.(script.Without); off {
		vt.hasDisabledRule = true
	}
	if r.ID%causeWindow == 0 {
		vt.checkpoints = append(vt.checkpoints, t.session.Checkpoint())
	}
	return finding
}

// findInLastList continues once the Teller may not step any further. At the end of the scenario, the violations include
// those that only the final check finds.
func (vt *violationTracer) findInLastList(t *Teller) (next pass) {
	s := t.session
	list := s.Judge().Quick().Violations
	end := netsim.Time(s.Config().For)
	if s.Now() > end {
		return vt.choose(t, list)
	}
	if reachedEnd := s.AdvanceWithin(end, 1); !reachedEnd {
		vt.provisional = true
		return vt.choose(t, list)
	}

	vt.finalCheck = searchwork.Start(func(p *searchwork.Pacer) []check.Violation {
		s.Judge().Pace(p)
		return s.Final().Violations
	})
	return judging
}

// judge spends up to the given number of events on the final check.
func (vt *violationTracer) judge(t *Teller, events int) (next pass) {
	list, done := vt.finalCheck.Work(events)
	if !done {
		return judging
	}
	return vt.choose(t, list)
}

// choose selects the violation to explain from the run's list.
func (vt *violationTracer) choose(t *Teller, list []check.Violation) (next pass) {
	i := check.FindViolation(list, t.about.Violation, t.about.Event)
	if i < 0 {
		return concluded // the run has no such violation
	}
	vt.violation = list[i]
	vt.recent = make(eventRing, min(causeWindow, vt.violation.Event+1))
	vt.rewind(t)
	return collecting
}

// listIfSettled returns the violations up to event now, or nil if the rest of the run may change which one about names.
func listIfSettled(judge *check.Judge, now netsim.EventID, about Subject) []check.Violation {
	if about.Event == 0 && judge.Settled() >= about.Violation {
		return judge.Quick().Violations
	}
	if about.Event == 0 || now < about.Event || now > about.Event+1 {
		return nil
	}

	// Numbers only grow, so a number that isn't past the event's first violation will always select that one.
	list := judge.Quick().Violations
	first := check.FindViolation(list, 0, about.Event)
	isFirst := first >= 0 && about.Violation <= first+1
	isSettled := check.FindViolation(list, about.Violation, about.Event)+1 == about.Violation && about.Violation <= judge.Settled()
	if isFirst || isSettled {
		return list
	}
	return nil
}

func (vt *violationTracer) rewind(t *Teller) { t.session = vt.checkpointBeforeCauses().Clone() }

// checkpointBeforeCauses returns a checkpoint at least causeWindow events before the violation and the event it
// contradicts, or else the first checkpoint.
func (vt *violationTracer) checkpointBeforeCauses() *cluster.Session {
	first := min(cmp.Or(vt.violation.Against.Event, vt.violation.Event), vt.violation.Event)
	i := len(vt.checkpoints) - 1
	for i > 0 && vt.checkpoints[i].Events()+causeWindow > first {
		i--
	}
	return vt.checkpoints[i]
}

// collect buffers recent events, and traces the causes of both the violation and the event that it contradicts.
func (vt *violationTracer) collect(t *Teller) (next pass) {
	now := t.session.Events()
	if r, ok := t.session.Trace(now); ok {
		vt.recent.add(r)
	}
	if now == vt.violation.Against.Event {
		vt.contradictedChain = vt.recent.chainTo(now)
	}
	if now < vt.violation.Event && t.step() != nil {
		return collecting
	}

	vt.chain = vt.recent.chainTo(vt.violation.Event)
	if !vt.hasDisabledRule {
		t.lines = vt.lines(t.session)
		return concluded
	}

	if !vt.violation.Property.IsStall() {
		vt.search = blame.NewSearch(vt.checkpointBeforeCauses(), &vt.violation)
		return searching
	}

	vt.inChains = map[netsim.EventID]bool{}
	for _, r := range slices.Concat(vt.chain, vt.contradictedChain) {
		vt.inChains[r.ID] = true
	}
	vt.rewind(t)
	t.session.Compare(vt.compares)
	return marking
}

// searchLastChance spends the given number of events on the search for the last chance.
func (vt *violationTracer) searchLastChance(t *Teller, events int) (next pass) {
	if !vt.search.Work(events) {
		return searching
	}
	if d, ok := vt.search.Result(); ok {
		vt.lastChance = d
		vt.blamed = []cluster.Difference{d}
	}
	t.lines = vt.lines(t.session)
	return concluded
}

// eventRing is a ring buffer of recent events, indexed by ID modulo its length.
type eventRing []netsim.Record

func (ring eventRing) add(r *netsim.Record) { ring[r.ID%netsim.EventID(len(ring))] = *r }

// get returns an event, or nil if the ring does not have it.
func (ring eventRing) get(id netsim.EventID) *netsim.Record {
	if r := &ring[id%netsim.EventID(len(ring))]; id != 0 && r.ID == id {
		return r
	}
	return nil
}

// chainTo returns the causal chain that ends at event id, earliest first.
func (ring eventRing) chainTo(id netsim.EventID) (chain []netsim.Record) {
	for r := ring.get(id); r != nil && len(chain) < ChainReach; r = ring.get(r.Cause) {
		chain = append(chain, *r)
	}
	slices.Reverse(chain)
	return chain
}

// compares reports whether to rerun an event with the disabled rules switched on.
func (vt *violationTracer) compares(id netsim.EventID) bool {
	return vt.comparesAllEvents() || vt.inChains[id]
}

// comparesAllEvents reports whether the run is so short that events outside the chains get marks too.
func (vt *violationTracer) comparesAllEvents() bool { return vt.violation.Event <= MarkReach }

// mark replays one event, while the session records whether the disabled rules would have changed it.
func (vt *violationTracer) mark(t *Teller) (next pass, cost int) {
	if t.session.Events() >= vt.violation.Event || t.step() == nil {
		vt.selection = blame.NewSelection(vt.checkpoints[0], &vt.violation, t.session.Differences())
		return selecting, 1
	}
	if vt.compares(t.session.Events()) {
		return marking, comparisonCost
	}
	return marking, 1
}

// selectMarks spends the given number of events on finding the rules that led to a stall.
func (vt *violationTracer) selectMarks(t *Teller, events int) (next pass) {
	if !vt.selection.Work(events) {
		return selecting
	}
	vt.blamed = vt.selection.Result()
	t.lines = vt.lines(t.session)
	return concluded
}
