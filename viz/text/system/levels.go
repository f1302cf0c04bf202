//go:build !js

package system

import (
	"reflect"

	"github.com/go-text/typesetting/bidi"
	"github.com/go-text/typesetting/shaping"
)

// The library starts a new run only where the direction changes, but the order of the runs depends on their levels. In
// "the key H 12 is", with a Hebrew word for H, both "12" and " is" run from left to right. But "12" has level 2 and
// goes to the left of H, whereas " is" has level 0 and stays on its right.

// bidiLevels returns the level of each rune, as defined by UAX #9, and a final 0.
func bidiLevels(text []rune, base bidi.Direction) []int {
	// Neither this library nor x/text exports the levels inside a run. Reading the field saves us from repeating the
	// algorithm, and the tests fail if a new version renames it.
	resolved := reflect.ValueOf(new(bidi.Paragraph).Segment(text, base)).FieldByName("levels")

	levels := make([]int, len(text)+1)
	for i := range resolved.Len() {
		levels[i] = int(resolved.Index(i).Int())
	}
	return levels
}

// splitByLevel divides part wherever the level changes.
func splitByLevel(part shaping.Input, levels []int) (parts []shaping.Input) {
	for i := part.RunStart + 1; i < part.RunEnd; i++ {
		if levels[i] != levels[i-1] {
			before := part
			before.RunEnd = i
			parts = append(parts, before)
			part.RunStart = i
		}
	}
	return append(parts, part)
}
