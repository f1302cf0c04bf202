package shell

import (
	"cmp"
	"strings"

	"raftarium/viz/draw"
	"raftarium/viz/ui"
)

// toast is a short message about the last action.
type toast struct {
	Text string
	Line string // the action line, "" if there is none
	Bad  bool   // it reports an error
	Undo int    // the number of actions that its button undoes
	swap *run   // the run to go back to, nil if there is none
	left int    // ticks until it disappears
	key  string // toasts of the same slider replace each other and are undone together
}

// toastTicks is the time for which a toast is shown, in ticks.
const toastTicks = 6 * TicksPerSecond

// say shows a toast without an undo.
func (m *model) say(text string, bad bool) {
	m.toast = &toast{Text: text, Bad: bad, left: toastTicks}
}

// Say shows a sentence, such as the reason why an action is impossible now.
type Say struct{ Text string }

func (i Say) apply(m *model) { m.say(i.Text, false) }

// dismiss closes the toast.
type dismiss struct{}

func (dismiss) apply(m *model) { m.toast = nil }

func (s *Shell) drawToast() {
	t := s.toast
	if t == nil || s.longJump() {
		return
	}
	c := &s.ctx
	out := ui.Toast{ID: s.on("toast", dismiss{}), Text: t.Text, Shown: 1}
	if t.Bad {
		out.Color, out.Icon = c.Theme.Warning, draw.IconWarning
	}
	if t.Undo > 0 || t.swap != nil {
		out.Action = ui.Button{ID: s.on("toast/undo", undo{}), Label: "Undo", Kind: ui.Link}
	}
	line := t.Line
	if t.Bad || strings.Contains(t.Text, line) {
		line = "" // the text contains it already
	}
	// A toast beside the tabs covers nothing. A phone has little room there: a long toast gets
	// small type, and an even longer one covers the tabs for a short time.
	a := &s.areas
	area := draw.Rect{X: a.tabs.X, Y: a.tabs.Y, W: a.tabs.W, H: a.tabs.H + 16}
	if n := cmp.Or(s.tree.Find(viewsMenu), s.tree.Find("tabs")); n != nil {
		cutLeft(&area, n.Rect.X+n.Rect.W-4-area.X)
	}
	if a.narrow {
		area.H = a.tabs.H/2 + toastMiddle
		out.More = line
		switch {
		case c.ToastWidth(out) <= area.W-16:
		case c.ToastFits(area.W, out):
			out.Compact = true
		default:
			area.X, area.W, out.Fill = a.tabs.X, min(a.tabs.W, toastMost), true
			out.Compact = c.ToastWidth(out) > area.W-16 && c.ToastFits(area.W, out)
		}
	} else if c.ToastWidth(out) > area.W-16 {
		if out.More, out.Compact = line, c.ToastFits(area.W, out); !out.Compact { // below the tabs, which stay
			area.X, area.Y, area.W = a.tabs.X, area.Y+max(a.tabs.H, c.ControlHeight()+4), a.tabs.W
		}
	} else if long := out; line != "" {
		if long.Text += "  \u00b7  " + line; c.ToastWidth(long) < area.W-16 {
			out = long
		} else {
			out.More = line
		}
	}
	c.Toast(area, out)
}

// toastMiddle is the distance from the middle of a toast for fingers to the end of its room: half
// its height and the margin.
const toastMiddle = (ui.TouchLeast+6)/2 + 14

// toastMost is the maximum width of a toast that covers the tabs.
const toastMost = 520
