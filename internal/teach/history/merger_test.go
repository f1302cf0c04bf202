package history

import (
	"fmt"
	"math/rand/v2"
	"slices"
	"strings"
	"testing"

	"raftarium/internal/testutil/slow"
	"raftarium/netsim/cluster/check"
)

// tiedHistory returns a history in which all clients switch keys at time 1. Its results come from a random order,
// which may contradict the clients' own.
func tiedHistory(r *rand.Rand) *plainHistory {
	p := &plainHistory{initial: map[string]plainKey{}}
	clients := 2 + r.IntN(2)
	keys := []string{"x", "y", "z"}[:2+r.IntN(clients-1)]
	for client := range clients {
		count := 2 + r.IntN(4-clients)
		first := len(p.ops)
		for i := range count {
			verb := []string{"get", "get", "put", "append", "cas"}[r.IntN(5)]
			o := plainOp{client: client, start: 1, end: 1, verb: verb, key: keys[(client+i)%len(keys)]}
			if verb != "get" {
				o.value = fmt.Sprint(len(p.ops))
			}
			p.ops = append(p.ops, o)
		}
		p.ops[first].start = r.IntN(2)
		p.ops[len(p.ops)-1].end = []int{1, 2, 2, -1}[r.IntN(4)]
	}

	values := map[string]plainKey{}
	for _, i := range r.Perm(len(p.ops)) {
		o := &p.ops[i]
		o.result = p.run(*o, values)
		if o.end < 0 {
			o.result = ""
		} else if o.result != "" && r.IntN(4) == 0 {
			o.result = "?"
		}
	}
	return p
}

func orderOf(a *Answer) (order []int) {
	for _, s := range a.Order {
		order = append(order, s.Op)
	}
	return order
}

// Every linearizable history gets a "yes", with exactly the outcomes of its linearizations. No other history does.
func TestTiedTimesAgreeWithBruteForce(t *testing.T) {
	verdicts := map[check.Answer]int{}
	for seed := range uint64(slow.Count(400, 1000)) {
		p := tiedHistory(rand.New(rand.NewPCG(seed, 45)))
		a := answer(t, p.String())
		want := p.enumerate()
		verdicts[a.Linearizable]++

		if got := listedOutcomes(a); !slices.Equal(got, want) {
			t.Fatalf("seed %d: got the outcomes %v, want %v (operation=result, key=final value) for\n%v%s", seed, got, want, p, said(a))
		}
		if a.Linearizable == check.Yes && !a.Decided() {
			t.Fatalf("seed %d: a list of possible results is incomplete, want all complete for\n%v%s", seed, p, said(a))
		}
		if a.Linearizable == check.Yes && p.valid(orderOf(a)) == nil {
			t.Fatalf("seed %d: the order contradicts a result or real time, want a valid one for\n%v%s", seed, p, said(a))
		}
		if a.Linearizable == check.No {
			if fault := p.checkProof(a.Proof); fault != "" {
				t.Fatalf("seed %d: want a minimal proof, but %s in\n%v", seed, fault, p)
			}
		}
		if got := a.decide(fullBudget); got != a.Linearizable {
			t.Fatalf("seed %d: decide() = %s, want Check's verdict %s for\n%v", seed, got, a.Linearizable, p)
		}
	}
	t.Log(verdicts)
	if len(verdicts) != 3 {
		t.Errorf("got the verdicts %v, want some each of yes, no and unknown", verdicts)
	}
}

func TestASmallBudgetListsOnlyPossibleOutcomesOfTiedTimes(t *testing.T) {
	for seed := range uint64(slow.Count(300, 3000)) {
		r := rand.New(rand.NewPCG(seed, 46))
		full := answer(t, tiedHistory(r).String())
		a := full.checkWithin(budget(r.IntN(4000)))
		if a.Linearizable != check.Unknown && a.Linearizable != full.Linearizable {
			t.Fatalf("seed %d: a small budget gives the verdict %s, want unknown or %s for\n%s", seed, a.Linearizable, full.Linearizable, a.Text)
		}
		all := slices.Concat(full.Results, full.Finals)
		for i, got := range slices.Concat(a.Results, a.Finals) {
			want := all[i].Values
			hasImpossible := slices.ContainsFunc(got.Values, func(v string) bool { return !slices.Contains(want, v) })
			if hasImpossible {
				t.Fatalf("seed %d: a small budget lists the values %q, want a subset of %q for\n%s", seed, got.Values, want, a.Text)
			}
			if got.Complete && len(got.Values) != len(want) {
				t.Fatalf("seed %d: a small budget calls the values %q complete, want all of %q for\n%s", seed, got.Values, want, a.Text)
			}
		}
	}
}

