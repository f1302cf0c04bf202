package stage

import (
	"testing"

	"raftarium/kv"
	"raftarium/netsim/cluster"
	"raftarium/viz/draw"
	"raftarium/viz/scene/internal/canvas"
	"raftarium/viz/ui"
)

func TestARetryHasNoColourOfATerm(t *testing.T) {
	cv := &canvas.Canvas{Theme: &ui.Dark}
	try := func(n uint32) draw.Color {
		return messageColor(cv, &cluster.MessageView{Payload: &kv.Request{Try: n}})
	}
	if try(2) != try(1) {
		t.Error("a retry has a colour of its own, which says term to whoever reads colours")
	}
}
