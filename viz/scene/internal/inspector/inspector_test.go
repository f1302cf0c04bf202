package inspector_test

import (
	"fmt"
	"slices"
	"testing"

	"raftarium/internal/testutil/expect"
	"raftarium/netsim"
	"raftarium/netsim/cluster"
	"raftarium/netsim/cluster/check"
	"raftarium/raft"
	"raftarium/viz/draw"
	"raftarium/viz/scene"
	"raftarium/viz/scene/internal/scenetest"
	"raftarium/viz/text"
	"raftarium/viz/ui"
)

func TestTheInspectorOfEachThingFitsItsPanel(t *testing.T) {
	f := scenetest.PartitionView()
	f.View.Lost[0].Why = "loss"
	things := []scene.Thing{
		{}, scene.ThingServer(1), scene.ThingServer(2), scene.ThingServer(4), scene.ThingServer(5), scene.ThingClient(1), scene.ThingClient(3), scene.ThingClient(4),
		scene.ThingCell(2, 19), scene.ThingCell(4, 15), scene.ThingCell(1, 1), scene.ThingLink(scenetest.Endpoint("s1"), scenetest.Endpoint("s4")), scene.ThingMessage(f.View.Lost[0].ID),
	}
	for i := range f.View.InFlight {
		things = append(things, scene.ThingMessage(f.View.InFlight[i].ID))
	}
	for _, th := range things {
		t.Run("selected="+th.ID(), func(t *testing.T) {
			fr := &scene.Frame{View: &f.View, List: new(draw.List), Tree: new(ui.Tree), Options: scene.Options{Selected: th}}
			area := draw.Rect{X: 100, Y: 50, W: 316, H: 2000}
			height := fr.Inspector(area, 0)
			if height < 60 || height > area.H {
				t.Errorf("the inspector is %v points high, want 60 to %v", height, area.H)
			}
			for _, p := range scenetest.TextsOf(fr.List) {
				if m := text.Missing(p.Text); len(m) > 0 {
					t.Errorf("the text %q needs %q, want only glyphs that the embedded fonts have", p.Text, m)
				}
				if !draw.Inside(p.Rect, area) {
					t.Errorf("the text %q is at %+v, want it inside the panel %+v", p.Text, p.Rect, area)
				}
			}
			expect.Equal(t, "the height in points after scrolling", fr.Inspector(area, 40), height)
		})
	}
}

func TestTheInspectorShowsTheClusterForAVanishedSelection(t *testing.T) {
	f := scenetest.PartitionView()
	for _, th := range []scene.Thing{scene.ThingServer(9), scene.ThingClient(77), scene.ThingMessage(1), scene.ThingCell(9, 1)} {
		fr := &scene.Frame{View: &f.View, List: new(draw.List), Tree: new(ui.Tree), Options: scene.Options{Selected: th}}
		fr.Inspector(draw.Rect{W: 316, H: 500}, 0)
		if n := fr.Tree.Find("inspector"); n.Label != "CLUSTER" {
			t.Errorf("%q, which does not exist, is described as %q, want CLUSTER", th.ID(), n.Label)
		}
	}
}

func TestTheQuorumOfAnInspectedServerCountsVotersOnly(t *testing.T) {
	f := scenetest.New(8, 0, 1000*scenetest.Ms)
	f.Server(7).Standing, f.Server(8).Standing = cluster.Learner, cluster.Outside
	f.Server(5).Up, f.Server(6).Up = false, false
	for _, c := range []struct {
		id   raft.ID
		want string
	}{{1, "S1 S2 S3 S4 · 4 of 6"}, {7, "S1 S2 S3 S4 · 4 of 6"}} {
		got := rowsOf(f, scene.ThingServer(c.id))["reaches"]
		expect.Equal(t, fmt.Sprint("with S5 and S6 down, S7 a learner and S8 no member, the row 'reaches' of ", c.id), got, c.want)
	}
}

// No heading is the last visible line of the inspector, at any height and with any length of its
// first row.
func TestTheLastVisibleLineIsNeverAHeading(t *testing.T) {
	for _, width := range []float32{150, 256, 316} {
		for high := float32(60); high < 500; high += 3 {
			f := scenetest.PartitionView()
			o := scenetest.Options(&ui.Dark, scene.ThingServer(2))
			fr := &scene.Frame{View: &f.View, List: new(draw.List), Tree: new(ui.Tree), Options: o}
			fr.Inspector(draw.Rect{W: width, H: high}, 0)
			var last *draw.Cmd
			for i := range fr.List.Cmds {
				if c := &fr.List.Cmds[i]; c.Op == draw.OpText {
					last = c
				}
			}
			if last != nil && last.Font == draw.SansBold {
				t.Errorf("%vx%v: the last visible text is the heading %q, want a row", width, high, last.Text)
			}
		}
	}
}

func TestTheInspectorEndsWithItsLastRow(t *testing.T) {
	rows := func(top float32) (out []string) {
		fr := &scene.Frame{View: &scenetest.PartitionView().View, List: new(draw.List), Tree: new(ui.Tree), Options: scene.Options{Selected: scene.ThingServer(2)}}
		fr.Inspector(draw.Rect{W: 316, H: 200}, top)
		for _, n := range fr.Tree.Nodes {
			out = append(out, n.Label)
		}
		return out
	}
	end := rows(1e6)
	if len(end) < 4 {
		t.Errorf("scrolled to its end, the inspector shows the rows %q, want at least 4", end)
	}
	expect.DeepEqual(t, "the rows after scrolling past the end", rows(2e6), end)
}

func TestTimesInTheInspectorAreLinks(t *testing.T) {
	f := scenetest.Split(3, []int{1}, []int{2, 3})
	f.Send("s2", "s3", 50, &raft.AppendEntries{Term: 1})
	m := &f.View.InFlight[0]
	m.Cause = 70
	for thing, want := range map[scene.Thing][]check.Moment{
		{}:                       nil,
		scene.ThingMessage(m.ID): {{Event: 70, At: m.Sent}, {At: m.Due}},
		scene.ThingServer(2):     {{Event: 77, At: 950 * scenetest.Ms}},
		scene.ThingLink(scenetest.Endpoint("s1"), scenetest.Endpoint("s2")): {{At: 900 * scenetest.Ms}, {At: 900 * scenetest.Ms}},
	} {
		fr := f.Frame(scene.Options{Selected: thing, Event: netsim.Record{ID: 77, At: 950 * scenetest.Ms, Kind: netsim.Written}})
		fr.Inspector(draw.Rect{W: 316, H: 900}, 0)
		var got []check.Moment
		for _, n := range fr.Tree.Nodes {
			if event, at, ok := fr.Scratch.Instant(n.ID); ok != (n.Role == ui.RoleButton) {
				t.Errorf("the inspector of %q: %q has the role %s (links to a time: %v), want a button if and only if it links", thing.ID(), n.Label, n.Role, ok)
			} else if ok {
				got = append(got, check.Moment{Event: event, At: at})
			}
		}
		if !slices.Equal(got, want) {
			t.Errorf("the inspector of %q links to %+v, want %+v", thing.ID(), got, want)
		}
	}
}
