package check

import (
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
	p.j.service.plainSearch = true // the default search would refute the history's beginning again
	for range maxKeyOperations {
		p.do(1, 1, put("x", "a"), "")
	}
	expect.Equal(t, "linearizable in the final verdict", p.j.Final().Linearizable, No)
}
