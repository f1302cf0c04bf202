package cli

import (
	"context"
	"errors"
	"maps"
	"slices"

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
}

func newVerdictJSON(v *check.Verdict, results []cluster.Expectation) verdictJSON {
	out := verdictJSON{
		Safety: v.Safety, ExactlyOnce: v.ExactlyOnce, Linearizable: v.Linearizable,
		Progress: v.Progress != check.No, Violations: violationsToJSON(v.Violations), Judged: v.Judged,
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
func (c savedCauses) save(s *cluster.Session) {
	for _, v := range s.Judge().Violations() {
		for _, e := range [2]netsim.EventID{v.Event, v.Against.Event} {
			if _, ok := c[e]; !ok && e != 0 {
				c[e] = s.Causes(e, story.ChainReach)
			}
		}
	}
}

// addTo fills in the causal chains of lines, where lines[i] is the JSON form of violations[i].
//
// Each event that a disabled rule would have changed gets a mark. If the first violation's chains have no marks, addTo
// prepends suspects, which are marked events from elsewhere in the run. Marks and suspects need replays, so they're
// skipped after an interrupt.
func (c savedCauses) addTo(ctx context.Context, played *playedRun, lines []violationJSON, violations []check.Violation) (err error) {
	var marks map[int]story.Marks // by index in violations
	if len(c) > 0 && !played.interrupted() {
		chains := slices.Collect(maps.Values(c))
		marks, err = awaitGuarded(ctx, func(context.Context) (map[int]story.Marks, error) {
			found := findDifferences(played.code, played.scenario, chains...)
			marks := map[int]story.Marks{}
			for i := range violations {
				marks[i], _ = marksFor(played.code, played.scenario, &violations[i], found)
			}
			return marks, nil
		})
	}
	for i, v := range violations {
		lines[i].setCauses(c[v.Event], c[v.Against.Event], marks[i])
	}

	needsSuspects := len(lines) > 0 && !lines[0].hasMark()
	if err != nil || played.interrupted() || !needsSuspects {
		return err
	}
	causes := lines[0].Causes
	longer, err := awaitGuarded(ctx, func(context.Context) ([]chainLine, error) {
		return withSuspects(causes, played.code, played.scenario, &violations[0]), nil
	})
	if err == nil {
		lines[0].Causes = longer
	}
	return err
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
	list := s.Final().Violations
	if len(list) == 0 {
		return nil, nil, errors.New("the run did not fail when it was replayed: the code is not deterministic")
	}

	line := violationsToJSON(list)[0]
	own, against := s.Causes(list[0].Event, story.ChainReach), s.Causes(list[0].Against.Event, story.ChainReach)
	marks, _ := marksFor(code, sc, &list[0], findDifferences(code, sc, own, against))
	line.setCauses(own, against, marks)
	if !line.hasMark() {
		line.Causes = withSuspects(line.Causes, code, sc, &list[0])
	}
	return line.Causes, line.Against, nil
}
