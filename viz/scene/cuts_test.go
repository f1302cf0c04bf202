package scene

import (
	"testing"

	"raftarium/netsim/cluster"
	"raftarium/viz/draw"
	"raftarium/viz/ui"
)

// lostStage draws a stage of five servers with lost messages.
func lostStage(o Options, lose func(f *fake)) (*Frame, *Geometry) {
	f := newFake(5, 2, 1000*ms)
	lose(f)
	fr := &Frame{View: &f.v, List: new(draw.List), Tree: new(ui.Tree), Options: o, Scratch: new(Scratch)}
	return fr, fr.Stage(stageArea)
}

func TestACutIsABarAndNoCross(t *testing.T) {
	fr, g := lostStage(options(&ui.Dark, Thing{}), func(f *fake) {
		f.v.Network.Cuts = append(f.v.Network.Cuts, cluster.CutView{From: endpoint("s2"), To: endpoint("s5")})
	})
	w, _ := g.path(endpoint("s2"), endpoint("s5"))
	d := w.dir
	bars := 0
	for i := range fr.List.Cmds {
		c := &fr.List.Cmds[i]
		if c.Op != draw.OpLine || c.Stroke != ui.Dark.Danger || c.Dash > 0 {
			continue
		}
		pts := fr.List.Points(c)
		e := direction(pts[0], pts[len(pts)-1])
		if across := e.X*d.X + e.Y*d.Y; across < -0.01 || across > 0.01 {
			t.Errorf("a mark of a cut is not across its link: %v", pts)
		}
		bars++
	}
	if bars != 1 {
		t.Errorf("%d bars, want 1", bars)
	}
}
