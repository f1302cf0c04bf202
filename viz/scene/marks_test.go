package scene

import (
	"slices"
	"strings"
	"testing"

	"raftarium/netsim"
	"raftarium/netsim/cluster"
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

func TestCellsShowTheirTermAndOverwrittenEntries(t *testing.T) {
	f := newFake(1, 0, 0)
	f.log(1, log("5:x=a 8:x=b"), 2)
	f.server(1).Overwritten = log("5:x=a 6:y=1 7:y=2") // the first was restored
	fr := f.frame(Options{})
	g := fr.Logs(draw.Rect{W: 900, H: 200}, LogScroll{})
	var got []string
	for _, x := range textsOf(fr.List) {
		if g.Cells.Contains(x.rect.Center()) {
			got = append(got, x.text)
		}
	}
	if want := []string{"5", "x=a", "6", "y=1", "8", "x=b", "7", "y=2", "discarded y=2 of term 7"}; !slices.Equal(got, want) {
		t.Errorf("the row shows %q, want %q", got, want)
	}
	if got := fr.Tree.Find("cell/1/2").Value; got != "x=b, term 8, committed, replaced y=1 of term 6" {
		t.Errorf("the second cell says %q", got)
	}
}

// firstCommitted is a ledger in which only entry 1 of term 1 is committed.
type firstCommitted struct{ cluster.Ledger }

func (firstCommitted) CommittedTerm(i raft.Index) raft.Term {
	if i == 1 {
		return 1
	}
	return 0
}

func TestNotesAtTheEndOfRows(t *testing.T) {
	full := log("1:x=a 2:x=b 2:x=c")
	for want, change := range map[string]func(f *fake){
		"2 of 3 store entry 3, but its term is old": func(*fake) {},
		"1 of 3 store entry 3: no majority":         func(f *fake) { f.server(2).Durable = 2 },
		"lacks 1 committed entry":                   func(*fake) {},
		"differs from S1 at entry 2":                func(f *fake) { f.log(3, log("1:x=a 3:y=1 3:y=2 3:y=3"), 1) },
		"knows of no commit yet":                    func(f *fake) { f.log(3, full, 0) },
		"crashed: this log is on its disk":          func(f *fake) { f.forget(2) },
	} {
		f := newFake(3, 0, 0)
		f.v.Ledger, f.v.Stats.Committed = firstCommitted{}, 1
		f.log(1, full, 1)
		f.log(2, full, 1)
		f.lead(1, 4, 2, 3)
		change(f)
		fr := f.frame(Options{Labels: true})
		if fr.Logs(draw.Rect{W: 900, H: 200}, LogScroll{}); !wrote(fr, want) {
			t.Errorf("no row says %q", want)
		}
	}
}
