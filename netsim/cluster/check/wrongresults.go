package check

import (
	"cmp"

	"github.com/anishathalye/porcupine"

	"raftarium/netsim"
)

// wrongResults looks for each key's first result that no order explains. It searches as soon as a suspect key returns a
// result, so that the verdict for any moment includes it. Correct machines have no suspect keys, and pay nothing.
type wrongResults struct {
	fruitlessSearches int // searches that found an order, or hit their limit
	// firstUndecided is the first event that returned a result which only the final search can judge, or 0.
	firstUndecided netsim.EventID
}

// leaveUndecided records that no search has judged the result of the current event.
func (w *wrongResults) leaveUndecided(f *findings) {
	w.firstUndecided = cmp.Or(w.firstUndecided, f.now.Event)
}

// canAfford reports whether the limits allow another search of a key.
func (w *wrongResults) canAfford(f *findings, state *keyState) bool {
	return w.fruitlessSearches < maxEarlySearches && state.records <= earlySearchOperations && len(f.wrongResults) < MaxViolations
}

// search looks for a wrong result among a key's operations, and reports whether it reached an answer.
func (w *wrongResults) search(f *findings, key int, search *keySearch) (decided bool) {
	result := search.decide(false, newSearchBudget(earlySearchSteps))
	if result == porcupine.Illegal {
		f.addWrongResult(search.violation(), key)
	} else {
		w.fruitlessSearches++
	}
	return result != porcupine.Unknown
}
