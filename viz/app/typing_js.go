package app

import (
	"encoding/json"
	"syscall/js"

	"raftarium/viz/app/shell"
	"raftarium/viz/draw"
)

// Our text fields are drawn on the canvas, but on-screen keyboards, dead keys and input methods need a real HTML
// element. The page therefore overlays an invisible input element on the open field (web/page/field.js), and this file
// keeps the two in sync.
//
// We send a description of the field whenever it changes. If the element may have changed on its own, we also set
// pageHost.resendFieldAt to force a resend.

// resendFieldAfter is how many ticks to allow for a tap to open its field. If the tap turns into a long press, no field
// opens, and the resend tells the page so.
const resendFieldAfter = 15

// sendField sends the description of the open text field to the page, or "" if none is open. It sends
// nothing if the page is up to date.
func (h *pageHost) sendField(g *game) {
	message := ""
	if t, ok := g.shell.Typing(); ok {
		scale := float32(g.scale)
		b, err := json.Marshal(map[string]any{
			"label": t.Label, "mode": t.Mode, "before": t.Before, "selection": t.Selection, "after": t.After,
			"onButton": t.OnButton,
			"rect":     [4]float32{t.Rect.X * scale, t.Rect.Y * scale, t.Rect.W * scale, t.Rect.H * scale},
		})
		if err == nil { // encoding can't fail
			message = string(b)
		}
	}

	due := h.resendFieldAt != 0 && g.tick >= h.resendFieldAt
	if due {
		h.resendFieldAt = 0
	}
	if message != h.sentField || due {
		h.sentField = message
		h.call("field", message)
	}
}

// updateAfterInput immediately updates the layout and the page's field, because another event may arrive before the
// next frame and the page must know where to send it.
func (g *game) updateAfterInput() {
	if g.shell.Layout() {
		g.needsPaint = true
	}
	h := g.platform.(*pageHost)
	if h.sentField != "" && h.resendFieldAt == 0 { // a click may have taken the focus from the page's field
		h.resendFieldAt = g.tick
	}
	h.sendField(g)
	h.sendTextArea(g)
}

// installTypingFunctions installs the page's callbacks for text fields and for the keys that it handles itself.
func (h *pageHost) installTypingFunctions(g *game) {
	// textAt(x, y) returns the kind of keyboard that a tap at this position needs, or "" for none.
	h.host.Set("textAt", h.callback(func(_ js.Value, args []js.Value) any {
		if !startsWithNumber(args) || !startsWithNumber(args[1:]) {
			return ""
		}
		mode := g.shell.TextAt(draw.Point{X: float32(args[0].Float() / g.zoom), Y: float32(args[1].Float() / g.zoom)})
		if mode != "" {
			h.resendFieldAt = g.tick + resendFieldAfter
		}
		return mode
	}))

	// typed(before, after) replaces the field's text, with the caret between the two parts.
	h.host.Set("typed", h.callback(func(_ js.Value, args []js.Value) any {
		if before, ok := stringArgument(args); ok {
			after, _ := stringArgument(args[1:])
			g.shell.Type(before, after)
			h.resendFieldAt = g.tick // the page's text no longer matches what we sent
		}
		return nil
	}))

	h.host.Set("pasted", h.callback(func(_ js.Value, args []js.Value) any {
		if text, ok := stringArgument(args); ok {
			g.shell.Apply(shell.Paste{Text: text})
			g.updateAfterInput()
		}
		return nil
	}))

	h.host.Set("enter", h.callback(func(js.Value, []js.Value) any {
		g.shell.Enter()
		g.updateAfterInput()
		return nil
	}))

	// shortcut(letter) handles Ctrl or Command plus a letter, and returns whether it had an effect.
	h.host.Set("shortcut", h.callback(func(_ js.Value, args []js.Value) any {
		letter, ok := stringArgument(args)
		used := ok && g.shell.Shortcut(letter)
		g.updateAfterInput()
		return used
	}))

	// tabbedIn(back) reports that Tab, or Shift+Tab, has moved the focus into the program.
	h.host.Set("tabbedIn", h.callback(func(_ js.Value, args []js.Value) any {
		g.shell.TabInto(len(args) > 0 && args[0].Truthy())
		g.updateAfterInput()
		h.sendMirror(g)
		return nil
	}))

	// leave() closes the field without submitting it.
	h.host.Set("leave", h.callback(func(js.Value, []js.Value) any {
		g.shell.Leave()
		g.updateAfterInput()
		return nil
	}))
}
