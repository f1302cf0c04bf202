package story

import (
	"cmp"
	"fmt"
	"maps"
	"slices"
	"strings"

	"raftarium/netsim"
	"raftarium/netsim/cluster"
	"raftarium/netsim/cluster/check"
	"raftarium/netsim/cluster/script"
	"raftarium/raft"
)

const (
	// causeWindow is the maximum distance, in events, between an event and the first cause of its chain.
	causeWindow = 1 << 15
	// comparisonCost is the cost of an event that is compared with a rule on, in ordinary events.
	comparisonCost = 16
)

// inquiry makes the story of a violation in up to three passes over the run. They find the
// violation, collect its causes, and mark the causes that a disabled rule would have changed.
type inquiry struct {
	// pass does the work for one event and returns its cost. It is nil when the story is complete.
	pass      func(t *Teller) (cost int)
	copies    []*cluster.Session // the start, and then one for each causeWindow
	violation check.Violation
	recent    []netsim.Record // a ring, by event number
	// chain leads to the violation, and contradictedChain to the event that it contradicts.
	chain, contradictedChain []netsim.Record
	inChains                 map[netsim.EventID]bool // the events of both chains
	hasDisabledRule          bool                    // a rule is off in some part of the run, other than by a seeded bug
}

func newInquiry(s *cluster.Session) *inquiry {
	q := &inquiry{copies: []*cluster.Session{s.Clone()}, hasDisabledRule: len(s.Config().Without) > 0}
	q.pass = q.find
	return q
}

func (q *inquiry) work(t *Teller, events int) (done bool) {
	for events > 0 && q.pass != nil {
		events -= q.pass(t)
	}
	return q.pass == nil
}

