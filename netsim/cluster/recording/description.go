package recording

import (
	"slices"
	"strconv"
	"strings"

	"raftarium/netsim/cluster"
	"raftarium/netsim/cluster/check"
	"raftarium/netsim/cluster/recording/tape"
)

// description collects the run's metadata from annotation events.
type description struct {
	timeline *timeline
	budget   *budget
	playback *cluster.Playback
	servers  []server // read-only

	result       Recording
	judged       []check.Property
	seed         uint64
	sessionLimit int
}

// annotate handles an annotation event, whose Server may be tape.None.
func (d *description) annotate(e *tape.Event) {
	if e.Kind == tape.Print { // prints are frequent, so the player escapes them on demand
		d.remark(e, nil)
		return
	}

	d.budget.annotations++
	text := d.budget.escape(e.Text)
	switch e.Kind {
	case tape.Judged:
		d.judged = append(d.judged, check.Property(text))
	case tape.Seed:
		d.seed, _ = strconv.ParseUint(text, 10, 64) // for display only
	case tape.Unread:
		d.playback.Unread = append(d.playback.Unread, text)
	case tape.Unordered:
		d.playback.Unordered = text
	case tape.Sessions:
		d.sessionLimit = max(e.N, 0)
	case tape.Remark:
		if d.result.Title == "" {
			d.result.Title = text
		} else {
			d.result.Remarks = append(d.result.Remarks, text)
		}
	case tape.Found:
		d.addFailure(e, check.Property(text))
	case tape.Evidence, tape.Gap:
		d.remark(e, nil)
	}
}

// noteFirstLeader is called for each new state of a real process.
func (d *description) noteFirstLeader(st *tape.State) {
	if st.Role == tape.Leader && d.result.FirstLeader == 0 {
		d.result.FirstLeader = d.timeline.stepTime
	}
}

// passed returns the verdict on a whole run of real processes. Its recording lists linearizability as judged only if the
// checkers saw everything and decided it. But a recording that was cut short lacks any failure that they found later.
func (d *description) passed() check.Answer {
	isCutShort := slices.ContainsFunc(d.result.Remarks, func(remark string) bool { return strings.HasPrefix(remark, tape.CutShort) })
	switch {
	case d.result.Failure != nil:
		return check.No
	case isCutShort || !slices.Contains(d.judged, check.Linearizability):
		return check.Unknown
	}
	return check.Yes
}

// addFailure stores e's finding. If a property was violated, it also attaches the violation to a step.
func (d *description) addFailure(e *tape.Event, violated check.Property) {
	f := e.Finding
	f.Rule = d.budget.escape(f.Rule)
	f.Section = d.budget.escape(f.Section)
	f.Text = d.budget.escape(f.Text)
	for i := range f.Lines {
		f.Lines[i] = d.budget.escape(f.Lines[i])
	}
	d.result.Failure = f

	if violated != "" {
		d.remark(e, &check.Violation{Property: violated, Server: serverID(e.Server), Text: strings.TrimSuffix(f.Text, ".")})
	}
}

// remark attaches e to a step of its server, falling back to any running server.
func (d *description) remark(e *tape.Event, failure *check.Violation) {
	owner := e.Server
	if owner == tape.None || d.servers[owner].down {
		owner = slices.IndexFunc(d.servers, func(s server) bool { return !s.down })
	}
	if owner >= 0 {
		d.timeline.ensureStep(&d.servers[owner])
		*d.timeline.remarks.add() = remark{kind: e.Kind, server: serverID(e.Server), text: e.Text, failure: failure}
		d.budget.spend(textWork(len(e.Text)))
	}
}
