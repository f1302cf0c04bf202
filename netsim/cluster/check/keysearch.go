package check

import (
	"cmp"
	"slices"

	"github.com/anishathalye/porcupine"
)

// keySearch decides whether one key's operations are linearizable.
//
// Unless the witness has accepted the key, it first runs an orderSearch, which needs far fewer steps than Porcupine.
// Porcupine gets its turn only if that search gives up. Both are exact, so they differ only in what they leave unknown.
type keySearch struct {
	key     *keyState
	ops     []*historyOp // in return order; see byKey
	clients *clients
	plain   bool // see Config.PlainSearch

	refutedAt int // once decide has returned Illegal, the history up to this many returns is not linearizable
}

// searchBudget holds the steps that remain for one or more keys. Each search has its own, so that the orderSearch never
// uses up steps that would have let Porcupine decide.
type searchBudget struct{ porcupine, ordering int }

// orderingStepsPerStep is how many of an orderSearch's steps are allowed for each of Porcupine's, which are much slower.
const orderingStepsPerStep = 16

func newSearchBudget(steps int) *searchBudget {
	return &searchBudget{porcupine: steps, ordering: steps * orderingStepsPerStep}
}

// decide searches the whole history, and deducts its steps from budget. accepted says whether the witness accepted the
// key.
func (s *keySearch) decide(accepted bool, budget *searchBudget) porcupine.CheckResult {
	s.refutedAt = len(s.ops)
	if !accepted && !s.plain {
		answer, last := searchOrders(s.key, s.ops, &budget.ordering)
		isWholeHistory := s.key.cutoff == noCutoff
		switch {
		case answer == No:
			s.refutedAt = 1 + slices.IndexFunc(s.ops, func(r *historyOp) bool { return r.ret == last.ret })
			return porcupine.Illegal
		case answer == Yes && isWholeHistory:
			return porcupine.Ok
		}
	}
	return searchKey(s.ops, s.clients, accepted, &budget.porcupine)
}

// violation binary-searches for the first return that makes the history non-linearizable, and describes it. decide must
// have returned Illegal.
func (s *keySearch) violation() Violation {
	lo, hi := 0, s.refutedAt // the history is linearizable up to return lo, but not up to return hi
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
	if !s.plain {
		if answer, _ := searchOrders(s.key, ops, &budget.ordering); answer != Unknown {
			return answer == No
		}
	}
	result, _ := linearize(ops, budget.porcupine)
	return result == porcupine.Illegal
}

// searchOrders runs an orderSearch of a key's operations, and deducts its steps from budget. If the answer is No, the
// history is already non-linearizable when last returns.
func searchOrders(key *keyState, ops []*historyOp, budget *int) (answer Answer, last *historyOp) {
	calls := make([]Call, len(ops))
	for i, r := range ops {
		calls[i].r = key.amend(r)
	}
	slices.SortFunc(calls, func(a, b Call) int { return cmp.Compare(a.r.call, b.r.call) })

	pr := prover{calls, key.rejectedResults}
	search := newOrderSearch(calls, recoverObservedValues(pr))
	for *budget > 0 {
		answer, _, cost := search.stepOrProve(pr)
		*budget -= cost
		if answer == No {
			return No, calls[lastRelevant(calls, search.blocked)].r
		}
		if answer != undecided {
			return answer, nil
		}
	}
	return Unknown, nil
}
