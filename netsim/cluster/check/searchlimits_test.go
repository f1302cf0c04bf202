package check

import (
	"math/rand/v2"
	"slices"
	"strings"
	"testing"

	"github.com/anishathalye/porcupine"

	"raftarium/internal/testutil/expect"
	"raftarium/internal/testutil/slow"
	"raftarium/kv"
)

// These tests take away some of a search's steps, operations or results. It may then give up, but must never be wrong.

// stepLimits stop a search of a faultyHistory at its start, on its way, or not at all.
var stepLimits = []int{0, 1, 4, 16, finalSteps}

// eachFaultyHistory calls test with searches of random histories, and Porcupine's answer. In half of them, some long
// results are unknown.
func eachFaultyHistory(test func(seed uint64, search *keySearch, answer porcupine.CheckResult)) {
	for seed := range uint64(slow.Count(500, 5000)) {
		j := faultyHistory(rand.New(rand.NewPCG(seed, 8)))
		search := j.service.newSearch(0, firstKeyOps(j))
		if seed%2 == 0 {
			search.key.rejectedResults = nil
		}
		answer, _ := linearize(search.ops, finalSteps, nil)
		test(seed, search, answer)
	}
}

func TestASearchThatRunsOutOfStepsIsNeverWrong(t *testing.T) {
	eachFaultyHistory(func(seed uint64, search *keySearch, want porcupine.CheckResult) {
		for _, steps := range stepLimits {
			if got := search.decide(false, newSearchBudget(steps)); got != want && got != porcupine.Unknown {
				t.Fatalf("seed %d: with %d steps the search answers %v, want %v or Unknown", seed, steps, got, want)
			}
		}
	})
}

// An operation that returns after the cutoff may have seen a write that the history lacks.
func TestTruncatingALegalHistoryNeverRefutesIt(t *testing.T) {
	eachFaultyHistory(func(seed uint64, search *keySearch, answer porcupine.CheckResult) {
		if answer != porcupine.Ok {
			return
		}
		for _, last := range search.ops {
			key := *search.key
			key.cutoff = last.ret
			kept := slices.DeleteFunc(slices.Clone(search.ops), func(r *historyOp) bool { return r.call > key.cutoff })
			for _, steps := range stepLimits {
				if got, _ := searchOrders(&key, kept, &newSearchBudget(steps).ordering, nil); got == No {
					t.Fatalf("seed %d: with %d steps and a cutoff at tick %d the search answers no, want yes or unknown", seed, steps, key.cutoff)
				}
			}
		}
	})
}

func TestASearchThatGivesUpDoesNotBlameAResult(t *testing.T) {
	j := tooManyOrders().j
	search := j.service.newSearch(0, firstKeyOps(j))
	expect.Equal(t, "the history is refuted", search.refutesUpTo(len(search.ops)), false)
}

// Until the CompareAndSwap returns, it could have written the value that the Get saw.
func TestTheViolationIsTheReturnThatRulesOutTheLastOrder(t *testing.T) {
	p := led()
	p.invoke(1, kv.Op{Kind: kv.CompareAndSwap, Key: "x", Old: "", Value: "a"})
	p.invoke(2, get("x"))
	p.result(2, "a")
	p.result(1, "") // not swapped

	search := p.j.service.newSearch(0, firstKeyOps(p.j))
	expect.Equal(t, "the search's answer", search.decide(false, newSearchBudget(finalSteps)), porcupine.Illegal)
	expect.Equal(t, "the violation's event", search.violation().Event, p.event)
}

func TestALengthRefutesAResultWhoseTextIsUnknown(t *testing.T) {
	p := led()
	value := fireBursts(p, 3, 5)
	p.invoke(1, get("x"))
	p.result(1, strings.Repeat("?", len(value)+1))

	search := p.j.service.newSearch(0, firstKeyOps(p.j))
	search.key.rejectedResults = nil
	expect.Equal(t, "the search's answer", search.decide(false, newSearchBudget(earlySearchSteps)), porcupine.Illegal)
}

func TestTheLengthOfAResultAfterTheCutoffRefutesNothing(t *testing.T) {
	long := strings.Repeat("a", 2*tailSize)
	p := led()
	p.invoke(1, put("x", long))
	p.result(1, "")
	p.invoke(2, get("x"))
	p.result(2, long) // the log lacks the Put, so the search can't recover this text, and compares lengths

	p.invoke(2, get("x"))
	p.j.service.model.keys[0].cutoff = p.j.service.tick
	p.invoke(1, app("x", "b")) // the history omits it
	p.result(1, "")
	p.result(2, long+"b")

	search := p.j.service.newSearch(0, firstKeyOps(p.j))
	search.key.rejectedResults = nil
	got, _ := searchOrders(search.key, search.ops, new(finalSteps), nil)
	expect.Equal(t, "the search's answer", got, Yes)
}
