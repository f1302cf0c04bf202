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
	m := &s.model
	mirror := Mirror{Status: s.status(), Focus: m.focus, Nodes: s.tree.Mirror(float32(scale), func(n *ui.Node) string {
		if c := commandByNode(n.ID); c != nil {
			return c.Key // the name of the command's key, as assistive technology knows it
		}
		return n.Key // the shortcut as drawn
	})}
	// Tab moves from the stage to the first panel, and from the last panel back to the stage. The
	// next Tab leaves the canvas.
	modal := m.screen.Modal() || m.card != nil
	hasPrevious := modal || m.focus != ""
	hasNext := modal || s.nextTabStop(false) != ""
	mirror.Tab = [2]bool{hasPrevious, hasNext}
	return jsonText(mirror, nil)
}

// status returns the sentence for a screen reader to announce: the last action or the last event.
func (s *Shell) status() string {
	m := &s.model
	switch {
	case m.player.Seeking() || m.player.Dragging:
		return "" // one announcement follows, on arrival
	case m.inTurnBasedTask():
		return s.turnsIn().Status()
	case m.player.Alarm: // a violation has stopped time
		v := m.player.Violation()
		return "Violated: " + string(v.Property) + ". " + v.Text
	case m.speaker.Waits(m.player): // the speed Auto holds time until the user acts
		return m.currentCaption().Text
	case m.screen.HasToast():
		return m.screen.Toast().Text
	}

	// At a stop of a lesson, the status is the text of its card.
	if m.guide.PausesAtStops() && !m.player.Playing {
		praise, _ := m.guide.Task() // not empty once the task is solved
		if c := m.guide.Caption(); m.guide.At(c.Stop) || praise != "" {
			text := strings.Join(append([]string{c.Text}, c.More...), " ")
			if cue := m.guide.Staging.Cue(); cue != nil {
				text += " Press " + cue.Label + "."
			}
			if c.Lead == "" {
				return text
			}
			return c.Lead + ". " + text
		}
	}

	if m.hiddenParts() != 0 { // the description of an event could name a part that the lesson still hides
		return ""
	}
	if m.player.Playing && !m.guide.PausesAtStops() { // single events follow each other too fast
		return m.currentCaption().Text
	}
	text := ""
	if m.player.Arrived() {
		text = "At " + names.Clock(m.view.Now.Duration()) + ", event " + names.Event(m.view.Events) + ". "
	}
	// notes[:next] describe events up to the playhead, so this is the latest one.
	if notes, next := m.travel.Notes(1, 0); next > 0 {
		text += notes[next-1].Text
	}
	return text
}
