package scene

import (
	"slices"
	"strings"
	"testing"

	"raftarium/netsim"
	"raftarium/raft"
	"raftarium/viz/draw"
	"raftarium/viz/ui"
)

func TestCausesAreMarked(t *testing.T) {
	f := partitionView()
	diamonds := func(p *shot) (n int) {
		for _, c := range p.list.Cmds {
			if c.Op == draw.OpPolygon && c.Fill == ui.Dark.Danger {
				n++
			}
		}
		return n
	}
	without := diamonds(take(&f.v, 1440, 900, Options{}, nil))
	for _, cause := range []Thing{ThingServer(2), ThingClient(1), ThingCell(2, 19), ThingMessage(f.v.InFlight[0].ID), ThingMessage(f.v.Lost[0].ID)} {
		p := take(&f.v, 1440, 900, Options{Causes: []Thing{cause}}, nil)
		if n, words := diamonds(p)-without, p.tree.Find(cause.ID()).Value; n != 1 || !strings.HasSuffix(words, "a cause of the violation") {
			t.Errorf("%s has %d marks and says %q", cause.ID(), n, words)
		}
	}
}

func TestNodesLeadToTheirThingsUntilTheNextFrame(t *testing.T) {
	s := new(Scratch)
	for _, n := range take(&partitionView().v, 1440, 900, Options{}, s).tree.Nodes {
		if got := s.Thing(n.ID); got != ParseThing(n.ID) {
			t.Errorf("%s stands for %+v", n.ID, got)
		}
	}
	if s.Begin(); s.Thing("server/1") != (Thing{}) {
		t.Error("Begin keeps the things")
	}
}

func TestTimesInTheInspectorAreLinks(t *testing.T) {
	f := split(3, []int{1}, []int{2, 3})
	f.send("s2", "s3", 50, &raft.AppendEntries{Term: 1})
	m := &f.v.InFlight[0]
	m.Cause = 70
	for thing, want := range map[Thing][]instant{
		{}:                 nil,
		ThingMessage(m.ID): {{70, m.Sent}, {0, m.Due}},
		ThingServer(2):     {{77, 950 * ms}},
		ThingLink(endpoint("s1"), endpoint("s2")): {{0, 900 * ms}, {0, 900 * ms}},
	} {
		fr := f.frame(Options{Selected: thing, Event: netsim.Record{ID: 77, At: 950 * ms, Kind: netsim.Written}})
		fr.Inspector(draw.Rect{W: 316, H: 900}, 0)
		var got []instant
		for _, n := range fr.Tree.Nodes {
			if event, at, ok := fr.Scratch.Instant(n.ID); ok != (n.Role == ui.RoleButton) {
				t.Errorf("%q is a %s; link: %v", n.Label, n.Role, ok)
			} else if ok {
				got = append(got, instant{event, at})
			}
		}
		if !slices.Equal(got, want) {
			t.Errorf("%q links to %v, want %v", thing.ID(), got, want)
		}
	}
}
