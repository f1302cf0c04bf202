package headline

import (
	"fmt"
	"strings"
	"testing"

	"raftarium/internal/testutil/expect"
	"raftarium/viz/draw"
	"raftarium/viz/internal/widget"
	"raftarium/viz/internal/widget/widgettest"
	"raftarium/viz/ui"
)

func TestAToastReplacesTheSentenceButOnlyTheFirstLineOfACard(t *testing.T) {
	for id, keepsText := range map[string]bool{PlainCaptionID: false, "tip": true} {
		t.Run(id+" card", func(t *testing.T) {
			in := In{Card: Card{ID: id, Caption: widget.Caption{Lead: "Lead", Text: "Text"}}, Toast: Toast{Text: "Saved"}, Screen: Screen{Scale: 1}}
			s := widgettest.New(t, nil, func(s *widgettest.Screen) { new(Panel).Draw(s.Surface, s.Area, in) })
			expect.Equal(t, "the toast's label", s.Node("toast").Label, "Saved")
			expect.Equal(t, "the card's first line is shown with the toast", s.Has(id+"/lead"), false)
			expect.Equal(t, "the card's body is shown with the toast", s.Has(id+"/text"), keepsText)
		})
	}
}

func TestALinkIsShortenedOnlyIfAnotherWouldNotFit(t *testing.T) {
	const short, long = "Turn rule on", "Turn session-table on"
	for width, want := range map[float32]string{300: short, 390: long} {
		t.Run(fmt.Sprint(width, " points wide"), func(t *testing.T) {
			in := In{Card: Card{ID: PlainCaptionID}, Screen: Screen{Narrow: true, Scale: 1}}
			in.Links = []ui.Button{{ID: "rule", Label: short, Name: long, Kind: ui.Link}}
			in.Undo = ui.Button{ID: "undo", Label: "Undo", Kind: ui.Link}
			s := widgettest.New(t, nil, func(s *widgettest.Screen) {
				new(Panel).Draw(s.Surface, draw.Rect{W: width, H: in.Height(s.Surface, width)}, in)
			})
			var drawn []string
			for _, cmd := range s.Surface.List.Cmds {
				if cmd.Text != "" {
					drawn = append(drawn, cmd.Text)
				}
			}
			expect.DeepEqual(t, "the drawn links", drawn, []string{want, "Undo"})
			expect.Equal(t, "the link's name for screen readers", s.Node("rule").Label, long)
		})
	}
}

func TestTheHeightHasRoomForAllParts(t *testing.T) {
	long := strings.Repeat("A long text. ", 12)
	for _, width := range []float32{320, 700, 1280} {
		t.Run(fmt.Sprint(width, " points wide"), func(t *testing.T) {
			in := In{Screen: Screen{Narrow: width < 800, Scale: 1}, Card: Card{
				ID: "question", Caption: widget.Caption{Title: "Title", Text: long, More: []string{long}},
				Options: []ui.Button{{ID: "yes", Label: long}, {ID: "no", Label: "No"}},
				Buttons: []ui.Button{{ID: "next", Label: "Next"}},
			}}
			s := widgettest.New(t, nil, func(s *widgettest.Screen) {
				new(Panel).Draw(s.Surface, draw.Rect{W: width, H: in.Height(s.Surface, width)}, in)
			})
			last, button := s.Node("no").Rect, s.Node("next").Rect
			if last.H < ui.TouchLeast {
				t.Errorf("the last choice is %v points high, want at least %v, the smallest touch target", last.H, ui.TouchLeast)
			}
			if !last.Intersect(button).Empty() {
				t.Errorf("the last choice at %+v overlaps the Next button at %+v, want them apart", last, button)
			}
		})
	}
}
