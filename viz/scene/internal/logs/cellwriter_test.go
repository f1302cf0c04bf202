package logs_test

import (
	"fmt"
	"strings"
	"testing"

	"raftarium/viz/draw"
	"raftarium/viz/scene"
	"raftarium/viz/scene/internal/scenetest"
)

func TestShortRowsShowATermOnceBeforeItsLetters(t *testing.T) {
	for _, width := range []float32{360, 390, 430} {
		t.Run(fmt.Sprint("width ", width), func(t *testing.T) {
			fr := divergedLogs().Frame(scene.Options{Narrow: true})
			fr.Logs(draw.Rect{W: width, H: 150}, scene.LogScroll{Follow: true})
			var row []string
			for i := 7; i <= 11; i++ {
				cell := fr.Tree.Find(fmt.Sprint("cell/1/", i)).Rect
				for _, c := range fr.List.Cmds {
					if c.Op == draw.OpText && cell.Contains(c.Center) {
						row = append(row, c.Text)
					}
				}
			}
			if got, want := strings.Join(row, " "), "3 · I J G H"; got != want {
				t.Errorf("S1's cells 7 to 11 read %q, want %q (the term, a no-op and four letters)", got, want)
			}
		})
	}
}

// checkDashes checks that no text touches the left or the right side of a dashed outline. A patch behind the
// text interrupts the outline.
func checkDashes(t *testing.T, name string, list *draw.List) {
	t.Helper()
	const clearance = 0.75
	var inside, patch draw.Rect
	for i, c := range list.Cmds {
		switch {
		case c.Op == draw.OpRect && c.Dash > 0:
			inside = c.Rect.Inset(c.Width/2 + clearance)
		case c.Op == draw.OpRect:
			patch = c.Rect
		case c.Op == draw.OpText && inside.Contains(c.Center) && !patch.Contains(c.Center):
			r := scenetest.TextsOf(&draw.List{Cmds: list.Cmds[i : i+1]})[0].Rect
			if r.X < inside.X || r.X+r.W > inside.X+inside.W {
				t.Fatalf("%s: %q at %+v touches its cell's dashes, want it within %+v", name, c.Text, r, inside)
			}
		}
	}
}

func TestOnAPhoneNoTextTouchesTheDashesOfItsCell(t *testing.T) {
	for _, command := range []string{"x+=W", "x=paid", "get_x", "no-op"} {
		for _, firstTerm := range []int{1, 9, 120} {
			var spec string
			for entries := 1; entries <= 16; entries++ {
				spec += fmt.Sprintf("%d:%s ", firstTerm+entries/3, command)
				f := scenetest.New(5, 0, 0)
				f.Log(1, scenetest.Log(spec), 0)

				for _, area := range []draw.Rect{{W: 320, H: 125}, {W: 390, H: 148}, {W: 358, H: 200}, {W: 390, H: 300}} {
					name := fmt.Sprintf("the log %q (term:command) in %+v", spec, area)
					fr := f.Frame(scene.Options{Narrow: true, Whole: true})
					fr.Logs(area, scene.LogScroll{Follow: true})
					checkDashes(t, name, fr.List)
				}
			}
		}
	}
}

func TestAllCellsOfATableUseTheSameTermFormat(t *testing.T) {
	f := equalLogs("8:no-op 8:x+=A 9:x+=B 100:no-op 100:x+=C")
	tablesByForm := map[bool]int{}
	for width := float32(300); width < 700; width += 5 {
		for _, height := range []float32{90, 300} {
			fr, grid := logsOf(f, scene.Options{}, draw.Rect{W: width, H: height})
			spelled := 0
			for _, text := range textsInRow(fr, 1) {
				if strings.HasPrefix(text, "term ") {
					spelled++
				}
			}
			if spelled > 0 && grid.CellHeight < 32 {
				t.Errorf("%v x %v: cells %v points high spell out \"term\", want that only from 32 points on", width, height, grid.CellHeight)
			}
			if all := min(int(grid.Columns), 5); spelled > 0 && spelled != all {
				t.Errorf("%v x %v: %d cells of the row %q spell out \"term\", want all %d or none", width, height, spelled, textsInRow(fr, 1), all)
			}
			tablesByForm[spelled > 0]++
		}
	}
	if len(tablesByForm) != 2 {
		t.Errorf("%d tables spell out \"term\" and %d don't, want some of each", tablesByForm[true], tablesByForm[false])
	}
}
