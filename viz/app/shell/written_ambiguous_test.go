package shell

import (
	"testing"

	"raftarium/internal/format/link"
	"raftarium/internal/testutil/expect"
	"raftarium/viz/draw"
)

func TestALinkToAnAmbiguousHistoryOpensWithoutAVerdict(t *testing.T) {
	r := open(t, draw.Point{X: 1280, Y: 720})

	r.OpenAddress(link.Start{History: "C1: |-Wx1-|\nC2:  |-Rx0-|\n"}.Encode(), true)
	r.tick(1)

	expect.Equal(t, "the history is shown", r.showsWrittenHistory(), true)
	expect.Contains(t, "the answer", r.node("written/line/1").Label, "Line 2 is", "“initial x 0”")
}

func TestALinkToAHistoryWithProseShowsItsOperationsButNoAnswer(t *testing.T) {
	r := open(t, laptop)

	r.OpenAddress(link.Start{History: "Anfangs ist x 1.\nC1: |-Rx1-|\n"}.Encode(), true)
	r.tick(1)

	expect.Contains(t, "the operation", r.node("written/operation/1").Label, "Get(x)=1")
	expect.Contains(t, "the first unread line", r.node("written/line/2").Label, "Anfangs ist x 1.")
	expect.Equal(t, "the answer is refused", r.charts.Written().Refused, true)
}
