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
		if !strings.HasSuffix(got, c.want) || cv.Width(got, draw.Sans, canvas.Small) > 60 {
			t.Errorf("ValueEnd(%q) = %q", c.value, got)
		}
		if cut := got != c.value; cut != strings.HasPrefix(got, text.Ellipsis) {
			t.Errorf("ValueEnd(%q) = %q does not say whether it is whole", c.value, got)
		}
	}
	if got := cv.FitEnds("averylongname41", draw.Sans, canvas.Small, 60); !strings.HasSuffix(got, text.Ellipsis+"me41") || got[0] != 'a' || cv.Width(got, draw.Sans, canvas.Small) > 60 {
		t.Errorf("FitEnds = %q", got)
	}
}
