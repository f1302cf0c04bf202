//go:build slow && !js

package app

import (
	"reflect"
	"testing"

	"raftarium/viz/ui"
)

func TestCharactersTypedInOneTickBecomeSeparateStrokes(t *testing.T) {
	keys := []ui.Key{{Name: "A"}, {Name: "1"}, {Name: "Enter"}, {Name: "Space"}}
	want := []stroke{
		{[]ui.Key{{Name: "1"}}, []rune("1")},
		{[]ui.Key{{Name: "Space"}}, []rune(" ")},
		{nil, []rune("1")},
		{[]ui.Key{{Name: "A"}, {Name: "Enter"}}, []rune("a")},
	}
	if got := splitStrokes(keys, []rune("1 1a")); !reflect.DeepEqual(got, want) {
		t.Errorf("typing '1 1a' with the keys %+v gives the strokes (keys, characters)\n got %+v\nwant %+v", keys, got, want)
	}
}

func TestOnlyAHeldKeysLaterCharactersAreRepeats(t *testing.T) {
	var repeats characterRepeats
	for _, tick := range []struct {
		what, pressed, down, typed string
		wantRepeats                int
	}{
		{what: "a press", pressed: "S", down: "S", typed: "s"},
		{what: "holding the key", down: "S", typed: "ss", wantRepeats: 2},
		{what: "two taps in one tick", pressed: "S", down: "S", typed: "ss"},
		{what: "a character without a key", typed: "s"},
		{what: "a press before its character", pressed: "Equal", down: "Equal"},
		{what: "the late character", down: "Equal", typed: "+"},
		{what: "holding a symbol's key", down: "Equal", typed: "+", wantRepeats: 1},
	} {
		var keys []ui.Key
		if tick.pressed != "" {
			keys = []ui.Key{{Name: tick.pressed}}
		}
		strokes := splitStrokes(keys, []rune(tick.typed))
		repeats.mark(strokes, func(name string) bool { return name == tick.down })

		got := 0
		for _, s := range strokes {
			if len(s.keys) > 0 && s.keys[0].Repeat {
				got++
			}
		}
		if got != tick.wantRepeats {
			t.Errorf("%s gives %d repeats, want %d; the strokes are %+v", tick.what, got, tick.wantRepeats, strokes)
		}
	}
}
