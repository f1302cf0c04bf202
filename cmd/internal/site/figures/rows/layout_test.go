package rows

import (
	"fmt"
	"math/rand/v2"
	"slices"
	"testing"

	"raftarium/cmd/internal/article"
	"raftarium/netsim/cluster/script"
	"raftarium/raft"
	"raftarium/viz/draw"
	"raftarium/viz/ui"
)

func TestTheNumbersOfColumnsNeverRunTogether(t *testing.T) {
	o := Options{View: article.View{Logs: true}, RowParts: article.RowParts{Plain: true}}
	for length := raft.Index(3); length <= 20; length++ {
		table := &Table{rows: []row{{node: script.Endpoint{Server: 1}, up: true}}}
		for i := range length {
			table.rows[0].cells = append(table.rows[0].cells, cell{index: i + 1, term: 3, label: label{"n" + number(i+1), "term 3"}})
		}
		for width := float32(300); width <= 400; width += 7 {
			var list draw.List
			Arrange(o, []*Table{table}, width, true).Draw(&list, &ui.Light, table, draw.Point{})
			for i := raft.Index(2); i < length; i++ {
				left, right := placesOf(&list, number(i))[0], placesOf(&list, number(i+1))[0]
				gap := right.X - left.X - (regularWidth(number(i))+regularWidth(number(i+1)))/2
				if space := regularWidth(" "); left.Y == right.Y && gap <= space {
					t.Fatalf("%d entries, %v px wide: the column number %d is %v px from the next, want more than a space (%v px)", length, width, i, gap, space)
				}
			}
		}
	}
}

func TestASnapshotBeginsAtTheEdgeOfAColumn(t *testing.T) {
	for seed := range uint64(300) {
		t.Run(fmt.Sprint("seed ", seed), func(t *testing.T) {
			random := rand.New(rand.NewPCG(seed, 0))
			last := 1 + raft.Index(random.IntN(12))
			compacted := row{node: script.Endpoint{Server: 1}, snapshot: snapshot{index: last, term: 1}, cells: []cell{{index: last + 1}}}
			behind := row{node: script.Endpoint{Server: 2}}
			for i := range raft.Index(random.IntN(int(last) + 2)) {
				behind.cells = append(behind.cells, cell{index: i + 1, label: label{title: "x=a"}})
			}
			table := &Table{rows: []row{compacted, behind}}

			var list draw.List
			l := Arrange(onlyLogs, []*Table{table}, 720, false)
			l.Draw(&list, &ui.Light, table, draw.Point{})
			outline := slices.IndexFunc(list.Cmds, func(c draw.Cmd) bool { return c.Op == draw.OpRect && c.Stroke == ui.Light.Text })
			if outline < 0 {
				t.Fatalf("the snapshot up to entry %d has no outline, want one", last)
			}
			box := list.Cmds[outline].Rect
			if !slices.ContainsFunc(l.slots, func(s slot) bool { return s.x <= box.X && box.X <= s.x+1 }) {
				t.Errorf("the snapshot up to entry %d begins at x=%v, want the x of one of the columns %+v", last, box.X, l.slots)
			}
		})
	}
}
