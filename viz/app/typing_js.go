package app

import (
	"encoding/json"
	"syscall/js"

	"raftarium/viz/app/shell"
	"raftarium/viz/draw"
)

// The page and the program exchange messages about the open text field, so that a phone shows its
// keyboard, and dead keys and input methods work: see web/page/field.js.

// retellAfter is the maximum number of ticks from a tap until the layout contains the field that it
// opens. A long press opens a menu and no field; after this time the page is told that there is no
// field.
const retellAfter = 15

// tellTyping tells the page about the open text field.
func (h *pageHost) tellTyping(g *game) {
	message := ""
	if t, ok := g.shell.Typing(); ok {
		k := float32(g.scale)
		text, at := t.Before+t.After, len(t.Before)
		from, to := min(at, at+t.Extent), max(at, at+t.Extent)
		if t.Selected {
			from, to = 0, len(text)
		}
		b, err := json.Marshal(map[string]any{
			"label": t.Label, "mode": t.Mode, "before": text[:from], "selection": text[from:to], "after": text[to:],
			"onButton": t.OnButton, "keysOnly": t.KeysOnly,
			"rect": [4]float32{t.Rect.X * k, t.Rect.Y * k, t.Rect.W * k, t.Rect.H * k},
		})
		if err == nil { // always: every field can be encoded
			message = string(b)
		}
	}
	due := h.retell != 0 && g.tick >= h.retell
	if due {
		h.retell = 0
	}
	if message != h.typing || due {
		h.typing = message
		h.call("field", message)
	}
}

// showInput brings the layout and the page's field up to date after an input event. The next event
// may come before the next frame, and the page must know which element gets it.
func (g *game) showInput() {
	if g.shell.Layout() {
		g.needsPaint = true
	}
	h := g.platform.(*pageHost)
	if h.typing != "" && h.retell == 0 { // a click may have taken the focus from the page's field
		h.retell = g.tick
	}
	h.tellTyping(g)
}

// takeTyping installs the functions that the page calls for text fields and for the keys that it
// handles itself.
func (h *pageHost) takeTyping(g *game) {
	if h.host.Type() != js.TypeObject {
		return
	}
	h.host.Set("textAt", h.callback(func(_ js.Value, args []js.Value) any {
		if len(args) < 2 || typeOf(args[0]) != js.TypeNumber || typeOf(args[1]) != js.TypeNumber {
			return ""
		}
		mode := g.shell.TextAt(draw.Point{X: float32(args[0].Float() / g.zoom), Y: float32(args[1].Float() / g.zoom)})
		if mode != "" {
			h.retell = g.tick + retellAfter
		}
		return mode
	}))
	h.host.Set("typed", h.callback(func(_ js.Value, args []js.Value) any {
		if before, ok := argument(args); ok {
			after, _ := argument(args[1:])
			g.shell.Type(before, after)
			h.retell = g.tick // the page's text is no longer the one that it was told
		}
		return nil
	}))
	h.host.Set("composed", h.callback(func(_ js.Value, args []js.Value) any {
		text, _ := argument(args)
		for _, r := range text {
			g.pressKeys(stroke{typed: []rune{r}})
		}
		g.showInput()
		return nil
	}))
	h.host.Set("pasted", h.callback(func(_ js.Value, args []js.Value) any {
		if text, ok := argument(args); ok {
			g.shell.Apply(shell.Paste{Text: text})
			g.showInput()
		}
		return nil
	}))
	h.host.Set("enter", h.callback(func(js.Value, []js.Value) any {
		g.shell.Enter()
		g.showInput()
		return nil
	}))
	h.host.Set("shortcut", h.callback(func(_ js.Value, args []js.Value) any {
		letter, ok := argument(args)
		used := ok && g.shell.Shortcut(letter)
		g.showInput()
		return used
	}))
	h.host.Set("tabbedIn", h.callback(func(_ js.Value, args []js.Value) any {
		g.shell.TabInto(len(args) > 0 && args[0].Truthy())
		g.showInput()
		h.mirror(g)
		return nil
	}))
	h.host.Set("leave", h.callback(func(js.Value, []js.Value) any {
		g.shell.Leave()
		g.showInput()
		return nil
	}))
}
