package check

import (
	"cmp"

	"github.com/anishathalye/porcupine"

	"raftarium/internal/searchwork"
	"raftarium/netsim"
)

// Searches that find no wrong result share a budget, which counts Porcupine's steps and copied operations. It pays for
// hundreds of searches of a short history, and for maxEarlySearches in any case.
const (
	maxSearchCost   = 2 * earlySearchSteps // Porcupine and the orderSearch both reach their limits
	fruitlessBudget = maxEarlySearches * maxSearchCost
)

// wrongResults looks for each key's first result that no order explains. It searches as soon as a suspect key returns a
// result, so that the verdict for any moment includes it. Correct machines have no suspect keys, and pay nothing.
type wrongResults struct {
	work          int // of all searches, in events; see Judge.Work
	fruitlessCost int // of the searches that found an order, or hit their limit
	// firstUndecided is the first event that returned a result which only the final search can judge, or 0.
	firstUndecided netsim.EventID
}

// leaveUndecided records that no search has judged the result of the current event.
func (w *wrongResults) leaveUndecided(f *findings) {
	w.firstUndecided = cmp.Or(w.firstUndecided, f.now.Event)
}

// canAfford reports whether the limits allow another search of a key.
func (w *wrongResults) canAfford(f *findings, state *keyState) bool {
	return w.fruitlessCost < fruitlessBudget && state.records <= earlySearchOperations && len(f.wrongResults) < MaxViolations
}

// search looks for a wrong result among a key's operations, and reports whether it reached an answer. copied is the
// number of operations, on all keys, that the caller copied to prepare the search.
func (w *wrongResults) search(f *findings, key int, search *keySearch, copied int) (decided bool) {
	search.pacer = cmp.Or(search.pacer, new(searchwork.Pacer))
	w.work += searchwork.Cost(search.pacer, func() { decided = w.decide(f, key, search, copied) })
	return decided
}

// decide does the work of search, and deducts a fruitless search from the shared budget.
func (w *wrongResults) decide(f *findings, key int, search *keySearch, copied int) (decided bool) {
	budget := newSearchBudget(earlySearchSteps)
	result := search.decide(false, budget)
	if result == porcupine.Illegal {
		f.addWrongResult(search.violation(), key)
	} else {
		stepsLeft := budget.porcupine + budget.ordering/orderingStepsPerStep
		w.fruitlessCost += min(maxSearchCost-stepsLeft+copied, maxSearchCost)
	}
	return result != porcupine.Unknown
}
