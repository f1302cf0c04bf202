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
