package stage

import (
	"testing"

	"raftarium/kv"
	"raftarium/netsim/cluster"
	"raftarium/viz/draw"
	"raftarium/viz/scene/internal/canvas"
	"raftarium/viz/ui"
)

func TestARetryHasTheColourOfTheFirstTry(t *testing.T) {
	cv := &canvas.Canvas{Theme: &ui.Dark}
	try := func(n uint32) draw.Color {
		return messageColor(cv, &cluster.MessageView{Payload: &kv.Request{Try: n}})
	}
	if try(2) != try(1) {
		t.Errorf("a retry has the colour %08x, want the first try's %08x, because colours stand for terms", try(2), try(1))
	}
}
