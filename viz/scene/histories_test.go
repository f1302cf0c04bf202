package scene

import (
	"fmt"
	"strings"
	"testing"

	"raftarium/kv"
	"raftarium/netsim/cluster"
	"raftarium/netsim/cluster/check"
	"raftarium/viz/draw"
	"raftarium/viz/ui"
)

func TestHistoriesSayWhenTheCheckerGivesUp(t *testing.T) {
	j, result := check.New(check.Config{Servers: 3, KeepHistory: true}), ""
	for c := kv.ClientID(1); c <= 16; c++ {
		j.Invoked(c, kv.Op{Kind: kv.Append, Key: "x", Value: fmt.Sprint(c, " ")})
		result = fmt.Sprint(c, " ") + result
	}
	j.Invoked(17, kv.Op{Kind: kv.Get, Key: "x"})
	j.Returned(17, &kv.Result{Value: []byte(result)})
	in := History{Key: j.KeyHistory("x"), End: 1e9, Window: Window{To: 1e9}}
	for !in.Key.Work(1 << 20) {
	}
	f := Frame{View: new(cluster.View), List: new(draw.List), Tree: new(ui.Tree)}
	f.Histories(draw.Rect{W: 360, H: 500}, &in, new(Plot))
	if n := f.Tree.Find("history/finding"); !strings.Contains(n.Label, "gave up") {
		t.Errorf("the heading is %q", n.Label)
	}
	if n := f.Tree.Find("history/operation/17"); n == nil || strings.Contains(n.Value, "order") || strings.Contains(n.Value, "contradiction") {
		t.Errorf("the Get is %+v", n)
	}
}
