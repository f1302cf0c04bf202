//go:build !js

package app

import (
	"runtime"
	"slices"
	"strings"

	"github.com/hajimehoshi/ebiten/v2"
	"github.com/hajimehoshi/ebiten/v2/inpututil"

	"raftarium/viz/ui"
)

// keyboard polls the window's keys. Within a tick, Ebitengine preserves the order of characters but not of keys.
type keyboard struct {
	strokes []stroke // not yet handled
	held    heldKeys
	repeats characterRepeats

	// Scratch buffers for read.
	keys  []ebiten.Key
	named []ui.Key
	runes []rune
}

// read collects this tick's keys and characters.
func (b *keyboard) read() {
	shift := ebiten.IsKeyPressed(ebiten.KeyShift)
	ctrl := ebiten.IsKeyPressed(ebiten.KeyControl) || ebiten.IsKeyPressed(ebiten.KeyMeta)
	alt := ebiten.IsKeyPressed(ebiten.KeyAlt)

	b.named = b.named[:0]
	b.keys = inpututil.AppendPressedKeys(b.keys[:0])
	for _, k := range b.keys {
		heldTicks := inpututil.KeyPressDuration(k)
		repeat := b.held.repeats(k, heldTicks)
		justPressed := heldTicks == 1
		if !justPressed && !repeat {
			continue
		}
		if name := keyName(k, ctrl); name != "" {
			b.named = append(b.named, ui.Key{Name: name, Shift: shift, Ctrl: ctrl, Alt: alt, Repeat: !justPressed})
		}
	}

	// Also catch keys that were pressed and released within this tick.
	for _, k := range inpututil.AppendJustReleasedKeys(b.keys[:0]) {
		tapped := inpututil.KeyPressDuration(k) == 0 && inpututil.IsKeyJustPressed(k)
		if name := keyName(k, ctrl); name != "" && tapped {
			b.named = append(b.named, ui.Key{Name: name, Shift: shift, Ctrl: ctrl, Alt: alt})
		}
	}

	// macOS reports Caps Lock as held for as long as it is on.
	capsLockHeld := ebiten.IsKeyPressed(ebiten.KeyCapsLock) || inpututil.IsKeyJustReleased(ebiten.KeyCapsLock)
	if capsLockHeld && runtime.GOOS == "linux" {
		suppressLetterCommands(b.named)
	}

	b.runes = ebiten.AppendInputChars(b.runes[:0])
	b.strokes = splitStrokes(b.named, b.runes)
	b.repeats.mark(b.strokes, func(name string) bool {
		b.keys = inpututil.AppendJustReleasedKeys(inpututil.AppendPressedKeys(b.keys[:0]))
		return slices.ContainsFunc(b.keys, func(k ebiten.Key) bool { return keyName(k, ctrl) == name })
	})
}

// suppressLetterCommands stops keys with one-character names from acting as commands while Caps Lock is held. X11
// identifies Caps Lock by position, so if it's remapped to Ctrl, Ctrl+C arrives as a plain C and would crash a server.
// Setting Alt disables commands and shortcuts, but still lets text fields receive the character.
func suppressLetterCommands(keys []ui.Key) {
	for i := range keys {
		if len(keys[i].Name) == 1 {
			keys[i].Alt = true
		}
	}
}

// take removes and returns all strokes.
func (b *keyboard) take() []stroke {
	all := b.strokes
	b.strokes = nil
	return all
}

// splitStrokes returns one stroke per typed character, in order, paired with the matching key ("a" with "A"). Leftover
// keys are added to the last stroke.
func splitStrokes(keys []ui.Key, typed []rune) (strokes []stroke) {
	keys = slices.Clone(keys)
	for i, r := range typed {
		name := strings.ToUpper(string(r))
		if r == ' ' {
			name = "Space"
		}
		s := stroke{typed: typed[i : i+1]}
		at := slices.IndexFunc(keys, func(k ui.Key) bool { return k.Name == name })
		if at >= 0 {
			s.keys = []ui.Key{keys[at]}
			keys = slices.Delete(keys, at, at+1)
		}
		strokes = append(strokes, s)
	}

	if len(keys) == 0 {
		return strokes
	}
	if len(strokes) == 0 {
		return []stroke{{keys: keys}}
	}
	last := &strokes[len(strokes)-1]
	last.keys = append(last.keys, keys...)
	return strokes
}
