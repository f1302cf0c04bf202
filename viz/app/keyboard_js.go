package app

import (
	"slices"
	"strings"
	"syscall/js"
	"unicode"

	"github.com/hajimehoshi/ebiten/v2"

	"raftarium/viz/ui"
)

// A keydown event of the browser has a code, which names the physical key ("KeyZ"), and a key, which is the
// character that it types or its name ("z", "Enter"). This file makes a stroke of both: the shell matches
// shortcuts by the name of the key, and text fields take the characters.

// strokeOf returns the stroke of a keydown event. ok is false for a modifier or a dead key.
func strokeOf(event js.Value) (s stroke, ok bool) {
	key := event.Get("key").String()
	s.typed = charactersOf(key)
	name := nameOf(event.Get("code").String(), key)
	if name != "" {
		// Some systems report AltGr as Ctrl and Alt. It types characters, so it must not count as Ctrl.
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

// nameOf returns the name of an event's key, or "".
func nameOf(code, key string) string {
	const withCtrl = false // the page handles the letters with Ctrl itself
	var k ebiten.Key
	if k.UnmarshalText([]byte(strings.TrimPrefix(code, "Key"))) == nil {
		return keyName(k, withCtrl)
	}

	// The events of a keyboard on a screen have no code. Their key may be a name such as "Enter". Any other
	// character than a space only types itself.
	if key == " " {
		return keyName(ebiten.KeySpace, withCtrl)
	}
	if len(key) == 1 || k.UnmarshalText([]byte(key)) != nil {
		return ""
	}
	return keyName(k, withCtrl)
}
