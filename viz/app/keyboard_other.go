//go:build !js

package app

import (
	"slices"

	"github.com/hajimehoshi/ebiten/v2"
	"github.com/hajimehoshi/ebiten/v2/inpututil"

	"raftarium/viz/ui"
)

// keyboard polls the window's keys. Within a tick, Ebitengine preserves the order of characters but not of keys.
type keyboard struct {
	joined ui.Keyboard
	held   heldKeys

	// Scratch buffers for read.
	keys  []ebiten.Key
	named []ui.Key
	runes []rune
}

// read polls the keys and characters, and returns the strokes that are complete. Call it once per tick.
func (b *keyboard) read(beginsFrame bool) []ui.Stroke {
	modifiers := heldModifiers()
	b.named = b.named[:0]
	add := func(k ebiten.Key, repeat bool) {
		named := modifiers
		named.Name = keyName(k, modifiers.Ctrl)
		named.Repeat = repeat
		if named.Name != "" {
			b.named = append(b.named, named)
		}
	}

	b.keys = inpututil.AppendPressedKeys(b.keys[:0])
	for _, k := range b.keys {
		heldTicks := inpututil.KeyPressDuration(k)
		repeats := b.held.repeats(k, heldTicks)
		if justPressed := heldTicks == 1; justPressed || repeats {
			add(k, !justPressed)
		}
	}

	// Also catch keys that were pressed and released within this tick.
	held := len(b.keys)
	b.keys = inpututil.AppendJustReleasedKeys(b.keys)
	for _, k := range b.keys[held:] {
		if inpututil.KeyPressDuration(k) == 0 && inpututil.IsKeyJustPressed(k) {
			const repeat = false
			add(k, repeat)
		}
	}

	// macOS reports Caps Lock as held for as long as it is on.
	capsLockHeld := ebiten.IsKeyPressed(ebiten.KeyCapsLock) || inpututil.IsKeyJustReleased(ebiten.KeyCapsLock)
	if capsLockHeld && system == "linux" {
		suppressLetterCommands(b.named)
	}

	b.runes = ebiten.AppendInputChars(b.runes[:0])
	if !beginsFrame && len(b.named)+len(b.runes) == 0 { // see ui.Keyboard.Step
		return nil
	}
	return b.joined.Step(b.named, b.runes, func(name string) bool {
		return slices.ContainsFunc(b.keys, func(k ebiten.Key) bool { return keyName(k, modifiers.Ctrl) == name })
	})
}

// heldModifiers returns a key without a name, which has the modifiers that are down.
func heldModifiers() ui.Key {
	k := ui.Key{
		Shift: ebiten.IsKeyPressed(ebiten.KeyShift),
		Ctrl:  ebiten.IsKeyPressed(ebiten.KeyControl),
		Alt:   ebiten.IsKeyPressed(ebiten.KeyAlt),
	}
	if ebiten.IsKeyPressed(ebiten.KeyMeta) {
		return system.WithMeta(k)
	}
	return k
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