// find is the first pass. It runs up to the violation.
func (q *inquiry) find(t *Teller) int {
	list := t.session.Judge().Violations()
	if len(list) < t.about.Violation {
		if r := t.step(); r != nil {
			if _, off := r.Payload.(script.Without); off {
				q.hasDisabledRule = true
			}
			if r.ID%causeWindow == 0 {
				q.copies = append(q.copies, t.cloneSession())
			}
			return 1
		}
		list = finalViolations(t.session)
	}
	if len(list) < t.about.Violation {
		q.pass = nil // the run has no such violation
		q.copies = nil
		return 1
	}

	q.violation = list[t.about.Violation-1]
	q.pass = q.collect
	q.recent = make([]netsim.Record, min(causeWindow, q.violation.Event+1))
	q.rewind(t)
	return 1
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

// collect is the second pass. It keeps the recent events, and follows their causes back from the two events of the
// violation.
func (q *inquiry) collect(t *Teller) int {
	now := t.session.Events()
	if r, ok := t.session.Trace(now); ok {
		*q.slot(now) = *r
	}
	if now == q.violation.Against.Event {
		q.contradictedChain = q.causes(now)
	}
	if now < q.violation.Event && t.step() != nil {
		return 1
	}

	q.chain = q.causes(q.violation.Event)
	if !q.hasDisabledRule {
		q.finish(t)
		return 1
	}

	q.inChains = map[netsim.EventID]bool{}
	for _, r := range slices.Concat(q.chain, q.contradictedChain) {
		q.inChains[r.ID] = true
	}
	q.rewind(t)
	t.session.Compare(q.compares)
	q.pass = q.mark
	return 1
}

// slot returns the place of an event in the ring. A later event may have overwritten it, so check its ID.
func (q *inquiry) slot(id netsim.EventID) *netsim.Record {
	return &q.recent[id%netsim.EventID(len(q.recent))]
}

// causes returns the chain that ends with an event, the first cause first.
func (q *inquiry) causes(id netsim.EventID) (chain []netsim.Record) {
	for ; id != 0 && q.slot(id).ID == id && len(chain) < ChainReach; id = q.slot(id).Cause {
		chain = append(chain, *q.slot(id))
	}
	slices.Reverse(chain)
	return chain
}

// compares reports whether an event is compared with the disabled rules on.
func (q *inquiry) compares(id netsim.EventID) bool {
	return q.violation.Event <= MarkReach || q.inChains[id]
}

// mark is the third pass. It repeats the run, and compares events with their results under the disabled rules.
func (q *inquiry) mark(t *Teller) int {
	if t.session.Events() >= q.violation.Event || t.step() == nil {
		q.finish(t)
	} else if q.compares(t.session.Events()) {
		return comparisonCost
	}
	return 1
}

// finish merges the two chains by time, and ends them with the violation.
func (q *inquiry) finish(t *Teller) {
	v := &q.violation
	marks, first := Mark(t.session.Config(), t.session.Differences())
	causes, cut := Chain(q.chain, marks)
	// The chains may share their first events, which the story tells only once.
	for _, c := range causes {
		q.contradictedChain = slices.DeleteFunc(q.contradictedChain, func(r netsim.Record) bool {
			return slices.ContainsFunc(c.Records, func(told netsim.Record) bool { return told.ID == r.ID })
		})
	}
	others, _ := Chain(q.contradictedChain, marks)
	causes = append(causes, others...)

	// If the missing rule prevents an event, no chain leads through its effect.
	chainsHaveMark := slices.ContainsFunc(causes, func(c Cause) bool { return len(c.Without) > 0 })
	if v.Event <= MarkReach && !chainsHaveMark {
		causes = append(causes, q.marksOutsideChains(marks, first)...)
	}

	// Make the lines: the causes, the contradicted event, the evidence, and the violation.
	for _, c := range causes {
		t.lines = append(t.lines, c.line())
	}
	if cut {
		t.lines[0].explain("Its earlier causes are left out.")
	}

	if a := &v.Against; a.Event != 0 {
		l := Line{At: a.At, Event: a.Event, Text: a.Text, Detail: "The violation contradicts this.", Times: 1, Contradicted: true}
		if i := slices.IndexFunc(t.lines, func(l Line) bool { return l.Event == a.Event }); i >= 0 {
			l.Server = t.lines[i].Server
		}
		t.lines = append(t.lines, l)
	}
	for _, e := range t.session.Evidence() {
		t.lines = append(t.lines, Line{At: e.At, Event: e.ID, Server: e.Server, Text: e.Text, Times: 1})
	}

	title := "violation of " + v.Property.InSentence()
	switch {
	case t.session.Config().Bug != "": // the user must find the property
		title = "violation of a property"
	case !slices.Contains(check.Properties(), v.Property): // of a recording
		title = "failure: " + v.Property.InSentence()
	}
	slices.SortStableFunc(t.lines, func(a, b Line) int { return cmp.Compare(a.Event, b.Event) })
	t.lines = append(t.lines, Line{At: v.At, Event: v.Event, Kind: Violated, Server: v.Server, Times: 1,
		Text: title, Detail: v.Text})
	*q = inquiry{violation: *v} // this ends the passes, and frees their memory
}

// marksOutsideChains returns the causes for the Suspects of the violation.
func (q *inquiry) marksOutsideChains(all, first Marks) (causes []Cause) {
	var marked []netsim.Record
	for _, id := range slices.Sorted(maps.Keys(all)) {
		if r := q.slot(id); r.ID == id {
			marked = append(marked, *r)
		}
	}
	for _, r := range Suspects(marked, first, q.violation.Server) {
		one, _ := Chain([]netsim.Record{r}, all)
		causes = append(causes, one...)
	}
	return causes
}

// line returns the cause as a line of a story.
func (c *Cause) line() Line {
	r := &c.Records[0]
	l := Line{At: r.At, Event: r.ID, Server: actor(r), Text: c.Text, Times: len(c.Records)}
	if l.Times > 1 {
		l.explain(lastTime(&c.Records[l.Times-1]))
	}
	if len(c.Without) > 0 {
		l.Kind = Departed
		l.explain(fmt.Sprintf("With %s on, this event would have had another result.", strings.Join(c.Without, " or ")))
	}
	return l
}

// actor returns the server that handles an event. For an event of a client, it is the sender.
func actor(r *netsim.Record) raft.ID {
	for _, n := range [2]netsim.NodeID{r.Node, r.Peer} {
		if n > 0 && n <= script.MaxServers {
			return raft.ID(n)
		}
	}
	return raft.None
}
