package playback

import (
	"testing"

	"raftarium/internal/testutil/expect"
	"raftarium/internal/testutil/testdata/stale"
	"raftarium/netsim"
	"raftarium/netsim/cluster/story"
	"raftarium/tests/builtin"
)

func TestPlayPausesAtEachViolationAndExplainsThatOne(t *testing.T) {
	stale.Each(t, builtin.Code(), func(t *testing.T, r stale.Run) {
		const allEvents = 1 << 20
		end := netsim.Time(r.Scenario.Config.For)
		p, _ := load(t, r.Text, 100)
		p.AdvanceTo(end, allEvents)
		expect.Equal(t, "the event of the first pause", p.View.Events, r.First.Event)

		var links []string
		var pauses []netsim.EventID
		for ; p.View.Now < end; p.AdvanceTo(end, allEvents) {
			expect.Equal(t, "the event of the violation on the card", p.Violation().Event, p.View.Events)
			links = append(links, p.ViolationSubject(p.AlarmIndex).String())
			pauses = append(pauses, p.View.Events)
		}

		for i, link := range links {
			about, err := story.ParseSubject(link)
			if err != nil {
				t.Fatalf("parsing %q: %v", link, err)
			}
			teller := story.New(p.Travel.Copy(about.Before), about, p.View.Events)
			teller.Work(allEvents)
			lines := teller.Lines()
			if len(lines) == 0 {
				t.Fatalf("%s has no explanation, want one", link)
			}
			expect.Equal(t, "the last event in the explanation of "+link, lines[len(lines)-1].Event, pauses[i])
		}
	})
}
