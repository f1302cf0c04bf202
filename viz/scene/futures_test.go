package scene

import (
	"testing"

	"raftarium/netsim"
	"raftarium/viz/draw"
	"raftarium/viz/ui"
)

func TestTheNameOfAFutureLeavesItsStripFree(t *testing.T) {
	const name = "what if S1 and S2 had not been cut off"
	for _, w := range []float32{320, 390, 1440} {
		p := take(&partitionView().v, w, 844, options(&ui.Dark, Thing{}), new(Scratch))
		f := &p.frame
		strip, area := f.Timeline(p.areas["timeline"], &p.strips, 0), draw.Rect{W: w, H: f.Options.FutureHeight()}
		for tenths := range netsim.Time(10) {
			p.list.Reset()
			f.Future(area, &strip, &p.strips, f.View.Now*tenths/10, name)
			label := textsOf(&p.list)[0]
			if label.text != name || !inside(label.rect, area) {
				t.Errorf("width %v: %q at %v", w, label.text, label.rect)
			}
			for _, c := range p.list.Cmds {
				if c.Op == draw.OpRect && !c.Rect.Intersect(label.rect).Empty() {
					t.Errorf("width %v: the name at %v covers %v", w, label.rect, c.Rect)
				}
			}
		}
	}
}

func TestTheSnapshotOfACrashedServerCoversTheFoldedEntries(t *testing.T) {
	v := emptyView(1, 0)
	v.server(1).Up, v.server(1).Raft.First = false, 6
	f := Frame{View: &v.v, List: new(draw.List), Tree: new(ui.Tree)}
	lt := f.logTable()
	lt.shared, lt.Last = 5, 6
	lt.draw(draw.Rect{W: 400, H: 100}, LogScroll{})
	for _, c := range f.List.Cmds {
		if c.Dash > 0 {
			t.Errorf("the server seems to lack entries: %+v", c)
		}
	}
}
