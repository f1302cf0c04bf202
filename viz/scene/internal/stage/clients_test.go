package stage_test

import (
	"slices"
	"testing"

	"raftarium/internal/testutil/expect"
	"raftarium/kv"
	"raftarium/netsim/cluster"
	"raftarium/raft"
	"raftarium/viz/draw"
	"raftarium/viz/scene"
	"raftarium/viz/scene/internal/scenetest"
	"raftarium/viz/ui"
)

func TestAClientsCardStatesItsOperationsOutcome(t *testing.T) {
	for want, change := range map[string]func(f *scenetest.Cluster, c *cluster.ClientView){
		"idle":         func(*scenetest.Cluster, *cluster.ClientView) {},
		"waits for S2": func(f *scenetest.Cluster, _ *cluster.ClientView) { f.Busy(1, scenetest.AppendOp("x", "A"), 1, 2, 2) },
		"no result": func(_ *scenetest.Cluster, c *cluster.ClientView) {
			c.Completed, c.GaveUp, c.Op = 1, true, scenetest.AppendOp("x", "b")
		},
		"applied once": func(_ *scenetest.Cluster, c *cluster.ClientView) {
			c.Completed, c.Swallowed, c.LastOp = 1, true, scenetest.AppendOp("x", "b")
		},
		"reads old": func(_ *scenetest.Cluster, c *cluster.ClientView) {
			c.Completed, c.LastOp.Kind, c.Last.Value = 1, kv.Get, []byte("old")
		},
	} {
		t.Run(want, func(t *testing.T) {
			f := scenetest.EmptyView(3, 1)
			change(f, f.Client(1))
			expectText(t, f.Staged(scene.Options{}), want)
		})
	}
}

func TestAClientIsAmberOnlyAfterATimeout(t *testing.T) {
	f := scenetest.EmptyView(3, 1)
	f.Busy(1, scenetest.AppendOp("x", "A"), 1, 2, 2)
	for _, timedOut := range []bool{false, true} {
		f.Client(1).TimedOut = timedOut
		if slices.ContainsFunc(f.Staged(scene.Options{}).List.Cmds, func(c draw.Cmd) bool { return c.Fill == ui.Dark.Warning }) != timedOut {
			t.Errorf("with TimedOut = %v, the stage has an amber shape: got %v, want %v", timedOut, !timedOut, timedOut)
		}
	}
}

func TestHoveringOverAClientHighlightsItsLetterInEveryMessage(t *testing.T) {
	f, op := scenetest.EmptyView(5, 2), scenetest.AppendOp("x", "A")
	f.Busy(1, op, 7, 1, 1)
	entries := []raft.Entry{{Index: 1, Term: 1, Data: scenetest.Command(2, 1, scenetest.AppendOp("x", "B"))}, {Index: 2, Term: 1, Data: scenetest.Command(1, 7, op)}}
	f.Send("c1", "s1", 50, &kv.Request{Command: kv.Command{Client: 1, Seq: 7, Op: op}})
	f.Send("s4", "c1", 30, &kv.Reply{Client: 1, Seq: 7, Status: kv.OK})
	f.Send("s1", "s3", 70, &raft.AppendEntries{Term: 1, Entries: entries})
	f.Send("s1", "s3", 70, &raft.AppendEntries{Term: 1, Entries: entries[1:]}) // it queues behind the first
	rings := func(fr *scene.Frame) (n int) {
		for _, c := range fr.List.Cmds {
			if c.Stroke == ui.Dark.Text && c.Width == 2 {
				n++
			}
		}
		return n
	}
	fr := f.Staged(scene.Options{Hover: scene.ThingClient(1)})
	expect.Equal(t, "drawn copies of C1's letter A (on its card and in 4 messages)", scenetest.Count(fr, "A"), 5)
	expect.Equal(t, "drawn copies of C2's letter B", scenetest.Count(fr, "B"), 1)
	expect.Equal(t, "highlights with the pointer on C1", rings(fr), 5)
	expect.Equal(t, "highlights without the pointer", rings(f.Staged(scene.Options{})), 0)
}
