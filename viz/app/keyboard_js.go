package app

import (
	"slices"
	"strings"
	"syscall/js"
	"unicode"

	"github.com/hajimehoshi/ebiten/v2"

	"raftarium/viz/ui"
)

// keyboard records the key events of the canvas. Ebitengine reports only the set of keys since the
// last tick, which loses their order and a second press on a slow device.
type keyboard struct {
	strokes   []stroke // not yet handled
	listening bool
}

// read starts the recording in the first tick.
func (b *keyboard) read() {
	if b.listening {
		return
	}
	b.listening = true
	canvas := js.Global().Get("document").Call("querySelector", "canvas")
	canvas.Call("addEventListener", "keydown", js.FuncOf(func(_ js.Value, args []js.Value) any {
		b.record(args[0])
		return nil
	}))
}

func (b *keyboard) record(event js.Value) {
	repeat := event.Get("repeat").Truthy()
	if repeat && len(b.strokes) > 0 { // a held key must not make a slow frame slower
		return
	}
	key := event.Get("key").String()
	s := stroke{typed: charactersOf(key)}
	name := nameOf(event.Get("code").String(), key)
	if name != "" {
		altGraph := event.Call("getModifierState", "AltGraph").Truthy()
		s.keys = []ui.Key{{
			Name:   name,
			Shift:  event.Get("shiftKey").Truthy(),
			Ctrl:   !altGraph && (event.Get("ctrlKey").Truthy() || event.Get("metaKey").Truthy()),
			Alt:    altGraph || event.Get("altKey").Truthy(),
			Repeat: repeat,
		}}
	}
	if len(s.keys)+len(s.typed) > 0 {
		b.strokes = append(b.strokes, s)
	}
}

// charactersOf returns the text that the key of an event types: a character and its marks. It returns
// nil for a name such as "Enter".
func charactersOf(key string) []rune {
	runes := []rune(key)
	isNoMark := func(r rune) bool { return !unicode.IsMark(r) }
	if len(runes) == 0 || !unicode.IsPrint(runes[0]) || slices.ContainsFunc(runes[1:], isNoMark) {
		return nil
	}
	return runes
}

// nameOf returns the name of an event's key, or "". The events of a keyboard on a screen have no code.
func nameOf(code, key string) string {
	var k ebiten.Key
	switch {
	case k.UnmarshalText([]byte(strings.TrimPrefix(code, "Key"))) == nil:
	case key == " ":
		k = ebiten.KeySpace
	case len(key) == 1 || k.UnmarshalText([]byte(key)) != nil:
		return ""
	}
	return keyName(k, false) // the page handles the letters with Ctrl
}
