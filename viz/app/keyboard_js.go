package app

import (
	"slices"
	"strings"
	"syscall/js"
	"unicode"

	"github.com/hajimehoshi/ebiten/v2"

	"raftarium/viz/ui"
)

// A browser keydown event has a code, which names the physical key ("KeyZ"), and a key, which is the typed character or
// a name ("z", "Enter"). This file combines them into a stroke. The shell matches shortcuts by key name, while text
// fields use the characters.

// strokeOf converts a keydown event. ok is false for modifiers and dead keys.
func strokeOf(event js.Value) (s ui.Stroke, ok bool) {
	key := event.Get("key").String()
	s.Runes = charactersOf(key)
	name := nameOf(event.Get("code").String(), key)
	if name != "" {
		// Some systems report AltGr as Ctrl and Alt. It types characters, so it must not count as Ctrl.
		altGraph := event.Call("getModifierState", "AltGraph").Truthy()
		s.Keys = []ui.Key{{
			Name:   name,
			Shift:  event.Get("shiftKey").Truthy(),
			Ctrl:   !altGraph && (event.Get("ctrlKey").Truthy() || event.Get("metaKey").Truthy()),
			Alt:    altGraph || event.Get("altKey").Truthy(),
			Repeat: event.Get("repeat").Truthy(),
		}}
	}
	return s, len(s.Keys)+len(s.Runes) > 0
}

// charactersOf returns what key types: a character plus any combining marks. It returns nil for names such as "Enter".
func charactersOf(key string) []rune {
	runes := []rune(key)
	notMark := func(r rune) bool { return !unicode.IsMark(r) }
	if len(runes) == 0 || !unicode.IsPrint(runes[0]) || slices.ContainsFunc(runes[1:], notMark) {
		return nil
	}
	return runes
}

// nameOf returns the name of an event's key, or "".
func nameOf(code, key string) string {
	const withCtrl = false // the page handles Ctrl+letter itself
	if strings.HasPrefix(code, "Numpad") && charactersOf(key) == nil {
		code = key // with NumLock off, the keypad has arrows and keys such as Home
	}
	var k ebiten.Key
	if k.UnmarshalText([]byte(strings.TrimPrefix(code, "Key"))) == nil {
		return keyName(k, withCtrl)
	}

	// Events from on-screen keyboards have no code, but key may still be a name such as "Enter". Characters other than
	// space get no name.
	if key == " " {
		return keyName(ebiten.KeySpace, withCtrl)
	}
	if len(key) == 1 || k.UnmarshalText([]byte(key)) != nil {
		return ""
	}
	return keyName(k, withCtrl)
}
