package shell

import (
	"strings"

	"raftarium/viz/internal/names"
	"raftarium/viz/ui"
)

// A screen reader cannot read a canvas. The page therefore keeps a "mirror": HTML elements that repeat the nodes
// of the last layout, and a status line that the screen reader announces when it changes.

// Mirror contains the contents of the screen for screen readers.
type Mirror struct {
	Status string          `json:"status"`
	Nodes  []ui.MirrorNode `json:"nodes"`
	Focus  string          `json:"focus"`
	// Tab reports whether there is another stop for Tab, backward and forward.
	Tab [2]bool `json:"tab"`
}

// Mirror returns the contents of the screen as JSON. scale is the number of device pixels per
// point.
func (s *Shell) Mirror(scale float64) string {
	m := Mirror{Status: s.status(), Focus: s.focus, Nodes: s.tree.Mirror(float32(scale), func(n *ui.Node) string {
		if c := commandByNode(n.ID); c != nil {
			return c.Key // the name of the command's key, as assistive technology knows it
		}
		return n.Key // the shortcut as drawn
	})}
	// Tab moves from the stage to the first panel, and from the last panel back to the stage. The
	// next Tab leaves the canvas.
	modal := s.screen.Modal() || s.card != nil
	hasPrevious := modal || s.focus != ""
	hasNext := modal || s.nextTabStop(false) != ""
	m.Tab = [2]bool{hasPrevious, hasNext}
	return jsonText(m, nil)
}

// status returns the sentence for a screen reader to announce: the last action or the last event.
func (s *Shell) status() string {
	switch {
	case s.player.Seeking() || s.player.Dragging:
		return "" // one announcement follows, on arrival
	case s.inTurnBasedTask():
		return s.turnsIn().Status()
	case s.player.Alarm: // a violation has stopped time
		v := s.player.Violation()
		return "Violated: " + string(v.Property) + ". " + v.Text
	case s.speaker.Waits(s.player): // the speed Auto holds time until the user acts
		return s.currentCaption().Text
	case s.screen.HasToast():
		return s.screen.Toast().Text
	}

	// At a stop of a lesson, the status is the text of its card.
	if s.guide.PausesAtStops() && !s.player.Playing {
		praise, _ := s.guide.Task() // not empty once the task is solved
		if c := s.guide.Caption(); s.guide.At(c.Stop) || praise != "" {
			text := strings.Join(append([]string{c.Text}, c.More...), " ")
			if cue := s.guide.Staging.Cue(); cue != nil {
				text += " Press " + cue.Label + "."
			}
			if c.Lead == "" {
				return text
			}
			return c.Lead + ". " + text
		}
	}

	if s.hiddenParts() != 0 { // the description of an event could name a part that the lesson still hides
		return ""
	}
	if s.player.Playing && !s.guide.PausesAtStops() { // single events follow each other too fast
		return s.currentCaption().Text
	}
	text := ""
	if s.player.Arrived() {
		text = "At " + names.Clock(s.view.Now.Duration()) + ", event " + names.Event(s.view.Events) + ". "
	}
	// notes[:next] describe events up to the playhead, so this is the latest one.
	if notes, next := s.travel.Notes(1, 0); next > 0 {
		text += notes[next-1].Text
	}
	return text
}
