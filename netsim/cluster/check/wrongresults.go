package check

import (
	"slices"

	"github.com/anishathalye/porcupine"
)

// wrongResults holds each key's first result that no order explains. It searches as soon as a suspect key returns a
// result, so that the verdict for any moment includes it. Correct machines have no suspect keys, and pay nothing.
//
// These violations are kept apart from the findings, which are part of a run's digest and stop tests and hunts.
type wrongResults struct {
	// violations[i] is about keys[i], and keys is sorted, as in the final verdict. Clones share both slices.
	keys       []int
	violations []Violation

	fruitlessSearches int // searches that found an order, or hit their limit
}

// needsSearch reports whether a key is still without a wrong result, and the limits allow another search.
func (w *wrongResults) needsSearch(key int, state *keyState) bool {
	affordable := w.fruitlessSearches < maxEarlySearches && state.records <= earlySearchOperations
	return affordable && len(w.keys) < MaxViolations && !slices.Contains(w.keys, key)
}

// search looks for a wrong result among a key's operations, and stores it.
func (w *wrongResults) search(f *findings, key int, search *keySearch) {
	if search.decide(false, newSearchBudget(earlySearchSteps)) != porcupine.Illegal {
		w.fruitlessSearches++
		return
	}

	v := f.withBrokenAssumptions(search.violation())
	at, _ := slices.BinarySearch(w.keys, key)
	w.keys = slices.Insert(slices.Clip(w.keys), at, key)
	w.violations = slices.Insert(slices.Clip(w.violations), at, v)
}
