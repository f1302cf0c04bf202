package check

import (
	"fmt"
	"math/rand/v2"
	"sort"
	"strings"
	"testing"

	"github.com/anishathalye/porcupine"

	"raftarium/internal/testutil/expect"
	"raftarium/internal/testutil/slow"
	"raftarium/kv"
	"raftarium/raft"
)

// commit applies a command on the leader of a cluster from led.
func commit(p *play, command []byte) {
	p.propose(1, 1, raft.EntryCommand, command)
	p.replicate(1, 1, 2)
	p.apply(len(p.logs[1]), 1)
}

// faultyStore holds one key. It sometimes reads an old value, skips a write or misreports a comparison.
type faultyStore struct {
	random   *rand.Rand
	versions []string
}

func (s *faultyStore) execute(op kv.Op) (result kv.Result) {
	value := s.versions[len(s.versions)-1]
	isFaulty := s.random.IntN(5) == 0
	switch {
	case op.Kind == kv.Get && isFaulty:
		result.Value = []byte(s.versions[max(len(s.versions)-2-s.random.IntN(2), 0)])
	case op.Kind == kv.Get:
		result.Value = []byte(value)
	case op.Kind == kv.Append && !isFaulty:
		s.versions = append(s.versions, value+op.Value)
	case op.Kind == kv.Put:
		s.versions = append(s.versions, op.Value)
	case op.Kind == kv.CompareAndSwap:
		result.Swapped = (value == op.Old) != isFaulty
		if result.Swapped {
			s.versions = append(s.versions, op.Value)
		}
	}
	return result
}

// faultyHistory returns a short history of a faultyStore with up to five clients. Values recur and overlap, some results
// are too long to be kept whole, some writes bypass the log, and some operations never return.
func faultyHistory(r *rand.Rand) *Judge {
	p := led()
	p.j.service.earlySearches = maxEarlySearches
	store := faultyStore{random: r, versions: []string{""}}
	values := []string{"a", "b", "c", "d", "e", "ab", "", strings.Repeat("long", 7)}
	kinds := []kv.Kind{kv.Get, kv.Get, kv.Append, kv.Append, kv.Append, kv.Put, kv.CompareAndSwap}
	kinds = kinds[:5+r.IntN(3)]

	clients := make([]struct {
		steps   int
		op      kv.Op
		command []byte
		result  kv.Result
	}, 2+r.IntN(4))
	for range 36 {
		i := r.IntN(len(clients))
		c, id := &clients[i], kv.ClientID(i+1)
		c.steps++
		switch {
		case c.steps%3 == 1:
			c.op = kv.Op{Kind: kinds[r.IntN(len(kinds))], Key: "x"}
			if c.op.Kind != kv.Get {
				c.op.Value = values[r.IntN(len(values))]
			}
			if c.op.Kind == kv.CompareAndSwap {
				c.op.Old = store.versions[max(len(store.versions)-1-r.IntN(2), 0)]
			}
			c.command = p.invoke(id, c.op)
		case c.steps%3 == 2:
			c.result = store.execute(c.op)
			if r.IntN(10) > 0 {
				commit(p, c.command)
			}
		case r.IntN(6) == 0:
			p.j.Abandoned(id, p.client[id])
		default:
			c.result.Seq = p.client[id]
			p.j.Returned(id, &c.result)
		}
	}
	return p.j
}

func TestOrderSearchAgreesWithPorcupine(t *testing.T) {
	answers := map[porcupine.CheckResult]Answer{porcupine.Ok: Yes, porcupine.Illegal: No}
	counts := map[Answer]int{}
	for seed := range uint64(slow.Count(1000, 6000)) {
		j := faultyHistory(rand.New(rand.NewPCG(seed, 7)))
		search := j.service.newSearch(0, firstKeyOps(j))
		if seed%4 == 0 {
			search.key.rejectedResults = nil // leaves some long results unknown
		}
		result, _ := linearize(search.ops, finalSteps, nil)
		want := answers[result]
		counts[want]++

		if refuted, _ := refuteByLengths(search.ops, finalSteps, nil); refuted && want == Yes {
			t.Fatalf("seed %d: the lengths refute a history that Porcupine accepts", seed)
		}
		got, _ := searchOrders(search.key, search.ops, new(finalSteps), nil)
		if got != want {
			t.Fatalf("seed %d: the orderSearch answers %q, want Porcupine's %q", seed, got, want)
		}
		if want == Yes {
			continue
		}

		search.decide(false, newSearchBudget(finalSteps))
		first := sort.Search(len(search.ops), func(i int) bool {
			result, _ := linearize(historyUpTo(search.ops, i+1), finalSteps, nil)
			return result == porcupine.Illegal
		})
		if got, want := search.violation(), describeWrongResult(search.key, search.ops, search.ops[first]); got != want {
			t.Fatalf("seed %d: got the violation %q, want Porcupine's %q", seed, got.Text, want.Text)
		}
	}
	for _, answer := range []Answer{Yes, No} {
		if counts[answer] < 200 {
			t.Errorf("%d random histories have the answer %q, want at least 200 to cover it", counts[answer], answer)
		}
	}
}

