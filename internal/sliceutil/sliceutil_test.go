package sliceutil

import (
	"slices"
	"testing"
)

func isOdd(n int) bool { return n%2 == 1 }

func TestFilterKeepsTheOrderAndItsInput(t *testing.T) {
	list := []int{2, 3, 4, 1}
	got := Filter(list, isOdd)
	if want := []int{3, 1}; !slices.Equal(got, want) {
		t.Errorf("Filter([2 3 4 1], isOdd) = %v, want %v", got, want)
	}
	if want := []int{2, 3, 4, 1}; !slices.Equal(list, want) {
		t.Errorf("Filter changed its input to %v, want %v", list, want)
	}
}

func TestFilterReturnsNilWithoutAMatch(t *testing.T) {
	if got := Filter([]int{2, 4}, isOdd); got != nil {
		t.Errorf("Filter([2 4], isOdd) = %#v, want nil", got)
	}
}
