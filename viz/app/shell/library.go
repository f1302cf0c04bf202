package shell

import (
	"cmp"
	"math"
	"slices"
	"strconv"
	"strings"
	"sync"

	"raftarium/docs/scenarios"
	"raftarium/netsim/cluster/script"
	"raftarium/viz/draw"
	"raftarium/viz/ui"
)

// shipped returns the scenarios of the program, Figure 8 first.
var shipped = sync.OnceValue(func() []scenarios.Scenario {
	all := scenarios.All()
	rank := func(s scenarios.Scenario) int {
		if strings.HasPrefix(s.Name, "figure8") {
			return len(s.Name)
		}
		return math.MaxInt
	}
	slices.SortStableFunc(all, func(a, b scenarios.Scenario) int { return cmp.Compare(rank(a), rank(b)) })
	return all
})

// titleOf returns the title of a run: the heading of a shipped scenario, or else its name. A user's
// own file may have the name of a shipped one, but has other steps. A link may have no name.
func titleOf(name string, sc *script.Scenario) string {
	named, _ := scenarios.Find(name)
	for _, own := range shipped() {
		if sc == nil || len(sc.Steps) == 0 || name != "" && own.Name != named.Name {
			continue
		}
		parsed, err := script.Parse(strings.NewReader(own.Text), name)
		if err == nil && script.SharedSteps(parsed.Steps, sc.Steps) == max(len(parsed.Steps), len(sc.Steps)) {
			return own.Heading()
		}
	}
	return cmp.Or(name, freePlay)
}

// openShipped opens a scenario of the program, and plays it.
type openShipped struct{ *scenarios.Scenario }

func (i openShipped) apply(m *model) {
	Open{Name: i.File(), Text: i.Text}.apply(m)
	m.playing, m.drawer, m.tour = m.dialog == noDialog, noDrawer, tour{}
}

// startFreePlay opens the run of a first start.
type startFreePlay struct{}

func (startFreePlay) apply(m *model) {
	m.restart(initial(), freePlay, "A new run with five servers.", "")
	m.playing = true
}

// libraryRow is a run in the list of scenarios.
type libraryRow struct{ id, heading, summary string }

// libraryRows returns the user's earlier runs and the scenarios of the program.
func (s *Shell) libraryRows() (rows []libraryRow) {
	for i, run := range s.shelf {
		rows = append(rows, libraryRow{s.on("earlier/"+strconv.Itoa(i), closing{run}), "Your run: " + cmp.Or(run.Name, freePlay), run.about})
	}
	for _, sc := range shipped() {
		rows = append(rows, libraryRow{s.on("scenario/"+sc.Name, openShipped{&sc}), sc.Heading(), sc.Summary()})
	}
	return rows
}

func (s *Shell) drawLibrary() {
	c, all := &s.ctx, s.libraryRows()
	const pad, size = 10, ui.SizeSmall + 1
	width := min(640, s.areas.whole.W-16) - 46 - 2*pad
	high := make([]float32, len(all))
	total := float32(0)
	for i := range all {
		high[i] = 30 + c.ParagraphHeight(width, all[i].summary, draw.Sans, size)
		total += high[i]
	}
	in := c.Dialog(s.areas.whole, "dialog", "Scenarios", 640, total+2*c.ControlHeight()+48)
	foot := cutBottom(&in, c.ControlHeight())
	cutBottom(&in, 8)
	s.scrolledList(in, "scenarios", "Scenarios", high, func(i int, r draw.Rect) {
		sc := &all[i]
		c.Button(r, ui.Button{
			ID: sc.id, Label: sc.heading, Value: sc.summary,
			Kind: ui.Quiet, IconOnly: true, Selected: s.name == sc.heading,
		})
		c.Text(draw.Point{X: r.X + pad, Y: r.Y + 14}, sc.heading, draw.SansBold, ui.SizeBody, draw.Left, width, c.Theme.Text)
		c.Paragraph(draw.Rect{X: r.X + pad, Y: r.Y + 24, W: width}, sc.summary, draw.Sans, size, c.Theme.Dim)
	})
	for _, b := range [...]ui.Button{
		{ID: s.on("library/free", closing{startFreePlay{}}), Label: freePlay},
		{ID: s.on("library/file", closing{chooseFile{}}), Label: "Open a file"},
	} {
		c.Button(cutLeft(&foot, c.ButtonWidth(b)), b)
		cutLeft(&foot, 8)
	}
}
