package cli

import (
	"context"
	"errors"

	"raftarium/netsim"
	"raftarium/netsim/cluster"
	"raftarium/netsim/cluster/check"
	"raftarium/netsim/cluster/script"
	"raftarium/netsim/cluster/story"
)

type verdictJSON struct {
	Safety       bool            `json:"safety"`
	ExactlyOnce  bool            `json:"exactly_once"`
	Linearizable check.Answer    `json:"linearizable"`
	Progress     bool            `json:"progress"` // false after a stall
	Violations   []violationJSON `json:"violations"`
	// Judged lists the properties that were checked. It is omitted if all were.
	Judged []check.Property `json:"judged,omitempty"`
	// Unjudged lists the progress property if Progress is true only because the checkers couldn't decide, for example
	// because no connected majority received a request, or the links and disks are too slow for the timeouts.
	Unjudged []check.Property `json:"unjudged,omitempty"`
	// Unchecked lists the fields that a checker needs and the code left empty, and Ignored the requests that the code
	// never acted on.
	Unchecked []check.Omission `json:"unchecked,omitempty"`
	Ignored   []check.Ignored  `json:"ignored,omitempty"`
}

func newVerdictJSON(v *check.Verdict, results []cluster.Expectation) verdictJSON {
	out := verdictJSON{
		Safety: v.Safety, ExactlyOnce: v.ExactlyOnce, Linearizable: v.Linearizable,
		Progress: v.Progress != check.No, Violations: violationsToJSON(v.Violations), Judged: v.Judged,
		Unchecked: v.Unchecked, Ignored: v.Ignored,
	}
	if v.Progress == check.Unknown && v.Judges(check.Progress) {
		out.Unjudged = []check.Property{check.Progress}
	}
	for i, covered := range expectedViolations(v.Violations, results) {
		out.Violations[i].Expected = covered
	}
	return out
}

type violationJSON struct {
	Property check.Property `json:"property"`
	Seconds  float64        `json:"at_seconds"`
	Event    uint64         `json:"event"`
	Server   uint16         `json:"server,omitempty"`
	Text     string         `json:"text"`
	// Expected is set if the scenario expects this violation, or one that covers it.
	Expected bool `json:"expected,omitempty"`
	// Causes is the violation's causal chain, earliest first. It's only set with --explain.
	Causes  []chainLine  `json:"causes,omitempty"`
	Against *againstJSON `json:"against,omitempty"`
}

func violationsToJSON(list []check.Violation) []violationJSON {
	lines := make([]violationJSON, len(list))
	for i, x := range list {
		lines[i] = violationJSON{
			Property: x.Property, Seconds: x.At.Duration().Seconds(), Event: uint64(x.Event),
			Server: uint16(x.Server), Text: x.Text, Against: newAgainst(&x.Against),
		}
	}
	return lines
}

// setCauses sets the causal chains of the violation and the event it contradicts.
func (v *violationJSON) setCauses(own, against []netsim.Record, marks story.Marks) {
	v.Causes = chainLines(own, marks)
	if v.Against != nil {
		v.Against.Causes = chainLines(against, marks)
	}
}

// hasMark reports whether either chain names a disabled rule.
func (v *violationJSON) hasMark() bool {
	return anyMarked(v.Causes) || (v.Against != nil && anyMarked(v.Against.Causes))
}

// againstJSON is the event that a violation contradicts.
type againstJSON struct {
	Seconds float64     `json:"at_seconds"`
	Event   uint64      `json:"event"`
	Text    string      `json:"text"`
	Causes  []chainLine `json:"causes,omitempty"`

	at netsim.Time
}

func newAgainst(a *check.Against) *againstJSON {
	if a.Event == 0 {
		return nil
	}
	return &againstJSON{Seconds: a.At.Duration().Seconds(), Event: uint64(a.Event), Text: a.Text, at: a.At}
}

// savedCauses maps each violating or contradicted event to its causal chain.
type savedCauses map[netsim.EventID][]netsim.Record

// save captures the causes of new violations before they're evicted from the session's trace.
func (c savedCauses) save(s *cluster.Session, violations []check.Violation) {
	for _, v := range violations {
		for _, e := range [2]netsim.EventID{v.Event, v.Against.Event} {
			if _, ok := c[e]; !ok && e != 0 {
				c[e] = s.Causes(e, story.ChainReach)
			}
		}
	}
}

// addTo fills in the causal chains of lines, where lines[i] is the JSON form of violations[i].
//
// The marks need replays and clones, so they're left out after an interrupt, or if those are faulty.
func (c savedCauses) addTo(ctx context.Context, played *playedRun, lines []violationJSON, violations []check.Violation) error {
	for i, v := range violations {
		lines[i].setCauses(c[v.Event], c[v.Against.Event], nil)
	}
	if len(violations) == 0 || played.interrupted() || played.replayFault != "" {
		return nil
	}

	marked, err := awaitGuarded(ctx, func(ctx context.Context) ([]violationJSON, error) {
		return c.withMarks(ctx, played.code, played.scenario, violations)
	})
	for i := range marked {
		lines[i].Causes = marked[i].Causes
		lines[i].Against = marked[i].Against
	}
	return err
}

// withMarks returns the violations with their causal chains, in which the events to blame on a disabled rule are
// marked: a violation's last chance or, for a stall, each event that the rule would have changed.
func (c savedCauses) withMarks(ctx context.Context, code cluster.Code, sc *script.Scenario, violations []check.Violation) ([]violationJSON, error) {
	chances, err := findLastChances(ctx, code, sc, violations)
	if err != nil {
		return nil, err
	}
	var stallChains [][]netsim.Record
	for _, v := range violations {
		if v.Property.IsStall() {
			stallChains = append(stallChains, c[v.Event], c[v.Against.Event])
		}
	}
	differences := findDifferences(code, sc, stallChains...)

	lines := violationsToJSON(violations)
	for i, v := range violations {
		line, isStall := &lines[i], v.Property.IsStall()
		marks := chances[i].marks
		if isStall {
			marks, _ = marksFor(code, sc, &v, differences)
		}
		line.setCauses(c[v.Event], c[v.Against.Event], marks)

		switch {
		case line.hasMark():
		case isStall && i == 0:
			line.Causes = withSuspects(line.Causes, code, sc, &v)
		case !isStall && marks != nil:
			line.Causes = prependEvents(line.Causes, "(the last chance to avoid this violation:)", marks, chances[i].record)
		}
	}
	return lines, nil
}

// causesOf replays sc up to its first violation, and returns that violation's causal chain and the event it
// contradicts.
func causesOf(code cluster.Code, sc *script.Scenario) ([]chainLine, *againstJSON, error) {
	s, err := cluster.Open(code, sc, cluster.Options{})
	if err != nil {
		return nil, nil, err
	}
	// Some violations appear only in the final verdict.
	s.AdvanceTo(netsim.Time(sc.Config.For))
	list := check.ByPriority(s.Final().Violations)
	if len(list) == 0 {
		return nil, nil, errors.New("the run did not fail when it was replayed: the code is not deterministic")
	}

	causes := savedCauses{}
	causes.save(s, list[:1])
	lines, err := causes.withMarks(context.Background(), code, sc, list[:1])
	if err != nil {
		return nil, nil, err
	}
	return lines[0].Causes, lines[0].Against, nil
}
