package shell

import (
	"fmt"
	"slices"
	"strings"
	"testing"

	"raftarium/internal/testutil/expect"
	"raftarium/internal/testutil/slow"
	"raftarium/viz/draw"
	"raftarium/viz/internal/panel/charts"
)

// written returns the place of a text on the stage.
func (r *rig) written(words string) draw.Point {
	r.t.Helper()
	i := slices.IndexFunc(r.list.Cmds, func(c draw.Cmd) bool {
		return c.Op == draw.OpText && r.areas.Stage.Contains(c.Center) && strings.Contains(c.Text, words)
	})
	if i < 0 {
		r.t.Fatalf("the stage shows %q, want %q in one text", r.textsIn(r.areas.Stage), words)
	}
	return r.list.Cmds[i].Center
}

// splitAfterPreVote is a run in which S2 and S4 both win a pre-vote, and then get two votes each.
const splitAfterPreVote = `clients 0
seed 3
latency 8ms..16ms
for 4s
at 10ms latency s2 s3 5ms
at 10ms latency s4 s5 5ms
at 10ms latency s2 s5 30ms
at 10ms latency s4 s3 30ms
at 10ms latency s2 s4 30ms
at 10ms cut s1 -> s2
at 10ms cut s1 -> s4
at 20ms timeout s2 s4
at 130ms heal`

func TestSpaceTimeNamesVotesAndCutLinks(t *testing.T) {
	r := openChart(t, wide, splitAfterPreVote, "125ms", "#")
	r.Apply(charts.SetWindow{To: 16e7})
	for _, words := range []string{"pre-vote? term 1", "would vote", "yes", "cannot reach S2 S4"} {
		r.shows("Escape").written(words)
	}
	expect.Equal(t, "S2's role", r.node("server/2").Value, "candidate")
	r.Apply(charts.SetWindow{To: 1e7})
	expect.Equal(t, "S2's role while the playhead is out of view", r.shows("Escape").node("server/2").Value, "")
}

func TestASpaceTimeTooltipCoversNoLaneOnAPhone(t *testing.T) {
	r := openChart(t, draw.Point{X: 360, Y: 740}, splitAfterPreVote, "125ms", "#")
	r.move(r.find("space/event/", "S3 gets from S2").Rect.Center())
	r.written("may be related")
	if at := r.written(" · S"); at.Y > r.charts.Plot().Area.Y {
		t.Errorf("the event's tooltip is at y=%v, want it above the plot's top at y=%v", at.Y, r.charts.Plot().Area.Y)
	}
}

func TestHistoriesSayWhichTimeAndOperationsTheirVerdictCovers(t *testing.T) {
	r := openChart(t, wide, "workload none\nfor 2s\nat 1s put c1 x a\nat 1.5s crash all\nat 1.6s put c2 x b", "2s", "$")
	r.find("history/finding", "is linearizable up to 2.000 s")
	r.find("history/finding", "includes 1 of the 2 operations")

	r = openChart(t, wide, "stale-read", "1s", "$")
	r.written("ms later")
	r.find("history/finding", "began (at 0.")
	r.must(r.Seek("0s"))
	r.shows("Escape").find("history/finding", "s on, later in this run")
}

func TestSpaceTimeShowsTheCausesOfAStaleLeaseRead(t *testing.T) {
	r := openChart(t, wide, "lease-broken", "1s", "$")
	r.clickAt(r.find("history/operation/", "get →").Rect.Center())
	r.shows("#").written("contradicted later")
	r.find("space/event/", "gets from S1")
}

func TestSpaceTimeNamesACutLinkToAnyClient(t *testing.T) {
	openChart(t, draw.Point{X: 1920, Y: 1080}, "servers 3\nclients 8\nworkload none\nfor 1s\nat 0s cut s1 -> c8", "1s", "#").written("cannot reach C8")
}

func TestTwoFuturesArePresentedOnALargeScreen(t *testing.T) {
	openChart(t, draw.Point{X: 3840, Y: 2160}, "figure-8", "2s", "F2").shows("%").written("A doesn't have that event")
}

func TestTwoFuturesClaimNoEqualityBeforeTheComparison(t *testing.T) {
	slow.Test(t, "needs a large run")
	r := openChart(t, wide, "for 1s", "1s", "Escape")
	r.must(r.Seek("500ms"))
	r.mustDo("crash all")
	r.must(r.Seek("15s"))
	for r.key("%"); r.dirty; r.tick(1) {
		if n := r.tree.Find("pair/equal"); n != nil {
			t.Fatalf("the table says %q, want no claim until the comparison ends", n.Label)
		}
	}
	r.find("pair/now", "Differences at 15.000 s")
}

func TestSpaceTimeLabelsARetryOnTheLaneOfItsClient(t *testing.T) {
	for _, size := range []draw.Point{laptop, handset} {
		t.Run(fmt.Sprintf("%vx%v", size.X, size.Y), func(t *testing.T) {
			labels := 0
			for seed := range slow.Count(3, 20) {
				r := openChart(t, size, fmt.Sprintf("seed %d\nworkload none\nfor 2s\nat 1s fire 5 x from A", seed), "1.2s", "#")
				r.Apply(charts.SetWindow{From: 998e6, To: 1030e6})
				for _, c := range r.shows("Escape").list.Cmds {
					op, _, isRetry := strings.Cut(c.Text, " · try ")
					if !isRetry {
						continue
					}
					labels++
					if bar := r.written(op); max(c.Center.Y-bar.Y, bar.Y-c.Center.Y) > 1 {
						t.Errorf("seed %d: %q is at y=%v, want it within 1 point of its bar at y=%v", seed, c.Text, c.Center.Y, bar.Y)
					}
				}
			}
			if labels == 0 {
				t.Error("no retry has a label, want at least one")
			}
		})
	}
}
