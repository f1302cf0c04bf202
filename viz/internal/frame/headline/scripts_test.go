package headline

import (
	"fmt"
	"image"
	"math/rand/v2"
	"strings"
	"testing"

	"raftarium/internal/testutil/expect"
	"raftarium/viz/draw"
	"raftarium/viz/internal/caption/pointing"
	"raftarium/viz/internal/face"
	"raftarium/viz/internal/translation"
	"raftarium/viz/internal/widget/widgettest"
	"raftarium/viz/text"
)

// evenFont stands in for the system's fonts. Its wide characters measure one em, and the others half an em.
type evenFont struct{}

func (evenFont) Draw(*image.Alpha, string, bool, float32) {}

func (evenFont) Width(line string, _ bool) (width float32, ok bool) {
	for _, r := range line {
		width += 0.5
		if face.Wide(r) {
			width += 0.5
		}
	}
	return width, true
}

func useEvenFont(t *testing.T) {
	previous := face.Use(evenFont{})
	t.Cleanup(func() { face.Use(previous) })
}

// noteWithChips returns a phone's caption with a chip for each server that s names.
func noteWithChips(s string) In {
	in := In{Card: Card{ID: PlainCaptionID}, Screen: Screen{Scale: 1, Narrow: true}}
	in.Text = s
	for _, m := range pointing.Mentions(s) {
		in.Chips = append(in.Chips, Chip{From: m.From, To: m.To, Shape: Follower, Term: 1})
	}
	return in
}

// drawnNote is the result of drawing a caption.
type drawnNote struct {
	text, chips string  // chips has the chips' names, separated by spaces
	overhang    float32 // how far the text extends beyond the right edge of its node
}

func drawNoteWith(t *testing.T, in In, width float32, table *translation.Table) (note drawnNote) {
	s := widgettest.New(t, nil, func(s *widgettest.Screen) {
		s.Surface.Translations = table
		new(Panel).Draw(s.Surface, draw.Rect{W: width, H: in.Height(s.Surface, width)}, in)
	})
	area := s.Node("sentence/text").Rect
	for _, c := range s.Frame.List.Cmds {
		if c.Op != draw.OpText {
			continue
		}
		note.text += c.Text
		right := c.Center.X + text.Width(c.Font, c.Size, c.Text)
		if c.Align == draw.Center {
			note.chips = strings.TrimSpace(note.chips + " " + c.Text)
			right = c.Center.X + text.Width(c.Font, c.Size, c.Text)/2
		}
		note.overhang = max(note.overhang, right-area.X-area.W)
	}
	return note
}

func TestNamesKeepTheirChipsInScriptsFromLeftToRight(t *testing.T) {
	useEvenFont(t)
	for _, script := range []struct {
		name, space string
		words       []string
	}{
		{"Chinese", "", []string{"赢得了选举，", "领导者", "把", "（三台中的两台）", "提交。"}},
		{"Vietnamese", " ", []string{"thắng", "cử,", "trở", "thành", "lãnh", "đạo."}},
		{"Thai", "", []string{"ชนะ", "การเลือกตั้ง", "ผู้นำ"}},
		{"Hindi", " ", []string{"ने", "चुनाव", "जीता।", "प्रविष्टि"}},
	} {
		for seed := range uint64(25) {
			t.Run(fmt.Sprint(script.name, ", seed ", seed), func(t *testing.T) {
				random := rand.New(rand.NewPCG(seed, 1))
				var words []string
				for server := 1; server <= 5; server++ {
					words = append(words, fmt.Sprint("S", server))
					for range 1 + random.IntN(6) {
						words = append(words, script.words[random.IntN(len(script.words))])
					}
				}
				in := noteWithChips(strings.Join(words, script.space))
				note := drawNoteWith(t, in, 200+400*random.Float32(), nil)

				expect.Equal(t, "the chips of "+in.Text, note.chips, "S1 S2 S3 S4 S5")
				expect.Equal(t, "the drawn text without spaces", strings.ReplaceAll(note.text, " ", ""), strings.Join(words, ""))
				if note.overhang > 0.1 {
					t.Errorf("%q extends %v points beyond its area, want it inside", in.Text, note.overhang)
				}
			})
		}
	}
}

func TestScriptsFromRightToLeftStayPlain(t *testing.T) {
	useEvenFont(t)
	for _, s := range []string{"فاز S1 في الانتخابات", "S1 ניצח בבחירות", "S1 stores the value שלום عالم for the client"} {
		expect.Equal(t, "the chips of "+s, drawNoteWith(t, noteWithChips(s), 390, nil).chips, "")
	}
}

func TestATranslationKeepsTheChipsOfSurvivingNames(t *testing.T) {
	useEvenFont(t)
	const english = "S1 sends entry 2 to S2."
	for translated, want := range map[string]string{
		"S2 bekommt Eintrag 2 von S1.":     "S2 S1",
		"S1把条目2发送给S2。":                     "S1 S2",
		"S1 sendet, und S1 wartet.":        "S1",
		"Сервер 1 отправляет запись S2.":   "S2",
		"S3 und S12 kommen nicht vor, S1.": "S1",
	} {
		var table translation.Table
		table.Show(english)
		table.Update(func(string) string { return translated })
		note := drawNoteWith(t, noteWithChips(english), 390, &table)
		expect.Equal(t, "the chips of "+translated, note.chips, want)
	}
}
