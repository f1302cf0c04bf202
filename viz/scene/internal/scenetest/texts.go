package scenetest

import (
	"cmp"
	"slices"
	"strings"
	"testing"

	"raftarium/viz/draw"
	"raftarium/viz/scene"
	"raftarium/viz/text"
)

// Placed is a drawn string, with its bounds and the clip rectangle in effect.
type Placed struct {
	Text string
	Rect draw.Rect
	Clip draw.Rect
}

// TextsOf returns the strings drawn in l.
func TextsOf(l *draw.List) []Placed {
	var out []Placed
	clip := draw.Rect{}
	for i := range l.Cmds {
		c := &l.Cmds[i]
		switch c.Op {
		case draw.OpClip:
			clip = c.Rect
		case draw.OpText:
			w := text.Width(c.Font, c.Size, c.Text)
			r := draw.Rect{X: c.Center.X, Y: c.Center.Y - c.Size*0.45, W: w, H: c.Size * 0.9}
			switch c.Align {
			case draw.Center:
				r.X -= w / 2
			case draw.Right:
				r.X -= w
			}
			out = append(out, Placed{c.Text, r, clip})
		}
	}
	return out
}

// Written returns the strings drawn in fr.
func Written(fr *scene.Frame) (all []string) {
	for _, p := range TextsOf(fr.List) {
		all = append(all, p.Text)
	}
	return all
}

// Wrote reports whether fr drew exactly this text.
func Wrote(fr *scene.Frame, text string) bool {
	return slices.ContainsFunc(fr.List.Cmds, func(c draw.Cmd) bool { return c.Text == text })
}

// Count returns how many times fr drew exactly this text.
func Count(fr *scene.Frame, text string) int {
	return len(slices.DeleteFunc(Written(fr), func(s string) bool { return s != text }))
}

// JoinedText returns the strings drawn in l, joined by newlines.
func JoinedText(l *draw.List) string {
	var words []string
	for _, p := range TextsOf(l) {
		words = append(words, p.Text)
	}
	return strings.Join(words, "\n")
}

// CheckTexts fails the test if any text is too small, lies outside area or overlaps other text.
func CheckTexts(t *testing.T, name string, fr *scene.Frame, area draw.Rect) {
	t.Helper()
	for _, c := range fr.List.Cmds {
		if c.Op == draw.OpText && c.Size < 12*cmp.Or(fr.Options.Type, 1)-0.01 {
			t.Errorf("%s: %q has size %v", name, c.Text, c.Size)
		}
	}
	all := TextsOf(fr.List)
	for i, a := range all {
		if !draw.Inside(a.Rect, area) {
			t.Errorf("%s: %q at %v is outside", name, a.Text, a.Rect)
		}
		for _, b := range all[:i] {
			if !a.Rect.Intersect(b.Rect).Empty() {
				t.Errorf("%s: %q at %v covers %q", name, a.Text, a.Rect, b.Text)
			}
		}
	}
}
