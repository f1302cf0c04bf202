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

// This file turns the results of an inquiry into lines. A chain is a list of events of which each has caused the
// next. A mark on an event names the disabled rules that would have changed it.

// lines returns the story: the causes, the contradicted event and the evidence in the order of their events, and
// then the violation. s must stand at the violation.
func (q *inquiry) lines(s *cluster.Session) (lines []Line) {
	causes, cut := q.causes(s)
	for _, c := range causes {
		lines = append(lines, c.line())
	}
	if cut {
		lines[0].explain("Its earlier causes are left out.")
	}

	v := &q.violation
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
	return append(lines, Line{At: v.At, Event: v.Event, Kind: Violated, Server: v.Server, Times: 1, Text: title, Detail: v.Text})
}

// causes returns the causes of the violation, and then those of the contradicted event. cut means that the
// former lack their beginning.
func (q *inquiry) causes(s *cluster.Session) (causes []Cause, cut bool) {
	marks, firstOfEachRule := Mark(s.Config(), s.Differences())
	causes, cut = Chain(q.chain, marks) // joins equal events in a row, and keeps only the newest causes

	// The chains may share their first events, which the story tells only once.
	told := map[netsim.EventID]bool{}
	for _, c := range causes {
		for _, r := range c.Records {
			told[r.ID] = true
		}
	}
	untold := slices.DeleteFunc(slices.Clone(q.contradictedChain), func(r netsim.Record) bool { return told[r.ID] })
	others, _ := Chain(untold, marks)
	causes = append(causes, others...)

	// If the missing rule prevents an event, no chain leads through its effect.
	chainsHaveMark := slices.ContainsFunc(causes, func(c Cause) bool { return len(c.Without) > 0 })
	if q.comparesAllEvents() && !chainsHaveMark {
		causes = append(causes, q.marksOutsideChains(marks, firstOfEachRule)...)
	}
	return causes, cut
}

// marksOutsideChains returns a cause for a few of the recent events with a mark: the first one of each rule, the
// last one at the server of the violation, and the last one of all.
func (q *inquiry) marksOutsideChains(all, firstOfEachRule Marks) (causes []Cause) {
	var marked []netsim.Record
	for _, id := range slices.Sorted(maps.Keys(all)) {
		if r := q.recent.get(id); r != nil {
			marked = append(marked, *r)
		}
	}
	for _, r := range Suspects(marked, firstOfEachRule, q.violation.Server) {
		causes = append(causes, Cause{Records: []netsim.Record{r}, Text: cluster.Describe(&r), Without: all[r.ID]})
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

func violationTitle(s *cluster.Session, p check.Property) string {
	switch {
	case s.Config().Bug != "": // the user must find the property
		return "violation of a property"
	case !slices.Contains(check.Properties(), p): // of a recording
		return "failure: " + p.InSentence()
	}
	return "violation of " + p.InSentence()
}
