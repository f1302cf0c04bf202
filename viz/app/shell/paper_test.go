package shell

import (
	"slices"
	"testing"
)

func TestFreePlayRunsFigure2WithTheNoop(t *testing.T) {
	r := open(t, laptop).lead()
	off := slices.Sorted(slices.Values(r.view.Without))
	if want := []string{checkQuorum, stickiness, preVote}; !slices.Equal(off, want) {
		t.Errorf("free play is without %v, want %v", off, want)
	}
}
