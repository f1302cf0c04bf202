package inspector_test

import (
	"maps"
	"strings"
	"testing"
	"time"

	"raftarium/internal/testutil/expect"
	"raftarium/kv"
	"raftarium/netsim/cluster"
	"raftarium/raft"
	"raftarium/viz/draw"
	"raftarium/viz/scene"
	"raftarium/viz/scene/internal/scenetest"
	"raftarium/viz/ui"
)

// rowsOf returns the values of the inspector's rows about a thing, by their labels.
func rowsOf(f *scenetest.Cluster, of scene.Thing) map[string]string {
	fr := f.Frame(scene.Options{Selected: of})
	fr.Inspector(draw.Rect{W: 316, H: 2000}, 0)
	rows := map[string]string{}
	for _, n := range fr.Tree.Nodes {
		rows[n.Label] = n.Value
	}
	return rows
}

func TestASelectedCellShowsItsServer(t *testing.T) {
	f := scenetest.PartitionView()
	if got, want := rowsOf(f, scene.ThingCell(2, 19)), rowsOf(f, scene.ThingServer(2)); !maps.Equal(got, want) {
		t.Errorf("a cell of S2 has the rows\n%q\nwant S2's rows\n%q", got, want)
	}
}

func TestAJointCandidateNeedsTwoMajorities(t *testing.T) {
	f := scenetest.EmptyView(5, 0)
	r := &f.Server(4).Raft
	r.Role = raft.Candidate
	r.Config = raft.Config{Voters: []raft.ID{1, 2, 3, 4, 5}, Outgoing: []raft.ID{1, 2, 3}}
	expect.Equal(t, "the votes needed with 3 old and 5 new voters", rowsOf(f, scene.ThingServer(4))["needed"], "2 of 3 and 3 of 5")
}

func TestReadsWithoutTheLogAreExplained(t *testing.T) {
	f := scenetest.PartitionView()
	f.View.Reads = kv.ReadsByLease
	leader := f.Server(2)
	leader.Raft.Lease, leader.Raft.Reads = true, 2
	leader.Lease = cluster.TimerView{Running: true, Left: 82 * time.Millisecond, Total: 135 * time.Millisecond}
	leader.KV.Reading = []kv.Reader{{Client: 3, Seq: 7, Key: "y"}, {Client: 4, Seq: 8, Key: "z", Confirmed: true, Index: 20}}
	f.View.InFlight = nil
	f.Send("s2", "s1", 45, &raft.AppendEntries{Term: 7, Round: 12})
	f.Send("s2", "c3", 45, &kv.Reply{Client: 3, Seq: 7, Value: []byte("v"), Index: 19, By: kv.ReadsByLease})
	f.Send("s2", "c4", 45, &kv.Reply{Client: 4, Seq: 8, Value: []byte("v"), Index: 20, By: kv.ReadsByIndex})
	wants := func(of scene.Thing, want ...string) {
		t.Helper()
		fr := &scene.Frame{View: &f.View, List: new(draw.List), Tree: new(ui.Tree), Options: scene.Options{Selected: of}}
		fr.Inspector(draw.Rect{W: 316, H: 2000}, 0)
		got := strings.Join(strings.Fields(scenetest.JoinedText(fr.List)), " ")
		expect.Contains(t, "the inspector of "+of.ID(), got, want...)
	}
	wants(scene.ThingServer(2), "lease 82 ms of 135 ms", "2 wait for a majority", "PENDING GETS",
		"C3 #7 get y, until a majority answers", "C4 #8 get z, until index 20 is applied")
	wants(scene.ThingMessage(f.View.InFlight[0].ID), "12: a reply confirms that S2 leads")
	wants(scene.ThingMessage(f.View.InFlight[1].ID), "as of index 19, under a lease")
	wants(scene.ThingMessage(f.View.InFlight[2].ID), "as of index 20, confirmed by a majority")
	wants(scene.Thing{}, "without the log, by lease")
	expect.Contains(t, "the reply's screen reader text", spoken(f, 1), ", read as of index 19, under a lease")
	leader.Lease = cluster.TimerView{}
	wants(scene.ThingServer(2), "none, so a Get needs a majority")
	f.View.Reads, leader.Raft.Reads, leader.KV.Reading = kv.ReadsByLog, 0, nil
	fr := &scene.Frame{View: &f.View, List: new(draw.List), Tree: new(ui.Tree), Options: scene.Options{Selected: scene.ThingServer(2)}}
	fr.Inspector(draw.Rect{W: 316, H: 2000}, 0)
	for _, word := range []string{"lease", "GETS"} {
		if got := scenetest.JoinedText(fr.List); strings.Contains(got, word) {
			t.Errorf("with reads through the log, want no %q in the leader's inspector, got:\n%s", word, got)
		}
	}
}

func TestSnapshotsAreExplained(t *testing.T) {
	f := scenetest.FoldedView()
	for _, tc := range []struct {
		of   scene.Thing
		want []string
	}{
		{scene.ThingServer(2), []string{"through 8 (term 4)", "320 bytes", "510 of 1000 bytes", "snapshot ≤ 8 · 40 %"}},
		{scene.ThingServer(4), []string{"snapshot through 8", "128 of", "last index 5"}},
		{scene.ThingMessage(f.View.InFlight[0].ID), []string{"InstallSnapshot", "up to 8 of term 4", "128 to 192 of 320"}},
		{scene.ThingMessage(f.View.InFlight[1].ID), []string{"InstallSnapshot reply", "128 bytes"}},
	} {
		fr := &scene.Frame{View: &f.View, List: new(draw.List), Tree: new(ui.Tree), Options: scene.Options{Selected: tc.of}}
		fr.Inspector(draw.Rect{W: 316, H: 2000}, 0)
		got := strings.Join(strings.Fields(scenetest.JoinedText(fr.List)), " ")
		expect.Contains(t, "the inspector of "+tc.of.ID(), got, tc.want...)
	}
	expect.Equal(t, "the chunk's screen reader text", spoken(f, 0), "term 7, snapshot up to 8 of term 4, bytes 128 to 192 of 320")
	expect.Equal(t, "the reply's screen reader text", spoken(f, 1), "term 7, has 128 bytes of the snapshot up to 8")
}

// spoken returns the stage's words for the i-th message in flight.
func spoken(f *scenetest.Cluster, i int) string {
	return f.Staged(scene.Options{}).Tree.Find(scene.ThingMessage(f.View.InFlight[i].ID).ID()).Value
}
