package shell

import (
	"fmt"
	"strings"
	"testing"
	"time"
	"unicode/utf8"

	"raftarium/internal/testutil/expect"
	"raftarium/internal/testutil/slow"
	"raftarium/viz/draw"
	"raftarium/viz/internal/frame/navigation"
	"raftarium/viz/internal/frame/window"
	"raftarium/viz/internal/player/settings"
	"raftarium/viz/internal/widget"
	"raftarium/viz/text"
)

// writing is a text of the draw list with the box of its letters.
type writing struct {
	text string
	box  draw.Rect
}

// textFaults returns the texts of a list that are too small, shortened, cut or written over each
// other. A text may leave the top or the bottom of an area in scrolls.
func textFaults(l *draw.List, whole draw.Rect, scrolls ...draw.Rect) (faults []string) {
	var seen []writing
	clip := whole
	for i := range l.Cmds {
		c := &l.Cmds[i]
		if c.Op == draw.OpClip {
			if clip = c.Rect; clip.Empty() {
				clip = whole
			}
		}
		if c.Op != draw.OpText || strings.TrimSpace(c.Text) == "" {
			continue
		}
		w := text.Width(c.Font, c.Size, c.Text)
		box := draw.Rect{X: c.Center.X - w*map[draw.Align]float32{draw.Center: 0.5, draw.Right: 1}[c.Align], Y: c.Center.Y - 0.4*c.Size, W: w, H: 0.8 * c.Size}
		shown, scrolled := box.Intersect(clip), false
		for _, r := range scrolls {
			scrolled = scrolled || r.Contains(clip.Center())
		}
		switch {
		case shown.Empty() && scrolled:
			continue
		case c.Size < 11.99:
			faults = append(faults, fmt.Sprintf("%q has a font size of %v pixels, want at least 12", c.Text, c.Size))
		case isShortened(c.Text) && c.Center.Y > window.TopHeight: // a title may be long
			faults = append(faults, fmt.Sprintf("%q is shortened, want the whole text", c.Text))
		case shown.W < box.W-1 || shown.H < box.H-1 && !scrolled:
			faults = append(faults, fmt.Sprintf("%q at %+v is cut off, want it within %+v", c.Text, box, clip))
		}
		for _, o := range seen {
			if x := o.box.Intersect(shown); x.W > 1 && x.H > 1 {
				faults = append(faults, fmt.Sprintf("%q and %q overlap at %+v, want them apart", o.text, c.Text, x))
			}
		}
		seen = append(seen, writing{c.Text, shown})
	}
	return faults
}

// isShortened reports whether a text ends in an ellipsis. A single letter before it does not count, because
// a narrow cell shows the first letter of its value on purpose.
func isShortened(s string) bool {
	start, found := strings.CutSuffix(s, text.Ellipsis)
	return found && utf8.RuneCountInString(start) > 1
}

func TestTextFaultsAreFound(t *testing.T) {
	whole := draw.Rect{W: 200, H: 200}
	for want, add := range map[string]func(*draw.List){
		"overlap":   func(l *draw.List) { l.Text(draw.Point{X: 60, Y: 104}, "term 2", draw.Sans, 13, draw.Center, 0xff) },
		"is cut":    func(l *draw.List) { l.Text(draw.Point{X: 190, Y: 50}, "term 2", draw.Sans, 13, draw.Left, 0xff) },
		"shortened": func(l *draw.List) { l.Text(draw.Point{X: 10, Y: 150}, "ter…", draw.Sans, 13, draw.Left, 0xff) },
		"pixels":    func(l *draw.List) { l.Text(draw.Point{X: 10, Y: 150}, "term 2", draw.Sans, 11, draw.Left, 0xff) },
	} {
		t.Run(want, func(t *testing.T) {
			l := new(draw.List)
			l.Text(draw.Point{X: 50, Y: 100}, "leader", draw.Sans, 13, draw.Left, 0xff)
			add(l)
			if got := textFaults(l, whole); expect.Len(t, "the faults of a list with one bad text", got, 1) {
				expect.Contains(t, "the fault", got[0], want)
			}
		})
	}
}

// checkText lets servers reach their places, and reports the faults of all texts.
func (r *rig) checkText(when string) {
	r.t.Helper()
	r.settings.Motion, r.dirty = settings.Reduced, true
	r.settle()
	for _, fault := range textFaults(r.list, r.areas.Whole, r.areas.Inspector, r.areas.EventLog, r.areas.More) {
		r.t.Errorf("size %v, %s: illegible text: %s", r.size, when, fault)
	}
}

func TestNoTextOverlapsOrIsCut(t *testing.T) {
	for _, size := range []draw.Point{laptop, handset, {X: 1920, Y: 1080}}[:slow.Count(2, 3)] {
		for _, n := range []int{5, 3, 9}[:slow.Count(1, 3)] {
			t.Run(fmt.Sprintf("size %v with %d servers", size, n), func(t *testing.T) {
				r := open(t, size)
				r.Apply(SetServers{n})
				r.lead()
				for _, id := range []string{"fire", "partition", "fire", "details", "heal", "crash", "more"} {
					r.Apply(widget.Command(id))
					for _, d := range slow.OneIn(2, []time.Duration{0, 20, 25, 40, 300, 500}) {
						r.must(r.Pass(d * time.Millisecond))
						r.checkText(fmt.Sprintf("at %v after the command %q", r.view.Now.Duration(), id))
					}
				}
			})
		}
		r := open(t, size)
		for i := range slow.OneIn(6, r.library.Lessons) {
			r.Apply(openFromLibrary{Scenario: &r.library.Lessons[i]})
			for stop := range r.guide.Stops() {
				r.Apply(navigation.GoToStop(stop))
				r.checkText(fmt.Sprintf("lesson %d, stop %d", i+1, stop+1))
			}
		}
	}
}
