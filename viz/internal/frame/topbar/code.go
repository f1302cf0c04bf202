package topbar

import (
	"strings"

	"raftarium/netsim/cluster"
	"raftarium/viz/draw"
	"raftarium/viz/internal/widget"
	"raftarium/viz/ui"
)

// Students can run the visualizer with their own Raft, server or client. A badge then names those components, so that
// nobody mistakes their behaviour for raftarium's. As the bar narrows, the badge is shortened, and eventually it
// replaces the program name.

// Program is the program's name.
const Program = "raftarium"

// Code names the components that aren't raftarium's own. The zero value means that there are none.
type Code struct {
	All   string // "Raft: mine · server + client: reference"
	first part   // the first item in All, for a shortened badge
}

// part is a group of components that share a name.
type part struct {
	kinds string // "Raft", or "server + client"
	name  string
}

func (p part) String() string { return p.kinds + ": " + p.name }

// CodeOf describes code's custom components. Adjacent ones with the same name are merged, as in "server + client:
// reference".
func CodeOf(code *cluster.Code) Code {
	var parts []part
	add := func(isCustom, sharesName bool, p part) {
		if isCustom && sharesName {
			parts[len(parts)-1].kinds += " + " + p.kinds
		} else if isCustom {
			parts = append(parts, p)
		}
	}
	custom := code.Custom()
	add(custom.Raft, false, part{"Raft", code.Raft.Name})
	add(custom.Server, code.Server.Name == code.Raft.Name, part{"server", code.Server.Name})
	add(custom.Client, code.Client.Name == code.Server.Name, part{"client", code.Client.Name})
	if parts == nil {
		return Code{}
	}

	var words []string
	for _, p := range parts {
		words = append(words, p.String())
	}
	return Code{All: strings.Join(words, " · "), first: parts[0]}
}

// IsCustom reports whether any component isn't raftarium's own.
func (code Code) IsCustom() bool { return code.All != "" }

// Name and badge dimensions, in points.
const (
	nameGap       = 10
	titleGap      = 12 // between the badge and the run's title, which may be just an icon
	minBadgeWidth = 56 // with less space than this, the badge replaces the program name
	maxBadgeWidth = 230
	badgeHeight   = 26
)

// draw draws the program name and any custom code badge at the left of r, and returns the width used.
func (code Code) draw(c widget.Surface, r draw.Rect) float32 {
	x, middle := r.X, r.Y+r.H/2
	// Leave at least a square button's width for the run's title.
	end := r.X + max(r.W-c.ControlHeight()-titleGap, ui.TouchLeast)
	// If the label has to be shortened, the full text moves to Value.
	badge := ui.Badge{ID: "whose", Label: code.All, Value: "the code that is running", Color: c.Theme.Accent}
	nameWidth := c.Width(draw.SansBold, ui.SizeTitle, Program)
	badgeWidth := min(c.BadgeWidth(badge), maxBadgeWidth)

	bothFit := x+nameWidth+nameGap+min(badgeWidth, minBadgeWidth) <= end
	if bothFit || !code.IsCustom() {
		c.Label(draw.Point{X: x, Y: middle}, "name", Program, draw.SansBold, ui.SizeTitle, draw.Left, c.Theme.Text)
		x += nameWidth + nameGap
	}
	if code.IsCustom() {
		width := code.shorten(c, &badge, min(badgeWidth, end-x))
		c.Badge(draw.Rect{X: x, Y: middle - badgeHeight/2, W: width, H: badgeHeight}, badge)
		x += width + widget.Gap
	}
	return x + widget.Gap - r.X
}

// shorten fits badge into maxWidth and returns its width. The label falls back to "Raft: mine", and then to just
// "mine".
func (code Code) shorten(c widget.Surface, badge *ui.Badge, maxWidth float32) float32 {
	for _, shorter := range [...]string{code.first.String(), code.first.name} {
		if c.BadgeWidth(*badge) > maxWidth {
			badge.Label = shorter
			badge.Value = code.All
		}
	}
	return min(maxWidth, c.BadgeWidth(*badge))
}
