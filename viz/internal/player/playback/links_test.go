package playback

import (
	"fmt"
	"slices"
	"testing"

	"raftarium/internal/testutil/expect"
	"raftarium/internal/testutil/testdata/stale"
	"raftarium/netsim"
	"raftarium/netsim/cluster/check"
	"raftarium/netsim/cluster/story"
	"raftarium/tests/builtin"
)

// playerAfter returns a player whose playhead is just after the given event.
func playerAfter(t *testing.T, text string, event netsim.EventID) *Player {
	t.Helper()
	p, _ := load(t, text, 1<<20)
	p.Jump(func() { p.Travel.SeekEvent(event) }, Arrival{})
	finishSeek(p)
	return p
}

// numberIn returns the number of the violation in list that about names, or 0.
func numberIn(list []check.Violation, about story.Subject) int {
	return check.FindViolation(list, about.Violation, about.Event) + 1
}

// The run has a stale read in event 233, and two repeated writes in event 282. Up to 0.18.0, the writes came first.
func TestALinkExplainsTheViolationThatItsAuthorMeant(t *testing.T) {
	all := playerAfter(t, stale.ThenRepeat, 282).NamedViolations
	for _, c := range []struct {
		name      string
		position  netsim.EventID
		about     story.Subject
		hasDigest bool
		want      int
	}{
		{"shared by 0.18.0 at the first write", 282, story.Subject{Violation: 1}, true, 2},
		{"the same without a digest", 282, story.Subject{Violation: 1}, false, 1},
		{"the same with the read's event", 282, story.Subject{Violation: 1, Event: 233}, true, 1},
		{"shared after the writes", 283, story.Subject{Violation: 1}, true, 1},
		{"shared by 0.19.0 at the read", 233, story.Subject{Violation: 1}, true, 1},
		{"shared by 0.19.0 at the first write", 282, story.Subject{Violation: 2}, true, 2},
		{"shared by 0.19.0 at the second write", 282, story.Subject{Violation: 3}, true, 3},
		{"0.18.0's report of the first write", 281, story.Subject{Violation: 1}, true, 2},
		{"0.18.0's report of the read", 232, story.Subject{Violation: 3}, true, 1},
		{"0.19.0's report of the first write, or 0.18.0's of the second", 281, story.Subject{Violation: 2}, true, 2},
		{"0.19.0's report of the second write", 281, story.Subject{Violation: 3}, true, 3},
	} {
		p := playerAfter(t, stale.ThenRepeat, c.position)
		expect.Equal(t, c.name+": the violation explained", numberIn(all, p.LinkedViolation(c.about, c.hasDigest)), c.want)
	}
}

func TestLinksToEachViolationKeepTheirMeaning(t *testing.T) {
	stale.EachOvertaken(t, builtin.Code(), func(t *testing.T, r stale.Run) {
		for i, v := range r.All[:min(len(r.All), 6)] {
			about := story.Subject{Violation: i + 1}
			linked := playerAfter(t, r.Text, v.Event-1).LinkedViolation(about, true)
			expect.Equal(t, fmt.Sprintf("the violation that a report's link to number %d explains", i+1), numberIn(r.All, linked), i+1)

			p := playerAfter(t, r.Text, v.Event)
			oldNumber := slices.Index(p.World.Judge().Violations(), v) + 1
			namesNextEvent := oldNumber > 0 && r.All[oldNumber-1].Event == v.Event+1
			if oldNumber == 0 || namesNextEvent {
				continue
			}
			got := numberIn(r.All, p.LinkedViolation(story.Subject{Violation: oldNumber}, true))
			what := fmt.Sprintf("the event that a link explains if 0.18.0 shared it at its violation %d", oldNumber)
			expect.Equal(t, what, r.All[got-1].Event, v.Event)
		}
	})
}

// A user opens a report's link, plays on to a later violation, and reloads the page.
func TestANewLinkIsNotMistakenForAnOldOne(t *testing.T) {
	p := playerAfter(t, stale.ThenRepeat, 282)
	saved := p.SubjectForLink(story.Subject{Violation: 1})
	expect.Equal(t, "the violation explained after a reload", numberIn(p.NamedViolations, p.LinkedViolation(saved, true)), 1)
}
