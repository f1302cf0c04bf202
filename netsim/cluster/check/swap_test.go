package check

import (
	"fmt"
	"math/rand/v2"
	"slices"
	"strings"
	"testing"

	"github.com/anishathalye/porcupine"

	"raftarium/internal/testutil/slow"
	"raftarium/kv"
)

// guessedSwaps returns a short history of one key with random results.
func guessedSwaps(r *rand.Rand) *Judge {
	p := led()
	value := func() string { return []string{"", "", "a", "b", "ab"}[r.IntN(5)] }
	var open [4]bool
	for range 12 {
		c := kv.ClientID(1 + r.IntN(3))
		if open[c] = !open[c]; !open[c] {
			p.j.Returned(c, &kv.Result{Value: []byte(value()), Swapped: r.IntN(2) == 0})
			continue
		}
		swap := kv.Op{Kind: kv.CompareAndSwap, Key: "x", Old: value(), Value: value()}
		p.invoke(c, []kv.Op{swap, swap, swap, get("x"), put("x", value()), app("x", "b")}[r.IntN(6)])
	}
	return p.j
}

func TestSearchesAgreeOnCompareAndSwap(t *testing.T) {
	answers := map[Answer]int{}
	for seed := range uint64(slow.Count(600, 1500)) {
		j := guessedSwaps(rand.New(rand.NewPCG(seed, 3)))
		h := keyHistory(j, "x")
		found, _ := linearize(firstKeyOps(j), finalSteps, nil)
		want := found == porcupine.Ok
		if h.Linearizable != map[bool]Answer{true: Yes, false: No}[want] {
			t.Fatalf("seed %d: Porcupine says %s, but KeyHistory says %s (%s); want them to agree", seed, found, h.Linearizable, h.Reason)
		}
		if answers[h.Linearizable]++; want {
			checkOrder(t, fmt.Sprint("seed ", seed), h)
			continue
		}
		if strings.Contains(h.Reason, "nearest operations are marked") {
			t.Fatalf("seed %d: got the reason %q, want a small counterexample", seed, h.Reason)
		}
		if !strings.Contains(h.Reason, "unmarked") {
			continue
		}
		var relaxed []*historyOp
		for i, c := range h.Calls {
			r := *c.r
			if !slices.Contains(h.Proof, i) {
				r.ret = noReturn
			}
			relaxed = append(relaxed, &r)
		}
		if got, _ := linearize(relaxed, finalSteps, nil); got != porcupine.Illegal {
			t.Fatalf("seed %d: Porcupine's verdict on the counterexample alone (operations %v: %s) is %s, want Illegal", seed, h.Proof, h.Reason, got)
		}
	}
	for _, verdict := range []Answer{Yes, No} {
		if answers[verdict] < 100 {
			t.Errorf("%d random histories have the verdict %q, want at least 100 to cover it", answers[verdict], verdict)
		}
	}
}
