package ui

import (
	"raftarium/raft"
	"raftarium/viz/draw"
)

// Theme is a colour palette. Hues identify terms, red marks violations, cut links, errors and destructive actions, and
// grey marks crashed servers.
type Theme struct {
	Name string // "dark" or "light"
	// Background, Panel and Raised are the backgrounds of the window, panels and buttons respectively. Line is for
	// borders.
	Background, Panel, Raised, Line draw.Color
	// Dim is for secondary text, and Accent for the selection, the focus and the recommended action.
	Text, Dim, Accent, OK, Danger, Warning draw.Color
	// OnAccent and OnTerm are for text drawn on Accent and on a term's colour.
	OnAccent, OnTerm draw.Color
	// Down is the colour of crashed servers.
	Down draw.Color
	// OneTermColor gives every term the first term's colour, for lessons that haven't introduced terms yet.
	OneTermColor bool
}

// Dark is the palette for dark rooms.
var Dark = Theme{
	Name: "dark", Background: draw.RGB(0x0f141b), Panel: draw.RGB(0x161d27), Raised: draw.RGB(0x1e2733),
	Line: draw.RGB(0x2a3544), Text: draw.RGB(0xe6edf5), Dim: draw.RGB(0x8b99ab), Accent: draw.RGB(0x6cb6ff),
	OK: draw.RGB(0x3fb68b), Danger: draw.RGB(0xff6b6b), Warning: draw.RGB(0xf2b84b),
	OnAccent: draw.RGB(0x0b1220), OnTerm: draw.RGB(0x0b1018), Down: draw.RGB(0x5b6878),
}

// Light is the palette for bright rooms and projectors.
var Light = Theme{
	Name: "light", Background: draw.RGB(0xf6f8fb), Panel: draw.RGB(0xffffff), Raised: draw.RGB(0xeef2f7),
	Line: draw.RGB(0xd5dde8), Text: draw.RGB(0x17202c), Dim: draw.RGB(0x5b6a7d), Accent: draw.RGB(0x1a5fd0),
	OK: draw.RGB(0x0f6b3e), Danger: draw.RGB(0xc92a2a), Warning: draw.RGB(0x8a5300),
	OnAccent: draw.RGB(0xffffff), OnTerm: draw.RGB(0x0b1018), Down: draw.RGB(0x9aa6b5),
}

// termColors holds eight hues that colour-blind users can tell apart, based on the Okabe-Ito palette.
var termColors = [8]draw.Color{
	draw.RGB(0x56b4e9), draw.RGB(0xe69f00), draw.RGB(0x2bb594), draw.RGB(0xcc79a7),
	draw.RGB(0xf0e442), draw.RGB(0x5b8def), draw.RGB(0xb794f6), draw.RGB(0xb08968),
}

// darkYellow replaces termColors' yellow in the light theme, whose background is nearly as bright.
var darkYellow = draw.RGB(0xbdb200)

// Term returns term's colour. Colours repeat every eight terms, so show the number too where it fits. Term 0, before
// the first election, is Dim.
func (t *Theme) Term(term raft.Term) draw.Color {
	if term == 0 {
		return t.Dim
	}
	if t.OneTermColor {
		return termColors[0]
	}
	const yellow = 4 // its index in termColors
	i := (term - 1) % 8
	if i == yellow && t.Background == Light.Background {
		return darkYellow
	}
	return termColors[i]
}
