package rows

import (
	"math/rand/v2"
	"slices"
	"testing"

	"raftarium/cmd/internal/article"
	"raftarium/netsim"
	"raftarium/netsim/cluster"
	"raftarium/netsim/cluster/script"
	"raftarium/raft"
	"raftarium/viz/draw"
	"raftarium/viz/ui"
)

// overwrittenLog returns a table with one log, in which entries of term 3 have replaced those of term 2 from an index on.
func overwrittenLog(length, from raft.Index, event netsim.EventID) *Table {
	r := row{node: script.Endpoint{Server: 1}, up: true, lastOverwrite: cluster.Overwrite{Event: event, From: from}}
	for i := raft.Index(1); i <= length; i++ {
		r.cells = append(r.cells, cell{index: i, term: 3, label: label{"n" + number(i), "term 3"}})
		if i >= from {
			r.overwritten = append(r.overwritten, cell{index: i, term: 2, label: label{"o" + number(i), "term 2"}})
		}
	}
	return &Table{rows: []row{r}}
}

func TestOneColumnShowsBothEntriesOfAnOverwriteWhole(t *testing.T) {
	for seed := range uint64(100) {
		random := rand.New(rand.NewPCG(seed, 0))
		length := 1 + raft.Index(random.IntN(5))
		want := 1 + raft.Index(random.IntN(int(length)))
		latest := overwrittenLog(length, want, 9)
		if random.IntN(2) == 0 {
			want = length
			latest.marks = []mark{{kind: cellsMark, first: want, last: want}}
		}
		tables := []*Table{overwrittenLog(length, 1, 5), latest}
		if random.IntN(2) == 0 {
			slices.Reverse(tables)
		}

		for narrow, width := range map[bool]float32{false: 720, true: 347} {
			var list draw.List
			Arrange(Options{View: article.View{Logs: true}}, tables, width, narrow).Draw(&list, &ui.Light, latest, draw.Point{})
			hasTerm := func(command draw.Point, term string) bool {
				return slices.ContainsFunc(placesOf(&list, term), func(p draw.Point) bool { return p.X == command.X })
			}
			for _, c := range latest.rows[0].overwritten {
				old, successor := placesOf(&list, "o"+number(c.index))[0], placesOf(&list, "n"+number(c.index))[0]
				got := [3]bool{old.X < successor.X, hasTerm(old, "term 2"), hasTerm(successor, "term 3")}
				if isWide := c.index == want; got != [3]bool{isWide, isWide, isWide} {
					t.Errorf("seed %d, %v wide, entry %d: side by side and with each term: %v, want all %v", seed, width, c.index, got, isWide)
				}
			}
		}
	}
}

func TestAPhoneHasTheWideColumnEvenInTheLogsOfFigure7(t *testing.T) {
	o := Options{View: article.View{Logs: true}, RowParts: article.RowParts{Plain: true}}
	for length := raft.Index(4); length <= 14; length++ {
		table := overwrittenLog(length, 4, 1)
		r := &table.rows[0]
		r.state = label{"refuses", "no entry 10"}
		for _, cells := range [][]cell{r.cells, r.overwritten} {
			for i := range cells {
				cells[i].label = label{title: number(cells[i].term)}
			}
		}
		if got := Arrange(o, []*Table{table}, 347, true).wideIndex; got != 4 {
			t.Errorf("with %d entries, the wide column is %d, want 4", length, got)
		}
	}
}

func TestTheHalvesOfACellShowTermsIfOneHasNoCommand(t *testing.T) {
	table := overwrittenLog(2, 1, 1)
	table.rows[0].overwritten[1].label.title = ""
	list := drawn(Options{View: article.View{Logs: true}}, table)
	for text, want := range map[string]int{"n2": 0, "term 2": 2, "term 3": 2} {
		if got := len(placesOf(list, text)); got != want {
			t.Errorf("the picture has %q %d times, want %d", text, got, want)
		}
	}
}

func TestTheNumbersOfColumnsNeverRunTogether(t *testing.T) {
	o := Options{View: article.View{Logs: true}, RowParts: article.RowParts{Plain: true}}
	for length := raft.Index(3); length <= 20; length++ {
		table := overwrittenLog(length, length+1, 0)
		for width := float32(300); width <= 400; width += 7 {
			var list draw.List
			Arrange(o, []*Table{table}, width, true).Draw(&list, &ui.Light, table, draw.Point{})
			for i := raft.Index(2); i < length; i++ {
				left, right := placesOf(&list, number(i))[0], placesOf(&list, number(i+1))[0]
				gap := right.X - left.X - (regularWidth(number(i))+regularWidth(number(i+1)))/2
				if space := regularWidth(" "); left.Y == right.Y && gap <= space {
					t.Fatalf("%d entries, %v wide: %d is %v from the next number, want more than %v", length, width, i, gap, space)
				}
			}
		}
	}
}
