//go:build !js

package app

import "github.com/hajimehoshi/ebiten/v2"

// A held key repeats after repeatDelay ticks, then every repeatInterval ticks.
const (
	repeatDelay    = 24
	repeatInterval = 4
)

// heldKeys decides when a held key repeats. Ebitengine's count of ticks includes those that the game skips on a slow
// computer, so a repeat that falls due in a skipped tick comes with the next one that runs.
type heldKeys struct {
	lastHeldTicks [ebiten.KeyMax + 1]int // how long each key had been held when it was last seen down
}

// repeats reports whether k, which has been down for heldTicks, repeats in this tick. Call it in each tick that runs.
func (h *heldKeys) repeats(k ebiten.Key, heldTicks int) bool {
	before := h.lastHeldTicks[k]
	h.lastHeldTicks[k] = heldTicks
	return repeatsWithin(heldTicks) > repeatsWithin(before)
}

// repeatsWithin returns how many repeats fall due while a key is held for the given number of ticks.
func repeatsWithin(heldTicks int) int {
	if heldTicks < repeatDelay {
		return 0
	}
	return 1 + (heldTicks-repeatDelay)/repeatInterval
}
