package logs_test

import (
	"testing"
	"time"

	"raftarium/internal/testutil/expect"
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
		t.Fatalf("the first visible column is %v of %v, want at least 5, to have room to scroll", end, p.Grid().Last)
	}
	const scrollColumn = 20 // points
	p.Scroll(draw.Point{X: -3 * scrollColumn})
	s.Layout()
	expect.Equal(t, "the view follows the newest entry after scrolling three columns back", p.Position().Follow, false)
	expect.Equal(t, "the first visible column after scrolling three back", p.Grid().First, end-3)
	p.Move(100)
	s.Layout()
	expect.Equal(t, "the view follows the newest entry after moving to the end", p.Position().Follow, true)
	expect.Equal(t, "the first visible column after moving to the end", p.Grid().First, end)
}
