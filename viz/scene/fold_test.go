package scene

import (
	"strings"
	"testing"

	"raftarium/netsim/cluster"
	"raftarium/viz/draw"
	"raftarium/viz/text"
	"raftarium/viz/ui"
)

// No heading is the last visible line of the inspector, at any height and with any length of its
// first row.
func TestNoHeadingStandsAloneAtTheFold(t *testing.T) {
	for _, width := range []float32{150, 256, 316} {
		for high := float32(60); high < 500; high += 3 {
			f := partitionView()
			o := options(&ui.Dark, ThingServer(2))
			fr := &Frame{View: &f.v, List: new(draw.List), Tree: new(ui.Tree), Options: o}
			fr.Inspector(draw.Rect{W: width, H: high}, 0)
			var last *draw.Cmd
			for i := range fr.List.Cmds {
				if c := &fr.List.Cmds[i]; c.Op == draw.OpText {
					last = c
				}
			}
			if last != nil && last.Font == draw.SansBold {
				t.Errorf("%vx%v: %q stands alone", width, high, last.Text)
			}
		}
	}
}

// A value that lost its beginning starts with a whole word if possible.
func TestAValueIsCutBeforeAWord(t *testing.T) {
	for _, c := range []struct {
		value string
		from  int
		want  string
	}{
		{"1.137 2.137 2.138", 2, " 2.137 2.138"},
		{"1.137 2.137 2.138", 6, "2.137 2.138"},
		{"1.137 2.137 2.138", 0, "1.137 2.137 2.138"},
		{"a longestword b", 3, "ongestword b"}, // the word is most of the value
		{"abcdef", 2, "cdef"},
	} {
		if got := c.value[wordStart([]byte(c.value), c.from):]; got != c.want {
			t.Errorf("%q from %d is %q, want %q", c.value, c.from, got, c.want)
		}
	}
}

// The newest sentence is visible in any room. If necessary, it is shortened after a word.
func TestNewestNoteFitsASmallFeed(t *testing.T) {
	f := partitionView()
	note := cluster.Note{Text: "S1 did not get a majority within 278 ms and starts another pre-vote for term 3"}
	whole := 0
	for high := float32(60); high < 140; high++ {
		fr := &Frame{View: &f.v, List: new(draw.List), Tree: new(ui.Tree)}
		shown := fr.Narration(draw.Rect{W: 220, H: high}, feedOf([]cluster.Note{{Text: "before"}, note}), 0)
		said := ""
		for _, p := range textsOf(fr.List)[1:] {
			if p.rect.Y+p.rect.H > high || p.rect.X+p.rect.W > 220 {
				t.Errorf("at %v %q leaves its room", high, p.text)
			}
			said += p.text + " "
		}
		if shown == 0 {
			t.Errorf("at %v nothing is told", high)
		}
		cut := strings.Contains(said, text.Ellipsis)
		if !cut && !strings.Contains(said, "for term 3") {
			t.Errorf("at %v is told %q", high, said)
		}
		if !cut {
			whole++
		}
	}
	if whole == 0 || whole == 80 {
		t.Errorf("it is whole at %d of 80 heights", whole)
	}
}
