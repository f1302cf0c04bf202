package rows

import (
	"fmt"
	"math/rand/v2"
	"slices"
	"strings"
	"testing"

	"raftarium/cmd/internal/article"
	"raftarium/internal/testutil/expect"
	"raftarium/internal/testutil/subtests"
	"raftarium/netsim/cluster/script"
	"raftarium/raft"
	"raftarium/viz/draw"
	"raftarium/viz/ui"
)

// lostWrite begins a run in which S1 stores x=a as entry 2 while it is cut off, and S2 overwrites it after 250 ms.
const lostWrite = `at 100ms partition s1 c1 | s2 s3
at 100ms put c1 x a via s1
at 150ms timeout s2
at 250ms partition s1 s2 s3 | c1
`

var onlyLogs = Options{View: article.View{Logs: true}}

func TestEachOverwrittenEntryIsDrawnOnceBelowItsColumn(t *testing.T) {
	checked := 0
	for seed := range uint64(40) {
		t.Run(fmt.Sprint("seed ", seed), func(t *testing.T) {
			random := rand.New(rand.NewPCG(seed, 0))
			servers := []int{3, 5, 7}[random.IntN(3)]
			minority := 1 + random.IntN(servers/2)
			names := []string{"s1", "s2", "s3", "s4", "s5", "s6", "s7"}[:servers]
			scenario := fmt.Sprintf("servers %d\nlatency 10ms\nelection 1h..2h\nworkload none\n", servers)
			scenario += "without leader-stickiness pre-vote check-quorum\nat 10ms timeout s1\n"
			scenario += fmt.Sprintf("at 100ms partition %s c1 c2 c3 | %s\n", strings.Join(names[:minority], " "), strings.Join(names[minority:], " "))
			for client := range 1 + random.IntN(3) {
				scenario += fmt.Sprintf("at 100ms put c%d x %c via s1\n", client+1, 'a'+client)
			}
			s := open(t, scenario+fmt.Sprintf("at 170ms timeout s%d\nat 250ms partition %s | c1 c2 c3", servers, strings.Join(names, " ")))
			h := Record(s.Clone(), after(400), onlyLogs)
			v := viewAt(s, ms(400))
			table := h.Describe(FrameInput{View: v})

			for narrow, width := range map[bool]float32{false: 720, true: 347} {
				var list draw.List
				l := Arrange(onlyLogs, []*Table{table}, width, narrow)
				l.Draw(&list, &ui.Light, table, draw.Point{})
				for _, e := range v.Server(1).Overwritten {
					checked++
					column := l.rect(servers-1, l.cellsSpan(e.Index, e.Index))
					got := placesOf(&list, newCell(&onlyLogs, &e).label.title)
					what := fmt.Sprintf("%v px wide, overwritten entry %d", width, e.Index)
					if !expect.Len(t, what+": places in the picture", got, 1) {
						continue
					}
					expect.Equal(t, what+": x, to be centred in its column", got[0].X, column.Center().X)
					expect.Equal(t, what+": its column's width, to match column 1", column.W, l.cellsSpan(1, 1).w)
					if bottom := column.Y + column.H; got[0].Y < bottom {
						t.Errorf("%s is at y=%v, want it below the logs, which end at y=%v", what, got[0].Y, bottom)
					}
				}

				corners := slices.DeleteFunc(slices.Clone(list.Cmds), func(c draw.Cmd) bool { return c.Op != draw.OpPolygon || c.Fill != ui.Light.Danger })
				if want := minority*len(v.Server(1).Overwritten) + 1; len(corners) != want {
					t.Errorf("%v px wide: the picture has %d red corners, want %d: one for each overwritten copy, and the legend's", width, len(corners), want)
				}
				label := table.groups[0].labels
				if !slices.ContainsFunc(list.Cmds, func(c draw.Cmd) bool {
					isLabel := slices.Contains(label, c.Text) || strings.HasPrefix(c.Text, label[0]+" th")
					return isLabel && c.Fill == ui.Light.Danger && c.Center.X >= 0
				}) {
					t.Errorf("%v px wide: the picture has no label for the overwritten entries, want one of %q in red", width, label)
				}
			}
		})
	}
	if checked < 80 && !subtests.Filtered() {
		t.Errorf("the runs have %d overwritten entries, want at least 80 to check", checked)
	}
}

