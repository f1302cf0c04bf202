package picture_test

import (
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
