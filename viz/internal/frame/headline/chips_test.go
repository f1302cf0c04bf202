package headline

import (
	"fmt"
	"math/rand/v2"
	"strings"
	"testing"

	"raftarium/internal/testutil/expect"
	"raftarium/raft"
	"raftarium/viz/draw"
	"raftarium/viz/internal/widget"
	"raftarium/viz/internal/widget/widgettest"
	"raftarium/viz/text"
	"raftarium/viz/ui"
)

// randomSentence returns a card with chips of all shapes, some of them with a comma or a suffix.
func randomSentence(rng *rand.Rand) Card {
	c := Card{ID: PlainCaptionID}
	for i := range 3 + rng.IntN(22) {
		if i > 0 {
			c.Text += " "
		}
		if rng.IntN(3) > 0 {
			c.Text += []string{"commits", "at", "index", "3:", "AppendEntries", "three", "of"}[rng.IntN(7)]
			continue
		}
		chip := Chip{From: len(c.Text), Shape: Shape(rng.IntN(5)), Term: raft.Term(rng.IntN(10))}
		c.Text += []string{"S4", "S12", "C", "a b", "WWWWWW"}[rng.IntN(5)]
		chip.To = len(c.Text)
		c.Chips = append(c.Chips, chip)
		c.Text += []string{"", "", ",", "'s"}[rng.IntN(4)]
	}
	return c
}

// A sentence with chips has all its words, in order, inside its node and without overlaps. Its node has
// the plain text.
func TestChipsWrapWithTheirSentence(t *testing.T) {
	for seed := range uint64(300) {
		t.Run(fmt.Sprint("seed ", seed), func(t *testing.T) {
			rng := rand.New(rand.NewPCG(seed, 1))
			in, width := In{Card: randomSentence(rng), Screen: Screen{Scale: 1}}, float32(1366)
			switch seed % 3 {
			case 1:
				in.Narrow = true
				width = 320 + 100*rng.Float32()
			case 2:
				in.Presenting = true
				in.Scale = 1.5
			}
			s := widgettest.New(t, nil, func(s *widgettest.Screen) {
				new(Panel).Draw(s.Surface, draw.Rect{W: width, H: in.Height(s.Surface, width)}, in)
			})
			node := s.Node("sentence/text")
			if node.Label != in.Text {
				t.Errorf("a screen reader gets %q, want %q", node.Label, in.Text)
			}
			var drawn string
			var last draw.Rect
			chips := 0
			for _, c := range s.Frame.List.Cmds {
				if c.Op != draw.OpText {
					continue
				}
				r := draw.Rect{X: c.Center.X, Y: c.Center.Y, W: text.Width(c.Font, c.Size, c.Text)}
				if c.Align == draw.Center {
					r.X -= r.W / 2
					chips++
				}
				inOrder := r.Y > last.Y
				inside := node.Rect.Inset(-0.1).Contains(draw.Point{X: r.X + r.W, Y: r.Y + c.Size/2})
				if sameLine := max(r.Y-last.Y, last.Y-r.Y) < 0.01; sameLine {
					inOrder = r.X >= last.X+last.W
				}
				if !inOrder {
					t.Errorf("%q of the caption %q is at %+v, want it after the previous text at %+v", c.Text, in.Text, r, last)
				}
				if !inside {
					t.Errorf("%q of the caption %q is at %+v, want it inside the caption's area %+v", c.Text, in.Text, r, node.Rect)
				}
				if c.Size < minChipFontSize {
					t.Errorf("%q has the font size %v, want at least %v", c.Text, c.Size, minChipFontSize)
				}
				drawn += c.Text
				last = r
			}
			expect.Equal(t, "the drawn text without spaces", strings.ReplaceAll(drawn, " ", ""), strings.ReplaceAll(in.Text, " ", ""))
			expect.Equal(t, fmt.Sprintf("the number of chips drawn for %q", in.Text), chips, len(in.Chips))
		})
	}
}

func TestACaptionWithAnOverlongWordIsDrawnWholeWithoutChips(t *testing.T) {
	caption := widget.Caption{Text: "S1 stores " + strings.Repeat("x", 90)}
	in := In{Card: Card{ID: PlainCaptionID, Caption: caption, Chips: []Chip{{To: 2, Shape: Leader, Term: 1}}}, Screen: Screen{Narrow: true, Scale: 1}}
	s := widgettest.New(t, nil, func(s *widgettest.Screen) {
		new(Panel).Draw(s.Surface, draw.Rect{W: 390, H: in.Height(s.Surface, 390)}, in)
	})
	var drawn string
	for _, c := range s.Frame.List.Cmds {
		if c.Op == draw.OpText && c.Center.X+text.Width(c.Font, c.Size, c.Text) <= 390 {
			drawn += c.Text
		}
	}
	if !strings.HasPrefix(drawn, "S1 stores") {
		t.Errorf("the window shows %q, want it to begin with the plain text 'S1 stores'", drawn)
	}
	expect.Equal(t, "the number of the long word's letters inside the window", strings.Count(drawn, "x"), 90)
}

func TestChipsAreReadableInBothThemes(t *testing.T) {
	for _, th := range []*ui.Theme{&ui.Dark, &ui.Light} {
		for shape := Letter; shape <= Crashed; shape++ {
			for term := range raft.Term(10) {
				// Readable changes a colour that has too little contrast, except the colour of text.
				fill, _, ink := Chip{Shape: shape, Term: term}.colors(th)
				if th.Readable(ink, fill) != ink || th.Readable(fill, ink) != fill {
					t.Errorf("%s theme, chip shape %d, term %d: the text colour is #%08x on the fill #%08x, want a readable contrast", th.Name, shape, term, ink, fill)
				}
			}
		}
	}
}

func TestALongNoteBreaksBetweenSentencesIfBothLinesFit(t *testing.T) {
	for _, c := range []struct{ note, widest, want string }{
		{"One has won. It sends a heartbeat now.", "One has won. It sends a heartbeat", "One has won."},
		{"Yes. One has won. It sends a heartbeat.", "Yes. One has won. It sends a heart", "Yes. One has won."},
		{"Yes. It sends a heartbeat to all the others.", "Yes. It sends a heartbeat to all ", "Yes. It sends a heartbeat to all"},
		{"A fault, e.g. a crash, is normal", "A fault, e.g. a crash, is ", "A fault, e.g. a crash, is"},
	} {
		p := chipText{text: c.note, size: 20, bySentence: true}
		var lines []string
		for _, line := range p.wrap(nil, text.Width(draw.SansBold, p.size, c.widest)+1) {
			lines = append(lines, c.note[line.from:line.to])
		}
		expect.DeepEqual(t, fmt.Sprintf("the note wrapped to the width of %q", c.widest), lines, []string{c.want, c.note[len(c.want)+1:]})
	}
}

func TestTheLastLineOfACaptionIsNoStrayWord(t *testing.T) {
	for seed := range uint64(300) {
		rng := rand.New(rand.NewPCG(seed, 2))
		card := randomSentence(rng)
		p := chipText{text: card.Text + " to x.", chips: card.Chips, size: 17}
		width := 320 + 100*rng.Float32()
		lines := p.wrap(nil, width)
		if len(lines) < 2 {
			continue
		}
		last := lines[len(lines)-1]
		if p.width(last) < width/6 || p.width(last) > width {
			t.Errorf("seed %d: the last line of %q is %q and %v points wide, want from %v (a sixth of a line) to %v", seed, p.text, p.text[last.from:last.to], p.width(last), width/6, width)
		}
	}
}
