package logs_test

import (
	"testing"
	"time"

	"raftarium/tests/builtin"
	"raftarium/viz/draw"
	"raftarium/viz/internal/panel/logs"
	"raftarium/viz/internal/widget/widgettest"
)

func TestTheLogsFollowTheNewestEntryUntilTheUserScrolls(t *testing.T) {
	_, v := widgettest.Run(t, builtin.Code(), widgettest.LeaderScenario+"at 200ms load append\n", time.Second)
	var p logs.Panel
	p.Follow()
	s := widgettest.New(t, v, func(s *widgettest.Screen) { p.Draw(s.Frame, draw.Rect{W: 400, H: 300}, logs.In{}) })
	end := p.Grid().First
	if end < 5 {
		t.Fatalf("the logs start at %v of %v", end, p.Grid().Last)
	}
	const scrollColumn = 20 // points
	p.Scroll(draw.Point{X: -3 * scrollColumn})
	s.Layout()
	if p.Position().Follow || p.Grid().First != end-3 {
		t.Errorf("three columns before %v is %+v", end, p.Position())
	}
	p.Move(100)
	s.Layout()
	if !p.Position().Follow || p.Grid().First != end {
		t.Errorf("the end of the logs is %+v", p.Position())
	}
}
