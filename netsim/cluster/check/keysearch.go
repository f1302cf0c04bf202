package check

import (
	"cmp"
	"slices"
	"sort"

	"github.com/anishathalye/porcupine"

	"raftarium/internal/searchwork"
)

// keySearch decides whether one key's operations are linearizable.
//
// Unless the witness has accepted the key, it first runs an orderSearch, which needs far fewer steps than Porcupine.
// Porcupine gets its turn only if that search gives up. Both are exact, so they differ only in what they leave unknown.
type keySearch struct {
	key     *keyState
	ops     []*historyOp // in return order; see byKey
	clients *clients
	pacer   *searchwork.Pacer // may be nil

	suspects suspects // set when decide returns Illegal
}

// suspects is the range of ticks in which a return makes a history non-linearizable. It's usually a single tick.
type suspects struct{ first, last uint64 }

// anyReturn holds the suspects of a search that doesn't say where it failed.
var anyReturn = suspects{first: 0, last: noReturn}

// suspectsFor returns the suspects if no order explains calls[failed]. See lastRelevant.
func suspectsFor(calls []Call, failed int) suspects {
	return suspects{first: calls[failed].r.ret, last: calls[lastRelevant(calls, failed)].r.ret}
}

// searchBudget holds the steps that remain for one or more keys. Each search has its own, so that the orderSearch never
// uses up steps that would have let Porcupine decide.
type searchBudget struct{ porcupine, ordering int }

// orderingStepsPerStep is how many of an orderSearch's steps are allowed for each of Porcupine's, which are much slower.
const orderingStepsPerStep = 16

// scannedCallsPerStep is roughly how many calls a proof can scan during one of Porcupine's steps.
const scannedCallsPerStep = 256

func newSearchBudget(steps int) *searchBudget {
	return &searchBudget{porcupine: steps, ordering: steps * orderingStepsPerStep}
}

// decide searches the whole history, and deducts its steps from budget. accepted says whether the witness accepted the
// key.
func (s *keySearch) decide(accepted bool, budget *searchBudget) porcupine.CheckResult {
	s.suspects = anyReturn
	if !accepted {
		answer, found := searchOrders(s.key, s.ops, &budget.ordering, s.pacer)
		isWholeHistory := s.key.cutoff == noCutoff
		switch {
		case answer == No:
			s.suspects = found
			return porcupine.Illegal
		case answer == Yes && isWholeHistory:
			return porcupine.Ok
		}
	}
	return searchKey(s.ops, s.clients, accepted, &budget.porcupine, s.pacer)
}

// violation binary-searches for the first return that makes the history non-linearizable, and describes it. decide must
// have returned Illegal.
func (s *keySearch) violation() Violation {
	// The history is not linearizable up to return hi, but no search has refuted it up to return lo.
	lo := sort.Search(len(s.ops), func(i int) bool { return s.ops[i].ret >= s.suspects.first })
	hi := sort.Search(len(s.ops), func(i int) bool { return s.ops[i].ret > s.suspects.last })
	for hi-lo > 1 {
		mid := (lo + hi) / 2
		if s.refutesUpTo(mid) {
			hi = mid
		} else {
			lo = mid
		}
	}
	return describeWrongResult(s.key, s.ops, s.ops[hi-1])
}

// refutesUpTo reports whether a search proves that the history up to the nth return is not linearizable.
func (s *keySearch) refutesUpTo(n int) bool {
	ops := historyUpTo(s.ops, n)
	budget := newSearchBudget(maxSteps(s.ops))
	if answer, _ := searchOrders(s.key, ops, &budget.ordering, s.pacer); answer != Unknown {
		return answer == No
	}
	result, _ := linearize(ops, budget.porcupine, s.pacer)
	return result == porcupine.Illegal
}

// searchOrders runs an orderSearch of a key's operations, and deducts its steps from budget. It returns
// suspects only with the answer No.
func searchOrders(key *keyState, ops []*historyOp, budget *int, pacer *searchwork.Pacer) (answer Answer, found suspects) {
	amended := make([]*historyOp, len(ops))
	calls := make([]Call, len(ops))
	for i, r := range ops {
		amended[i] = key.amend(r)
		calls[i].r = amended[i]
	}
	slices.SortFunc(calls, func(a, b Call) int { return cmp.Compare(a.r.call, b.r.call) })

	pr := prover{calls, key.rejectedResults, recoverResults(calls)}
	observed := observedBy(pr)
	if observed == nil { // see lengths.go
		steps := min(*budget/orderingStepsPerStep/2, maxSteps(ops)) // leave half for the orderSearch
		refuted, used := refuteByLengths(amended, steps, pacer)
		*budget -= used * orderingStepsPerStep
		if refuted {
			return No, anyReturn
		}
	}

	search := newOrderSearch(calls, observed)
	goOn := pacer.Spend(len(ops)) // for the preparations above
	for goOn && answer == undecided && *budget > 0 {
		var cost int
		answer, cost = search.run(pr, min(*budget, batchSteps*orderingStepsPerStep))
		*budget -= cost
		goOn = pacer.Spend(cost / orderingStepsPerStep)
	}
	switch answer {
	case Yes:
		return Yes, found
	case No:
		return No, suspectsFor(calls, search.blocked)
	}

	// The search got stuck among too many orders, but a later stale read needs no search.
	for i := range calls {
		if pr.proveIfStale(i) != nil {
			return No, suspectsFor(calls, i)
		}
		if !pacer.Spend(len(calls) / scannedCallsPerStep) {
			break
		}
	}
	return Unknown, found
}
