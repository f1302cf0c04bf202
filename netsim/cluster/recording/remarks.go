package recording

import (
	"slices"
	"strconv"
	"strings"

	"raftarium/netsim/cluster/check"
	"raftarium/netsim/cluster/recording/tape"
)

// annotate handles an event that describes the run, and may belong to no server.
func (b *builder) annotate(e *tape.Event) {
	if e.Kind == tape.Print { // prints are frequent, so the player escapes them on demand
		b.remark(e, nil)
		return
	}

	b.budget.annotations++
	text := b.budget.visible(e.Text)
	switch e.Kind {
	case tape.Judged:
		b.judged = append(b.judged, check.Property(text))
	case tape.Seed:
		b.seed, _ = strconv.ParseUint(text, 10, 64) // it is only displayed
	case tape.Unread:
		b.playback.Unread = append(b.playback.Unread, text)
	case tape.Unordered:
		b.playback.Unordered = text
	case tape.Sessions:
		b.sessionLimit = max(e.N, 0)
	case tape.Remark:
		if b.result.Title == "" {
			b.result.Title = text
		} else {
			b.result.Remarks = append(b.result.Remarks, text)
		}
	case tape.Found:
		b.addFailure(e, check.Property(text))
	case tape.Evidence, tape.Gap:
		b.remark(e, nil)
	}
}

// addFailure stores the finding of e. If it violates a property, a step shows it too.
func (b *builder) addFailure(e *tape.Event, violated check.Property) {
	f := e.Finding
	f.Rule = b.budget.visible(f.Rule)
	f.Section = b.budget.visible(f.Section)
	f.Text = b.budget.visible(f.Text)
	for i := range f.Lines {
		f.Lines[i] = b.budget.visible(f.Lines[i])
	}
	b.result.Failure = f

	if violated != "" {
		b.remark(e, &check.Violation{Property: violated, Server: serverID(e.Server), Text: strings.TrimSuffix(f.Text, ".")})
	}
}

// remark adds an event to a step of its server, or else of any running server.
func (b *builder) remark(e *tape.Event, failure *check.Violation) {
	owner := e.Server
	if owner == tape.None || b.servers[owner].down {
		owner = slices.IndexFunc(b.servers, func(s server) bool { return !s.down })
	}
	if owner >= 0 {
		b.ensureStep(&b.servers[owner])
		*b.remarks.add() = remark{kind: e.Kind, server: serverID(e.Server), text: e.Text, failure: failure}
		b.budget.spend(textWork(len(e.Text)))
	}
}
