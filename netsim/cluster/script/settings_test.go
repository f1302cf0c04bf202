package script

import (
	"maps"
	"slices"
	"testing"
)

func TestEachSettingHasItsField(t *testing.T) {
	got := slices.Sorted(maps.Keys(settingFields))
	want := slices.Sorted(slices.Values(names(settings)))
	if !slices.Equal(got, want) {
		t.Errorf("got fields for %v, want them for %v", got, want)
	}
}
