package lab

import (
	"slices"
	"testing"
)

// A teacher's seeds must select other runs, but a long list must not repeat the hunt.
func TestOtherSeedsSelectOneSetOfHuntRuns(t *testing.T) {
	test := Hunt(1, nil, func(*T) {})
	for _, c := range []struct {
		seeds []uint64
		first uint64
	}{
		{nil, 1},
		{[]uint64{500}, 500},
		{[]uint64{7, 9000, 3, 4, 5, 6, 8, 9, 10, 11, 12}, 9000},
	} {
		var want []uint64
		for i := range uint64(huntSeeds) {
			want = append(want, c.first+i)
		}
		o := Options{Seeds: c.seeds}
		if got := o.seeds(&test); !slices.Equal(got, want) {
			t.Errorf("with Options.Seeds %v, the hunt runs the seeds %v, want %d consecutive seeds from %d", c.seeds, got, len(want), c.first)
		}
	}
}
