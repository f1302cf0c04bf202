package canvas_test

import (
	"strings"
	"testing"

	"raftarium/viz/draw"
	"raftarium/viz/scene/internal/canvas"
	"raftarium/viz/text"
)

func TestValueEndFitsAndKeepsTheEnd(t *testing.T) {
	var cv canvas.Canvas
	for _, c := range []struct{ name, value, want string }{
		{`"short"`, "short", "short"},
		{`200 a's + "öz"`, strings.Repeat("a", 200) + "öz", "öz"},
	} {
		got := cv.ValueEnd([]byte(c.value), draw.Sans, 60)
		if !strings.HasSuffix(got, c.want) {
			t.Errorf("ValueEnd(%s) = %q, want the suffix %q", c.name, got, c.want)
		}
		if w := cv.Width(got, draw.Sans, canvas.Small); w > 60 {
			t.Errorf("ValueEnd(%s) = %q is %v points wide, want at most 60", c.name, got, w)
		}
		if cut := got != c.value; cut != strings.HasPrefix(got, text.Ellipsis) {
			t.Errorf("ValueEnd(%s) = %q, want a leading ellipsis if and only if it is shortened", c.name, got)
		}
	}
}

func TestFitEndsKeepsBothEndsOfALongName(t *testing.T) {
	var cv canvas.Canvas
	got := cv.FitEnds("averylongname41", draw.Sans, canvas.Small, 60)
	if !strings.HasPrefix(got, "a") {
		t.Errorf("FitEnds(averylongname41) = %q, want the prefix \"a\"", got)
	}
	if want := text.Ellipsis + "me41"; !strings.HasSuffix(got, want) {
		t.Errorf("FitEnds(averylongname41) = %q, want the suffix %q", got, want)
	}
	if w := cv.Width(got, draw.Sans, canvas.Small); w > 60 {
		t.Errorf("FitEnds(averylongname41) = %q is %v points wide, want at most 60", got, w)
	}
}
