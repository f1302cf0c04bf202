package findings

import (
	"context"
	"errors"

	"raftarium/netsim"
	"raftarium/netsim/cluster"
	"raftarium/netsim/cluster/check"
	"raftarium/netsim/cluster/script"
	"raftarium/netsim/cluster/story"
)

// ViolationJSON is a violation as `run` and `hunt` report it.
type ViolationJSON struct {
	Property check.Property `json:"property"`
	Seconds  float64        `json:"at_seconds"`
	Event    uint64         `json:"event"`
	Server   uint16         `json:"server,omitempty"`
	Text     string         `json:"text"`
	// Expected is set if the scenario expects this violation, or one that covers it.
	Expected bool `json:"expected,omitempty"`
	// Causes is the violation's causal chain, earliest first. It's only set with --explain.
	Causes  []ChainLine  `json:"causes,omitempty"`
	Against *AgainstJSON `json:"against,omitempty"`
}

// ViolationsToJSON returns the JSON form of each violation, without its causes.
func ViolationsToJSON(list []check.Violation) []ViolationJSON {
	lines := make([]ViolationJSON, len(list))
	for i, x := range list {
		lines[i] = ViolationJSON{
			Property: x.Property, Seconds: x.At.Duration().Seconds(), Event: uint64(x.Event),
			Server: uint16(x.Server), Text: x.Text, Against: NewAgainst(&x.Against),
		}
	}
	return lines
}

// setCauses sets the causal chains of the violation and the event it contradicts.
func (v *ViolationJSON) setCauses(own, against []netsim.Record, marks story.Marks) {
	v.Causes = chainLines(own, marks)
	if v.Against != nil {
		v.Against.Causes = chainLines(against, marks)
	}
}

// HasMark reports whether either chain names a disabled rule.
func (v *ViolationJSON) HasMark() bool {
	return anyMarked(v.Causes) || (v.Against != nil && anyMarked(v.Against.Causes))
}

// AgainstJSON is the event that a violation contradicts.
type AgainstJSON struct {
	Seconds float64     `json:"at_seconds"`
	Event   uint64      `json:"event"`
	Text    string      `json:"text"`
	Causes  []ChainLine `json:"causes,omitempty"`

	At netsim.Time `json:"-"`
}

// NewAgainst returns the JSON form of a, or nil if the violation contradicts no event.
func NewAgainst(a *check.Against) *AgainstJSON {
	if a.Event == 0 {
		return nil
	}
	return &AgainstJSON{Seconds: a.At.Duration().Seconds(), Event: uint64(a.Event), Text: a.Text, At: a.At}
}

// SavedCauses maps each violating or contradicted event to its causal chain.
type SavedCauses map[netsim.EventID][]netsim.Record

// Save captures the causes of new violations before they're evicted from the session's trace.
func (c SavedCauses) Save(s *cluster.Session, violations []check.Violation) {
	for _, v := range violations {
		for _, e := range [2]netsim.EventID{v.Event, v.Against.Event} {
			if _, ok := c[e]; !ok && e != 0 {
				c[e] = s.Causes(e, story.ChainReach)
			}
		}
	}
}

// Fill sets the unmarked causal chains of lines, where lines[i] is the JSON form of violations[i].
func (c SavedCauses) Fill(lines []ViolationJSON, violations []check.Violation) {
	for i, v := range violations {
		lines[i].setCauses(c[v.Event], c[v.Against.Event], nil)
	}
}

// WithMarks returns the violations with their causal chains, in which the events to blame on a disabled rule are
// marked: a violation's last chance or, for a stall, each event that the rule would have changed.
func (c SavedCauses) WithMarks(ctx context.Context, code cluster.Code, sc *script.Scenario, violations []check.Violation) ([]ViolationJSON, error) {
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

	lines := ViolationsToJSON(violations)
	for i, v := range violations {
		line, isStall := &lines[i], v.Property.IsStall()
		marks := chances[i].marks
		if isStall {
			marks, _ = marksFor(code, sc, &v, differences)
		}
		line.setCauses(c[v.Event], c[v.Against.Event], marks)

		switch {
		case line.HasMark():
		case isStall && i == 0:
			line.Causes = withSuspects(line.Causes, code, sc, &v)
		case !isStall && marks != nil:
			line.Causes = prependEvents(line.Causes, "(the last chance to avoid this violation:)", marks, chances[i].record)
		}
	}
	return lines, nil
}

// CausesOf replays sc up to its first violation, and returns that violation's causal chain and the event it
// contradicts.
func CausesOf(code cluster.Code, sc *script.Scenario) ([]ChainLine, *AgainstJSON, error) {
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

	causes := SavedCauses{}
	causes.Save(s, list[:1])
	lines, err := causes.WithMarks(context.Background(), code, sc, list[:1])
	if err != nil {
		return nil, nil, err
	}
	return lines[0].Causes, lines[0].Against, nil
}
