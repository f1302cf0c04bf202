package topbar

import (
	"strings"

	"raftarium/netsim/cluster"
	"raftarium/viz/draw"
	"raftarium/viz/internal/widget"
	"raftarium/viz/ui"
)

// A student can run the visualizer with their own Raft, server or client. A badge in the top bar then names these
// parts, so that nobody takes their behaviour for that of raftarium. In a narrow bar the badge gets shorter, and
// at last replaces the name of the program.

// Program is the name of the program, and of its own implementations.
const Program = "raftarium"

// Code names the parts of the code that are not raftarium's own. It is the zero value if there are none.
type Code struct {
	All   string // "Raft: mine · server + client: reference"
	first part   // the first part of All, for a badge with little room
}

// part names parts of the code that have the same name.
type part struct {
	kinds string // "Raft", or "server + client"
	name  string
}

func (p part) String() string { return p.kinds + ": " + p.name }

// CodeOf returns the names of a code's custom parts. Adjacent parts with the same name are joined, as in "server +
// client: reference".
func CodeOf(code *cluster.Code) Code {
	var parts []part
	previous := Program
	for _, p := range [...]part{{"Raft", code.Raft.Name}, {"server", code.Server.Name}, {"client", code.Client.Name}} {
		isCustom := p.name != Program
		if isCustom && p.name == previous {
			parts[len(parts)-1].kinds += " + " + p.kinds
		} else if isCustom {
			parts = append(parts, p)
		}
		previous = p.name
	}
	if parts == nil {
		return Code{}
	}

	var words []string
	for _, p := range parts {
		words = append(words, p.String())
	}
	return Code{All: strings.Join(words, " · "), first: parts[0]}
}

// IsCustom reports whether a part of the code is not raftarium's own.
func (code Code) IsCustom() bool { return code.All != "" }

// The measures of the names, in points.
const (
	nameGap     = 10
	titleGap    = 12  // between the badge and the title of the run, which may be only an icon
	badgeLeast  = 56  // with less room beside the program's name, the badge replaces the name
	badgeMost   = 230 // the largest width of the badge
	badgeHeight = 26
)

// draw draws the name of the program and a badge for custom code at the left of r. It returns the width
// that they take.
func (code Code) draw(c widget.Surface, r draw.Rect) float32 {
	x, middle := r.X, r.Y+r.H/2
	// The name and the badge must end here, so that the title of the run keeps the room of a square button.
	end := r.X + max(r.W-c.ControlHeight()-titleGap, ui.TouchLeast)
	// Label is the visible text, and Value describes it further. A shortened badge has the whole text there.
	badge := ui.Badge{ID: "whose", Label: code.All, Value: "the code that runs", Color: c.Theme.Accent}
	nameWidth := c.Width(draw.SansBold, ui.SizeTitle, Program)
	badgeWidth := min(c.BadgeWidth(badge), badgeMost)

	bothFit := x+nameWidth+nameGap+min(badgeWidth, badgeLeast) <= end
	if bothFit || !code.IsCustom() {
		c.Label(draw.Point{X: x, Y: middle}, "name", Program, draw.SansBold, ui.SizeTitle, draw.Left, c.Theme.Text, false)
		x += nameWidth + nameGap
	}
	if code.IsCustom() {
		width := code.shorten(c, &badge, min(badgeWidth, end-x))
		c.Badge(draw.Rect{X: x, Y: middle - badgeHeight/2, W: width, H: badgeHeight}, badge)
		x += width + widget.Gap
	}
	return x + widget.Gap - r.X
}

// shorten fits a badge into its room, and returns its width. A text that is too long becomes "Raft: mine", and if
// that is still too long, "mine".
func (code Code) shorten(c widget.Surface, badge *ui.Badge, room float32) float32 {
	for _, shorter := range [...]string{code.first.String(), code.first.name} {
		if c.BadgeWidth(*badge) > room {
			badge.Label = shorter
			badge.Value = code.All
		}
	}
	return min(room, c.BadgeWidth(*badge))
}
