package widget

import (
	"raftarium/viz/draw"
	"raftarium/viz/ui"
)

// Caption is the text above the cluster view.
type Caption struct {
	Title string // used if Lead is empty
	// Lead is a short line above the text, such as the verdict on a prediction.
	Lead string
	Tone Tone
	Text string
	// More holds extra paragraphs, such as hints or feedback on a choice.
	More    []string
	Replies bool // the caption answers a question, so More comes before Text
	Stale   bool // the text describes an earlier point in the run
}

// Tone determines the colour of a caption's lead.
type Tone uint8

// The tones, in order of increasing severity.
const (
	Neutral Tone = iota
	Right
	Wrong
	Violated
)

// Color returns the tone's colour in the given theme.
func (t Tone) Color(th *ui.Theme) draw.Color {
	return [...]draw.Color{Neutral: th.Accent, Right: th.OK, Wrong: th.Warning, Violated: th.Danger}[t]
}
