package picture_test

import (
	"html"
	"strings"
	"testing"

	"raftarium/internal/testutil/testdata/stale"
	"raftarium/netsim"
	"raftarium/netsim/cluster/travel"
	"raftarium/tests/builtin"
	"raftarium/viz/picture"
)

// svgAfter draws a run just after the given event.
func svgAfter(t *testing.T, v picture.View, r stale.Run, event netsim.EventID) string {
	t.Helper()
	s, err := v.Open(t.Context(), builtin.Code(), r.Scenario, travel.Moment{Events: event, At: r.First.At}, true)
	if err != nil {
		t.Fatalf("playing up to event %d: %v", event, err)
	}
	p, err := v.Draw(t.Context(), s)
	if err != nil {
		t.Fatalf("drawing the %s view: %v", v.Name, err)
	}
	var svg strings.Builder
	if err := p.WriteSVG(&svg); err != nil {
		t.Fatalf("writing the %s view: %v", v.Name, err)
	}
	return svg.String()
}

func TestPicturesShowAStaleReadFromItsReturn(t *testing.T) {
	stale.Each(t, builtin.Code(), func(t *testing.T, r stale.Run) {
		for _, v := range picture.Views() {
			if v.Name != "cluster" && v.Name != "space-time" {
				continue
			}
			for event, want := range map[netsim.EventID]bool{r.First.Event - 1: false, r.First.Event: true} {
				if got := strings.Contains(strings.ToLower(svgAfter(t, v, r, event)), "linearizability"); got != want {
					t.Errorf("after event %d, the %s view names linearizability: %t, want %t", event, v.Name, got, want)
				}
			}
		}
	})
}

func TestCausesDrawsTheViolationWithItsNumberInTheReport(t *testing.T) {
	stale.EachOvertaken(t, builtin.Code(), func(t *testing.T, r stale.Run) {
		for i, v := range r.All[:2] {
			chain, _, err := picture.Causes(t.Context(), builtin.Code(), r.Scenario, i+1, netsim.Time(r.Scenario.Config.For))
			if err != nil {
				t.Fatalf("drawing violation %d: %v", i+1, err)
			}
			var svg strings.Builder
			if err := chain.WriteSVG(&svg); err != nil {
				t.Fatalf("writing violation %d: %v", i+1, err)
			}
			if !strings.Contains(html.UnescapeString(svg.String()), string(v.Property)) {
				t.Errorf("the picture of violation %d doesn't name %q, want it to", i+1, v.Property)
			}
		}
	})
}
