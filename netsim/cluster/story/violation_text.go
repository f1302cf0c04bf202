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
)

// This file turns a violationTracer's results into lines. See chain.go for chains and marks.

// lines returns the causes, the contradicted event and the evidence, in event order, followed by the violation. s must
// be positioned at the violation.
func (vt *violationTracer) lines(s *cluster.Session) (lines []Line) {
	causes, cut := vt.causes(s)
	for _, c := range causes {
		l := c.line()
		if l.Event == vt.lastChance.Event {
			l.explain("It was the last chance to avoid this violation.")
		}
		lines = append(lines, l)
	}
	if cut {
		lines[0].explain("Earlier causes are not shown.")
	}

	v := &vt.violation
	if a := &v.Against; a.Event != 0 {
		l := Line{At: a.At, Event: a.Event, Text: a.Text, Detail: "The violation contradicts this.", Times: 1, Contradicted: true}
		if i := slices.IndexFunc(lines, func(l Line) bool { return l.Event == a.Event }); i >= 0 {
			l.Server = lines[i].Server
		}
		lines = append(lines, l)
	}
	for _, e := range s.Evidence() {
		lines = append(lines, Line{At: e.At, Event: e.ID, Server: e.Server, Text: e.Text, Times: 1})
	}

	slices.SortStableFunc(lines, func(a, b Line) int { return cmp.Compare(a.Event, b.Event) })
	title := violationTitle(s, v.Property)
	detail := v.Text
	if s.Config().Bug != "" { // the checker's sentence would give the rule away
		detail = fmt.Sprintf("It happens in event %d", v.Event)
	}
	return append(lines, Line{At: v.At, Event: v.Event, Kind: Violated, Server: v.Server, Times: 1, Text: title, Detail: detail})
}

// causes returns the violation's causes, followed by the contradicted event's. cut means that the violation's earliest
// causes were dropped.
func (vt *violationTracer) causes(s *cluster.Session) (causes []Cause, cut bool) {
	marks, firstOfEachRule := Mark(s.Config(), vt.blamed)
	causes, cut = Chain(vt.chain, marks) // merges repeats, and keeps only the latest causes

	// The two chains may share a prefix, which should appear only once.
	told := map[netsim.EventID]bool{}
	for _, c := range causes {
		for _, r := range c.Records {
			told[r.ID] = true
		}
	}
	untold := slices.DeleteFunc(slices.Clone(vt.contradictedChain), func(r netsim.Record) bool { return told[r.ID] })
	others, _ := Chain(untold, marks)
	causes = append(causes, others...)

	// If disabling the rule prevented an event, the effect won't be on any chain.
	chainsHaveMark := slices.ContainsFunc(causes, func(c Cause) bool { return len(c.Without) > 0 })
	knowsAllMarks := vt.comparesAllEvents() || vt.lastChance.Event != 0
	if knowsAllMarks && !chainsHaveMark {
		causes = append(causes, vt.marksOutsideChains(marks, firstOfEachRule)...)
	}
	return causes, cut
}

// marksOutsideChains returns a Cause for each recent marked event that Suspects selects.
func (vt *violationTracer) marksOutsideChains(all, firstOfEachRule Marks) (causes []Cause) {
	var marked []netsim.Record
	for _, id := range slices.Sorted(maps.Keys(all)) {
		if r := vt.recent.get(id); r != nil {
			marked = append(marked, *r)
		}
	}
	for _, r := range Suspects(marked, firstOfEachRule, vt.violation.Server) {
		causes = append(causes, Cause{Records: []netsim.Record{r}, Text: cluster.Describe(&r), Without: all[r.ID]})
	}
	return causes
}

func (c *Cause) line() Line {
	r := &c.Records[0]
	l := Line{At: r.At, Event: r.ID, Server: actor(r), Text: c.Text, Times: len(c.Records)}
	if l.Times > 1 {
		l.explain(lastTime(&c.Records[l.Times-1]))
	}
	if len(c.Without) > 0 {
		l.Kind = Departed
		l.explain(fmt.Sprintf("With %s on, this event would have had a different result.", strings.Join(c.Without, " or ")))
	}
	return l
}

func violationTitle(s *cluster.Session, p check.Property) string {
	switch {
	case s.Config().Bug != "": // the user must find the property
		return "violation of a property"
	case !slices.Contains(check.Properties(), p): // a failure specific to a recording
		return "failure: " + p.InSentence()
	}
	return "violation of " + p.InSentence()
}
