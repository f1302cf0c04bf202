package widget

import (
	"raftarium/viz/draw"
	"raftarium/viz/ui"
)

// Caption is the text above the stage.
type Caption struct {
	Title string // stands in for an empty Lead
	// Lead is a short line above the text, such as the verdict on a prediction.
	Lead string
	Tone Tone
	Text string
	// More has further paragraphs: the reply to a choice, or hints.
	More    []string
	Replies bool // the caption answers a question, so More comes before Text
	Stale   bool // the text describes an earlier instant
}

// Tone is the meaning of a caption's lead.
type Tone uint8

// The tones, from harmless to grave.
const (
	Neutral Tone = iota
	Right
	Wrong
	Violated
)

// Color returns the colour of the tone in a theme.
func (t Tone) Color(th *ui.Theme) draw.Color {
	return [...]draw.Color{Neutral: th.Accent, Right: th.OK, Wrong: th.Warning, Violated: th.Danger}[t]
}
