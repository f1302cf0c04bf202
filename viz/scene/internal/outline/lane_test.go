package outline_test

import (
	"fmt"
	"math/rand/v2"
	"slices"
	"strings"
	"testing"
	"time"

	"raftarium/internal/testutil/slow"
	"raftarium/netsim"
	"raftarium/netsim/cluster"
	"raftarium/netsim/cluster/script"
	"raftarium/netsim/cluster/travel"
	"raftarium/raft"
	"raftarium/tests/builtin"
	"raftarium/viz/scene/internal/outline"
)

// randomRun returns a scenario with pauses, crashes and partitions of very different lengths. It ends by isolating S1,
// whose elections then overflow its lane.
func randomRun(t *testing.T, seed uint64) *script.Scenario {
	random := rand.New(rand.NewPCG(seed, 0))
	var text strings.Builder
	fmt.Fprintf(&text, "servers 3\nclients 0\nseed %d\nworkload none\nfor 60s\n", seed)
	text.WriteString("latency 1ms..2ms\nelection 20ms..40ms\nheartbeat 15ms\nwithout pre-vote\n")

	faults := [...][2]string{{"pause s%d", "resume s%d"}, {"crash s%d", "restart s%d"}, {"isolate s%d", "heal # s%d"}}
	lengths := [...]int{1, 10, 200, 600} // in milliseconds
	for at := 200; at < 12_000; at += lengths[random.IntN(len(lengths))] {
		fault, server := faults[random.IntN(len(faults))], 1+random.IntN(3)
		fmt.Fprintf(&text, "at %dms "+fault[0]+"\n", at, server)
		at += lengths[random.IntN(len(lengths))]
		fmt.Fprintf(&text, "at %dms "+fault[1]+"\n", at, server)
	}
	text.WriteString("at 13100ms add s4\nat 14s isolate s1\n")

	sc, err := script.Parse(strings.NewReader(text.String()), "random")
	if err != nil {
		t.Fatalf("parsing the generated scenario: %v", err)
	}
	return sc
}

// observedLanes plays sc as the visualizer does, and returns the lanes of its timeline.
func observedLanes(t *testing.T, sc *script.Scenario) []outline.Lane {
	var timeline outline.Timeline
	var v cluster.View
	observe := func(_ *travel.Future, s *cluster.Session, notes []cluster.Note) {
		for _, n := range notes {
			timeline.Add(n)
		}
		s.View(&v)
		timeline.Observe(&v)
	}
	run, err := travel.Open(builtin.Code(), sc, travel.Options{Cluster: cluster.Options{Narrate: true}, Observe: observe})
	if err != nil {
		t.Fatalf("opening the observed run: %v", err)
	}
	for !run.Advance(netsim.Time(sc.Config.For), 1<<20) {
	}
	return outline.Lanes(&timeline)
}

// realLanes reads every server's state after every event of sc.
func realLanes(t *testing.T, sc *script.Scenario) map[raft.ID][]outline.Span {
	s, err := cluster.Open(builtin.Code(), sc, cluster.Options{})
	if err != nil {
		t.Fatalf("opening the reference run: %v", err)
	}
	lanes := map[raft.ID][]outline.Span{}
	var v cluster.View
	for more := true; more && s.Now() < netsim.Time(sc.Config.For); more = s.Step() {
		s.View(&v)
		for i := range v.Servers {
			server := &v.Servers[i]
			glance := s.Glance(server.ID)
			isCut := server.Up && len(v.Network.Cuts) > 0 && !server.InQuorum
			state := outline.Span{From: v.Now, Term: server.Raft.Term, Role: outline.RoleOf(&glance), Cut: isCut}
			if spans := lanes[server.ID]; len(spans) == 0 || !sameState(spans[len(spans)-1], state) {
				lanes[server.ID] = append(spans, state)
			}
		}
	}
	return lanes
}

func sameState(a, b outline.Span) bool { return a.Role == b.Role && a.Term == b.Term && a.Cut == b.Cut }

func TestLanesShowEveryStateThatLastedLongEnoughToBeSeen(t *testing.T) {
	for seed := range uint64(slow.Count(2, 12)) {
		t.Run(fmt.Sprint("seed ", seed), func(t *testing.T) {
			sc := randomRun(t, seed)
			end := netsim.Time(sc.Config.For)
			lanes := observedLanes(t, sc)
			truth := realLanes(t, sc)
			if got := len(truth[1]); got <= outline.MaxSpans {
				t.Fatalf("S1 has %d states, want more than %d, to overflow its lane", got, outline.MaxSpans)
			}

			for id, states := range truth {
				// A lane that has never overflowed must show even the briefest state.
				visible := netsim.Time(time.Nanosecond)
				if len(states) > outline.MaxSpans {
					visible = end/outline.LaneResolution + 1
				}
				all := outline.Lane{Spans: states}
				for i, want := range states {
					if to := all.End(i, end); to-want.From >= visible {
						checkSpan(t, fmt.Sprintf("S%d", id), &lanes[id-1], want, to, end)
					}
				}
			}
		})
	}
}

// checkSpan checks that lane shows want from its start until to. end is the end of the run.
func checkSpan(t *testing.T, name string, lane *outline.Lane, want outline.Span, to, end netsim.Time) {
	t.Helper()
	i := slices.Index(lane.Spans, want)
	if i < 0 {
		t.Fatalf("%s: the timeline's lane lacks the state %+v, which lasted until %v, want a span for every state of that length", name, want, to)
	}
	if got := lane.End(i, end); got != to {
		t.Fatalf("%s: the lane's span %+v ends at %v, want %v, as in the run", name, want, got, to)
	}
}