func TestClientsThatSwitchKeysTogetherNeedOneOrderForAllKeys(t *testing.T) {
	for text, want := range map[string]string{
		"c1 0 1 Wxa\nc1 1 2 Wyb\nc2 0 1 Wzc\nc2 1 2 Wwd\nc3 3 4 Rxa": "Yes, this history",
		"c1 0 1 Rx1\nc1 1 2 Wy1\nc2 0 1 Ry1\nc2 1 2 Wx1":             "no order for all keys together. At time 1,",
		"c1 0 1 Rx1\nc1 1 2 Wy1\nc2 0 1 Ry?\nc2 1 2 Wx1":             `c2's Get(y) must be "".`,
		"c1 0 1 Rx1\nc1 1 2 Wy1\nc2 0 1 Wy2\nc2 1 2 Wx1":             "The final value of y must be 1.",
		"c1 0 1 Rx1\nc1 1 2 Wy?\nc2 0 1 Wy2\nc2 1 2 Wx1\nc3 3 4 Ry2": "c1's Put(y,?) must be 2.",
	} {
		if got := said(answer(t, text)); !strings.Contains(got, want) {
			t.Errorf("the history %q gets the answer %q, want %q in it", text, got, want)
		}
	}
}

// recording simulates 200 operations on a correct store, logged in milliseconds. A client sends its next request as
// soon as it has a reply. maxDelay is the longest one-way latency, in microseconds.
func recording(r *rand.Rand, maxDelay int) *plainHistory {
	type request struct {
		plainOp
		arrival int
	}
	var requests []request
	clocks := make([]int, 3+r.IntN(4))
	keys := 2 + r.IntN(4)
	for i := range 200 {
		client := slices.Index(clocks, slices.Min(clocks))
		o := plainOp{client: client, start: clocks[client] / 1000, key: fmt.Sprint("k", r.IntN(keys))}
		o.verb = []string{"get", "get", "put", "append"}[r.IntN(4)]
		if o.verb != "get" {
			o.value = fmt.Sprint("a", i)
		}
		arrival := clocks[client] + 1 + r.IntN(maxDelay)
		clocks[client] = arrival + 1 + r.IntN(maxDelay)
		o.end = clocks[client] / 1000
		requests = append(requests, request{o, arrival})
	}

	slices.SortStableFunc(requests, func(a, b request) int { return a.arrival - b.arrival })
	p := &plainHistory{initial: map[string]plainKey{}}
	values := map[string]plainKey{}
	for _, q := range requests {
		q.result = p.run(q.plainOp, values)
		p.ops = append(p.ops, q.plainOp)
	}
	// The order of the lines must not give the linearization away.
	slices.SortStableFunc(p.ops, func(a, b plainOp) int { return a.client - b.client })
	return p
}

func TestRecordingsInMillisecondsGetTheirVerdict(t *testing.T) {
	for seed := range uint64(slow.Count(8, 24)) {
		t.Run(fmt.Sprint("seed ", seed), func(t *testing.T) {
			maxDelay := []int{300, 1000, 3000, 10_000}[seed%4]
			p := recording(rand.New(rand.NewPCG(seed, 47)), maxDelay)
			a := answer(t, p.String())
			if a.Linearizable != check.Yes {
				t.Fatalf("got the verdict %q (%s), want a yes for a correct store", a.Verdict(), a.Reason)
			}
			if p.valid(orderOf(a)) == nil {
				t.Fatalf("the order %v contradicts a result or real time, want a valid one", orderOf(a))
			}

			for i, o := range slices.Backward(p.ops) {
				if o.verb == "get" {
					p.ops[i].result = `""`
					break
				}
			}
			if a := answer(t, p.String()); a.Linearizable != check.No {
				t.Fatalf("got %q, want a no for a stale read", a.Verdict())
			}
		})
	}
}