// Only the pending Append, whose value nothing observes, lets the comparison fail.
func TestAnUnobservedPendingWriteCanExplainAFailedSwap(t *testing.T) {
	p := led()
	p.invoke(1, app("x", "a"))
	p.invoke(2, kv.Op{Kind: kv.CompareAndSwap, Key: "x", Old: "", Value: "b"})
	p.j.Returned(2, &kv.Result{Swapped: false})
	expect.Equal(t, "Final().Linearizable", p.j.Final().Linearizable, Yes)
}

// fireBursts has size clients append at once, count times over, and returns the resulting value.
func fireBursts(p *play, count, size int) (value string) {
	for burst := range count {
		var commands [][]byte
		for c := range size {
			part := fmt.Sprint(burst*size+c, " ")
			commands = append(commands, p.invoke(kv.ClientID(c+1), app("x", part)))
			value += part
		}
		for _, command := range commands {
			commit(p, command)
		}
		for c := range size {
			p.result(kv.ClientID(c+1), "")
		}
	}
	return value
}

// write commits a write by C1, and lets it return.
func write(p *play, op kv.Op) {
	commit(p, p.invoke(1, op))
	p.result(1, "")
}

// staleEndings lists ways to continue after the bursts. Each returns a value that is then stale.
var staleEndings = map[string]func(p *play, value string) string{
	"misses an Append": func(p *play, value string) string {
		write(p, app("x", "z"))
		return value
	},
	"misses an Append of an earlier value": func(p *play, value string) string {
		write(p, app("x", "1 "))
		return value
	},
	"misses a Put of the same length": func(p *play, _ string) string {
		write(p, put("x", "old"))
		write(p, put("x", "new"))
		return "old"
	},
	"misses a Put that an earlier Get saw": func(p *play, _ string) string {
		write(p, put("x", "old"))
		commit(p, p.invoke(3, put("x", "new")))
		p.invoke(1, get("x"))
		p.result(1, "new")
		return "old"
	},
}

func TestAStaleReadAfterBurstsIsProvedAtOnce(t *testing.T) {
	for name, ending := range staleEndings {
		for _, bursts := range []struct{ count, size int }{{3, 5}, {50, 5}, {3, 20}} {
			t.Run(fmt.Sprintf("%s after %d bursts of %d", name, bursts.count, bursts.size), func(t *testing.T) {
				p := led()
				stale := ending(p, fireBursts(p, bursts.count, bursts.size))
				p.invoke(2, get("x"))
				p.result(2, stale)

				verdict := p.j.Quick()
				expect.Equal(t, "Quick().Linearizable", verdict.Linearizable, No)
				if expect.Len(t, "violations", verdict.Violations, 1) {
					expect.Equal(t, "the violation's event", verdict.Violations[0].Event, p.event)
				}
				expect.Equal(t, "Final().Linearizable", p.j.Final().Linearizable, No)
				expect.Equal(t, "the KeyHistory's answer", keyHistory(p.j, "x").Linearizable, No)
			})
		}
	}
}

func TestALegalReadOfAnOldValueAfterBurstsIsAccepted(t *testing.T) {
	p := led()
	value := fireBursts(p, 50, 5)
	commit(p, p.invoke(1, app("x", "z"))) // it hasn't returned, so a Get may miss it
	p.invoke(2, get("x"))
	p.result(2, value)

	expect.Equal(t, "the witness rejects the key", p.j.service.model.keys[0].rejected, true)
	expect.Equal(t, "Final().Linearizable", p.j.Final().Linearizable, Yes)
}

func TestATruncatedHistoryCanBeRefutedButNotAccepted(t *testing.T) {
	for result, want := range map[string]Answer{"a": No, "b": Unknown} {
		p := led()
		p.j.service.wrong.fruitlessCost = fruitlessBudget
		for _, value := range []string{"a", "b"} {
			p.invoke(1, put("x", value))
			p.result(1, "")
		}
		for range maxKeyOperations {
			p.invoke(2, get("x"))
			p.result(2, result)
		}
		expect.Equal(t, fmt.Sprintf("Final().Linearizable if the Gets return %q", result), p.j.Final().Linearizable, want)
	}
}

func TestAStaleReadIsProvedEvenIfTheSearchGivesUpBeforeIt(t *testing.T) {
	p := tooManyOrders()
	write(p, put("x", "old"))
	write(p, put("x", "new"))
	p.invoke(2, get("x"))
	p.result(2, "old")

	if wrong := p.j.WrongResults(); expect.Len(t, "wrong results", wrong, 1) {
		expect.Equal(t, "the wrong result's event", wrong[0].Event, p.event)
	}
	expect.Equal(t, "the KeyHistory's answer", keyHistory(p.j, "x").Linearizable, No)
}
