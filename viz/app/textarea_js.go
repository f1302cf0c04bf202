package app

import (
	"encoding/json"
	"fmt"
	"syscall/js"

	"raftarium/viz/app/shell"
	"raftarium/viz/draw"
)

// The page covers the question editor's field with a real text area (web/page/textarea.js), and this file keeps the two
// in sync.

var _ shell.TextAreaHost = (*pageHost)(nil)

// UndoText asks the browser to undo the last change to the text area.
func (h *pageHost) UndoText() { h.call("undoText") }

// sentTextArea is what the page was last told about its text area.
type sentTextArea struct {
	shell.TextArea
	scale float32
}

// sendTextArea describes the question editor's field to the page, unless the page is up to date.
func (h *pageHost) sendTextArea(g *game) {
	a := sentTextArea{g.shell.TextArea(), float32(g.scale)}
	if a == h.sentTextArea {
		return
	}
	h.sentTextArea = a

	description := map[string]any{"text": a.Text, "open": a.Open}
	if a.Open {
		css := func(c draw.Color) string { return fmt.Sprintf("#%08x", uint32(c)) }
		th, r := a.Theme, a.Rect
		description = map[string]any{
			"text": a.Text, "open": true, "label": a.Label, "focused": a.Focused,
			"beforeCaret": a.Text[:a.Caret], "caretRequests": a.CaretRequests,
			"rect": [4]float32{r.X * a.scale, r.Y * a.scale, r.W * a.scale, r.H * a.scale}, "size": a.Size * a.scale,
			"colors": map[string]string{"text": css(th.Text), "back": css(th.Background), "line": css(th.Line), "accent": css(th.Accent), "dim": css(th.Dim)},
		}
	}
	b, _ := json.Marshal(description) // every value can be encoded
	h.call("textArea", string(b))
}

// restoreEditor gives the question editor the text that it had before a reload, if any.
func (h *pageHost) restoreEditor(s *shell.Shell) {
	if kept, ok := h.call("keptText"); ok && kept.Truthy() {
		s.RestoreEditor(kept.Get("text").String(), kept.Get("open").Truthy())
	}
}

// installTextAreaFunctions installs edited(text), which the page calls when its text area changes or gets the focus.
func (h *pageHost) installTextAreaFunctions(g *game) {
	h.host.Set("edited", h.callback(func(_ js.Value, args []js.Value) any {
		if text, ok := stringArgument(args); ok {
			g.shell.EditText(text)
		}
		return nil
	}))
}
