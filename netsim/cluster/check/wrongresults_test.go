package check

import (
	"fmt"
	"testing"

	"raftarium/internal/testutil/expect"
	"raftarium/kv"
)

// staleAfter plays the given number of Puts, and then a Get that misses them.
func staleAfter(puts int) *play {
	p := led()
	for range puts {
		p.do(1, 1, put("x", "a"), "")
	}
	p.do(1, 2, kv.Op{Kind: kv.Get, Key: "x"}, "")
	return p
}

func TestAWrongResultIsInTheVerdictAtOnce(t *testing.T) {
	j := staleAfter(1).j
	expect.Equal(t, "linearizable so far", j.Quick().Linearizable, No)
	expect.Equal(t, "the number of violations so far", len(j.Quick().Violations), 1)
	expect.Equal(t, "the number of final violations", len(j.Final().Violations), 1)
	expect.Equal(t, "the number of violations that enter the digest", len(j.Violations()), 0)
}

func TestAWrongResultInALongHistoryLeavesTheVerdictUndecided(t *testing.T) {
	j := staleAfter(earlySearchOperations).j
	v := j.Quick()
	expect.Equal(t, "the verdict so far is undecided", v.Undecided(), true)
	expect.Equal(t, "linearizable in the final verdict", j.Final().Linearizable, No)
}

func TestAWrongResultStillCountsOnceTheHistoryIsTooLongToSearch(t *testing.T) {
	p := staleAfter(1)
	for range maxKeyOperations {
		p.do(1, 1, put("x", "a"), "")
	}
	expect.Equal(t, "linearizable in the final verdict", p.j.Final().Linearizable, No)
}

// staleAfterLegalReads makes a key suspect with the given number of legal reads, and then plays a stale read of it.
func staleAfterLegalReads(p *play, reads int) {
	commit(p, p.invoke(3, put("x", "a"))) // it never returns, so a Get may miss it
	for range reads {
		p.invoke(2, get("x"))
		p.result(2, "")
	}
	write(p, put("x", "b"))
	p.invoke(2, get("x"))
	p.result(2, "")
}

func TestCheapSearchesDoNotUseUpTheBudget(t *testing.T) {
	for _, reads := range []int{maxEarlySearches - 1, maxEarlySearches, 500} {
		p := led()
		staleAfterLegalReads(p, reads)
		expect.Len(t, fmt.Sprintf("wrong results after %d legal reads", reads), p.j.WrongResults(), 1)
	}
}

// Each search copies the history of all keys, so these count as expensive.
func TestTheBudgetAllowsAFixedNumberOfExpensiveSearches(t *testing.T) {
	for reads, want := range map[int]int{maxEarlySearches - 1: 1, maxEarlySearches: 0} {
		p := led()
		for i := range maxSearchCost {
			p.invoke(4, get(fmt.Sprint("k", i%100)))
			p.result(4, "")
		}
		staleAfterLegalReads(p, reads)
		expect.Len(t, fmt.Sprintf("wrong results after %d legal reads", reads), p.j.WrongResults(), want)
	}
}