func TestOnlyRecentOverwritesAndTheSubjectAreShown(t *testing.T) {
	s := open(t, fmt.Sprintf(quietCluster, ""))
	v := viewAt(s, ms(100))
	lost := func(i raft.Index) []cell { return []cell{{index: i, term: 9}} }
	for _, c := range []struct {
		name      string
		options   Options
		logEnd    raft.Index // at each overwrite; the logs now end at 9
		lastIndex raft.Index // of the latest overwrite, which is that of S1
		want      string
	}{
		{"recent", Options{}, 2, 4, "2:S1 3:S2 4:S1 "},
		{"in the same place", Options{}, 2, 2, "3:S2 2:S1 "},
		{"with the same entries", Options{}, 2, 3, "2:S1 3:S1, S2 "},
		{"eight entries later", Options{}, 1, 4, "4:S1 "},
		{"at the next stop", Options{PreviousStop: 3}, 2, 4, "4:S1 "},
		{"the subject", Options{PreviousStop: 3, Subject: 3}, 1, 4, "3:S2 4:S1 "},
	} {
		for i := range v.Servers {
			v.Servers[i].Raft.Log = make([]raft.Entry, 9)
		}
		table := Record(s.Clone(), after(100), Options{}).Describe(FrameInput{View: v})
		overwrites := []overwrite{{1, 1, lost(2), c.logEnd}, {2, 2, lost(3), c.logEnd}, {3, 1, lost(c.lastIndex), c.logEnd}}
		got := ""
		for _, g := range groupsAt(table, v, overwrites, &c.options) {
			got += fmt.Sprintf("%d:%s ", g.cells[0].index, g.labels[1])
		}
		if got != c.want {
			t.Errorf("%s: the overwritten entries below the logs (index:servers) are %q, want %q", c.name, got, c.want)
		}
	}
}

func TestAnOldEntryIsStruckAndSlidesDownBeforeTheNewOneArrives(t *testing.T) {
	for name, disk := range map[string]string{"fast disk": "", "slow disk": "at 250ms disk s1 30ms"} {
		t.Run(name, func(t *testing.T) {
			s := open(t, fmt.Sprintf(quietCluster, "")+lostWrite+disk)
			h := Record(s.Clone(), after(400), onlyLogs)
			before := h.Describe(FrameInput{View: viewAt(s, ms(250))})
			then := before
			for at := 251; at < 400 && then.rows[0].cellAt(2).term == 1; at++ { // a slow disk does not have the new entry yet
				before = then
				then = h.Describe(FrameInput{View: viewAt(s, ms(at))})
			}
			l := Arrange(onlyLogs, []*Table{before, then}, 720, false)

			var phases []string
			var lastY float32
			for _, table := range slices.Concat([]*Table{before}, OverwriteSteps(before, then), []*Table{then}) {
				var list draw.List
				l.Draw(&list, &ui.Light, table, draw.Point{})
				old := placesOf(&list, "x=a")
				if len(old) != 1 {
					t.Fatalf("frame %d draws the old entry x=a at %+v, want it exactly once", len(phases), old)
				}
				if old[0].Y < lastY {
					t.Fatalf("in frame %d, the old entry moves up from y=%v to y=%v, want it to move only down", len(phases), lastY, old[0].Y)
				}
				isStruck := slices.ContainsFunc(list.Cmds, func(c draw.Cmd) bool { return c.Stroke == ui.Light.Danger })
				phases = append(phases, fmt.Sprintf("struck %v, moves %v, %d no-ops", isStruck, lastY > 0 && old[0].Y > lastY, len(placesOf(&list, "no-op"))))
				lastY = old[0].Y
			}
			want := []string{
				"struck false, moves false, 5 no-ops", "struck true, moves false, 5 no-ops", "struck true, moves true, 5 no-ops",
				"struck true, moves true, 6 no-ops", "struck true, moves false, 6 no-ops",
			}
			if got := slices.Compact(phases); !slices.Equal(got, want) {
				t.Errorf("the old entry's phases (the sixth no-op is the new entry):\n got %q\nwant %q", got, want)
			}
		})
	}
}

func TestTheLabelOfOverwrittenEntriesMovesOrShrinksToFit(t *testing.T) {
	const logEnd = 6
	for _, c := range []struct {
		servers     int
		first, last raft.Index
		want        string
		atRight     bool
	}{
		{2, 4, 6, "S1 and S2 had", false},
		{2, 1, 2, "S1 and S2 had these", true},
		{2, 1, 6, "S1, S2", false},
		{4, 1, 6, "4 servers", false},
	} {
		t.Run(fmt.Sprintf("%d servers lose entries %d to %d", c.servers, c.first, c.last), func(t *testing.T) {
			var table Table
			var g overwrittenGroup
			for i := range c.servers {
				r := row{node: script.Endpoint{Server: raft.ID(i + 1)}, up: true}
				for index := range raft.Index(logEnd) {
					r.cells = append(r.cells, cell{index: index + 1, term: 2})
				}
				table.rows = append(table.rows, r)
				g.owners = append(g.owners, i)
			}
			g.cells = table.rows[0].cells[c.first-1 : c.last]
			g.labels = groupLabels(table.rows, g.owners)
			table.groups = []overwrittenGroup{g}

			var list draw.List
			l := Arrange(onlyLogs, []*Table{&table}, 347, true)
			l.Draw(&list, &ui.Light, &table, draw.Point{})
			places := placesOf(&list, c.want)
			if len(places) != 1 {
				t.Errorf("the picture has the label %q %d times, want once", c.want, len(places))
				return
			}

			free := span{0, l.cellsSpan(c.first, c.last).x}
			if c.atRight {
				free.x = l.cellsSpan(c.first, c.last).end()
				free.w = l.Width - free.x
			}
			if x := places[0].X; x < free.x || x+regularWidth(c.want) > free.end() {
				t.Errorf("the label %q spans x=%v..%v, want it beside the entries, within x=%v..%v", c.want, x, x+regularWidth(c.want), free.x, free.end())
			}
		})
	}
}
