package shell

import (
	"strings"

	"raftarium/netsim/cluster"
	"raftarium/viz/draw"
	"raftarium/viz/ui"
)

// ours is the name of raftarium's own implementations.
const ours = "raftarium"

// customPart names parts of the code that are not raftarium's own, and have the same name.
type customPart struct {
	kinds string // "Raft", or "server + client"
	name  string
}

func (p customPart) String() string { return p.kinds + ": " + p.name }

// customParts returns the parts of the code that are not raftarium's own.
func customParts(code *cluster.Code) (parts []customPart) {
	previous := ours
	for _, p := range [...]customPart{{"Raft", code.Raft.Name}, {"server", code.Server.Name}, {"client", code.Client.Name}} {
		switch p.name {
		case ours:
		case previous:
			parts[len(parts)-1].kinds += " + " + p.kinds
		default:
			parts = append(parts, p)
		}
		previous = p.name
	}
	return parts
}

// customCode lists the custom parts of the code: "Raft: mine". It returns "" if there are none.
func customCode(code *cluster.Code) string {
	var words []string
	for _, p := range customParts(code) {
		words = append(words, p.String())
	}
	return strings.Join(words, " · ")
}

// Title returns the title of the window. It includes the name of foreign code.
func (s *Shell) Title() string {
	if s.whose == "" {
		return ours
	}
	return ours + " \u00b7 " + s.whose
}

// whoseLeast is the minimum room for the name of foreign code beside the program's name. With less
// room, it replaces the program's name.
const whoseLeast = 56

// whoseMost is the maximum room for the name of foreign code.
const whoseMost = 230

// drawName draws the name of the program and of foreign code, up to end. It returns the start of
// the free space after them.
func (s *Shell) drawName(x, end, mid float32) float32 {
	c := &s.ctx
	name := c.Width(draw.SansBold, ui.SizeTitle, ours)
	badge := ui.Badge{ID: "whose", Label: s.whose, Value: "the code that runs", Color: c.Theme.Accent}
	want := min(c.BadgeWidth(badge), whoseMost)
	if s.whose == "" || x+name+10+min(want, whoseLeast) <= end {
		c.Label(draw.Point{X: x, Y: mid}, "name", ours, draw.SansBold, ui.SizeTitle, draw.Left, c.Theme.Text, false)
		x += name + 10
	}
	if s.whose != "" {
		w := min(want, end-x)
		// Shorten a text that is too long: first to its first part, then to the name in that part.
		first := customParts(&s.code)[0]
		for _, less := range []string{first.String(), first.name} {
			if c.BadgeWidth(badge) > w {
				badge.Label = less
				badge.Value = s.whose
			}
		}
		w = min(w, c.BadgeWidth(badge))
		c.Badge(draw.Rect{X: x, Y: mid - 13, W: w, H: 26}, badge)
		x += w + 6
	}
	return x + 6
}
