package scene

import (
	"slices"
	"testing"

	"raftarium/kv"
	"raftarium/netsim/cluster"
	"raftarium/raft"
	"raftarium/viz/draw"
	"raftarium/viz/ui"
)

func TestACardStatesTheOutcome(t *testing.T) {
	for want, change := range map[string]func(f *fake, c *cluster.ClientView){
		"idle":         func(*fake, *cluster.ClientView) {},
		"waits for S2": func(f *fake, _ *cluster.ClientView) { f.busy(1, appendOp("x", "A"), 1, 2, 2) },
		"no result":    func(_ *fake, c *cluster.ClientView) { c.Completed, c.GaveUp, c.Op = 1, true, appendOp("x", "b") },
		"applied once": func(_ *fake, c *cluster.ClientView) { c.Completed, c.Swallowed, c.LastOp = 1, true, appendOp("x", "b") },
		"reads old": func(_ *fake, c *cluster.ClientView) {
			c.Completed, c.LastOp.Kind, c.Last.Value = 1, kv.Get, []byte("old")
		},
	} {
		f := emptyView(3, 1)
		if change(f, f.client(1)); !wrote(f.staged(Options{}), want) {
			t.Errorf("the card does not say %q: %q", want, written(f.staged(Options{})))
		}
	}
}

func TestAmberMeansATimeout(t *testing.T) {
	f := emptyView(3, 1)
	f.busy(1, appendOp("x", "A"), 1, 2, 2)
	for _, timedOut := range []bool{false, true} {
		f.client(1).TimedOut = timedOut
		if slices.ContainsFunc(f.staged(Options{}).List.Cmds, func(c draw.Cmd) bool { return c.Fill == ui.Dark.Warning }) != timedOut {
			t.Errorf("timeout: %v, but the colour disagrees", timedOut)
		}
	}
}

func TestALetterTravelsAndIsHighlightedEverywhere(t *testing.T) {
	f, op := emptyView(5, 2), appendOp("x", "A")
	f.busy(1, op, 7, 1, 1)
	entries := []raft.Entry{{Index: 1, Term: 1, Data: command(2, 1, appendOp("x", "B"))}, {Index: 2, Term: 1, Data: command(1, 7, op)}}
	f.send("c1", "s1", 50, &kv.Request{Command: kv.Command{Client: 1, Seq: 7, Op: op}})
	f.send("s4", "c1", 30, &kv.Reply{Client: 1, Seq: 7, Status: kv.OK})
	f.send("s1", "s3", 70, &raft.AppendEntries{Term: 1, Entries: entries})
	f.send("s1", "s3", 70, &raft.AppendEntries{Term: 1, Entries: entries[1:]}) // it queues behind the first
	rings := func(fr *Frame) (n int) {
		for _, c := range fr.List.Cmds {
			if c.Stroke == ui.Dark.Text && c.Width == 2 {
				n++
			}
		}
		return n
	}
	fr := f.staged(Options{Hover: ThingClient(1)})
	if count(fr, "A") != 5 || count(fr, "B") != 1 || rings(fr) != 5 || rings(f.staged(Options{})) != 0 {
		t.Errorf("%d highlights, texts %q", rings(fr), written(fr))
	}
}
