package app

import (
	"slices"
	"strings"
	"syscall/js"
	"unicode"

	"github.com/hajimehoshi/ebiten/v2"

	"raftarium/viz/ui"
)

// strokeOf returns the stroke of a keydown event. ok is false for a modifier or a dead key.
func strokeOf(event js.Value) (s stroke, ok bool) {
	key := event.Get("key").String()
	s.typed = charactersOf(key)
	name := nameOf(event.Get("code").String(), key)
	if name != "" {
		altGraph := event.Call("getModifierState", "AltGraph").Truthy()
		s.keys = []ui.Key{{
			Name:   name,
			Shift:  event.Get("shiftKey").Truthy(),
			Ctrl:   !altGraph && (event.Get("ctrlKey").Truthy() || event.Get("metaKey").Truthy()),
			Alt:    altGraph || event.Get("altKey").Truthy(),
			Repeat: event.Get("repeat").Truthy(),
		}}
	}
	return s, len(s.keys)+len(s.typed) > 0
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
