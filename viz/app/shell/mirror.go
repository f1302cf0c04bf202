package shell

import (
	"encoding/json"

	"raftarium/viz/ui"
)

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
		if c := byNode(n.ID); c != nil {
			return c.Key // the name of the command's key, as assistive technology knows it
		}
		return n.Key // the shortcut as drawn
	})}
	// Tab moves from the stage to the first panel, and from the last panel back to the stage. The
	// next Tab leaves the canvas.
	modal := s.menu != nil || s.dialog != noDialog
	m.Tab = [2]bool{modal || s.focus != "", modal || s.nextStop(false) != ""}
	b, err := json.Marshal(m)
	if err != nil {
		return "" // cannot happen: every field can be encoded
	}
	return string(b)
}

// status returns the sentence for a screen reader to announce: the last action or the last event.
func (s *Shell) status() string {
	if s.alarm && len(s.view.Verdict.Violations) > 0 {
		v := &s.view.Verdict.Violations[0]
		return "Violated: " + string(v.Property) + ". " + v.Text
	}
	if s.toast != nil {
		return s.toast.Text
	}
	if n := len(s.notes); n > 0 {
		return s.notes[n-1].Text
	}
	return ""
}
