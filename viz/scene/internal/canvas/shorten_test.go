package canvas_test

import (
	"strings"
	"testing"

	"raftarium/viz/draw"
	"raftarium/viz/scene/internal/canvas"
	"raftarium/viz/text"
)

func TestLongValuesShowTheirEndAndLongNamesBothEnds(t *testing.T) {
	var cv canvas.Canvas
	for _, c := range []struct{ value, want string }{
		{"short", "short"},
		{strings.Repeat("a", 200) + "öz", "öz"},
	} {
		got := cv.ValueEnd([]byte(c.value), draw.Sans, 60)
		if !strings.HasSuffix(got, c.want) {
			t.Errorf("ValueEnd(%q) = %q, want the suffix %q", c.value, got, c.want)
		}
		if w := cv.Width(got, draw.Sans, canvas.Small); w > 60 {
			t.Errorf("ValueEnd(%q) = %q is %v wide, want at most 60", c.value, got, w)
		}
		if cut := got != c.value; cut != strings.HasPrefix(got, text.Ellipsis) {
			t.Errorf("ValueEnd(%q) = %q, want a leading ellipsis exactly if it is shortened", c.value, got)
		}
	}
	got := cv.FitEnds("averylongname41", draw.Sans, canvas.Small, 60)
	if !strings.HasSuffix(got, text.Ellipsis+"me41") || got[0] != 'a' {
		t.Errorf("FitEnds(averylongname41) = %q, want the prefix a and the suffix …me41", got)
	}
	if w := cv.Width(got, draw.Sans, canvas.Small); w > 60 {
		t.Errorf("FitEnds(averylongname41) = %q is %v wide, want at most 60", got, w)
	}
}
