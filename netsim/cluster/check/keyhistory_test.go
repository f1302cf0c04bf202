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

func keyHistory(j *Judge, key string) *KeyHistory {
	h := j.KeyHistory(key)
	for !h.Work(100) {
	}
	return h
}

// checkOrder executes the order on a string.
func checkOrder(t *testing.T, h *KeyHistory) {
	t.Helper()
	state, latest := "", uint64(0)
	for k, i := range h.Order {
		c, r := &h.Calls[i], h.Calls[i].r
		compares, equal := r.kind == kv.CompareAndSwap, state == r.old
		switch {
		case r.kind == kv.Put, compares && equal:
			state = r.value
		case r.kind == kv.Append:
			state += r.value
		}
		latest = max(latest, r.call)
		if r.ret < latest || compares && !r.pending() && equal != r.swapped || r.kind == kv.Get && valueOf(state).digest() != r.resultDigest || h.ValueAfter(k+1) != tailOf(state) ||
			c.Rank != k+1 || c.Point < r.callAt || c.Point > r.retAt || k > 0 && c.Point < h.Calls[h.Order[k-1]].Point {
			t.Fatalf("number %d is %+v at %v, with the value %q", k+1, h.Operation(i), c.Point, state)
		}
	}
	if i := slices.IndexFunc(h.Calls, func(c Call) bool { return c.Rank == 0 && !c.r.pending() }); i >= 0 {
		t.Fatalf("the order lacks %+v", h.Operation(i))
	}
}

func TestTheOrderOfAKeyExplainsItsResults(t *testing.T) {
	for seed := range uint64(30) {
		h := keyHistory(register(rand.New(rand.NewPCG(seed, 1)), 4, 2, 80, seed%2 == 0, false), "key0")
		if h.Linearizable != Yes {
			t.Fatalf("seed %d: %s %s", seed, h.Linearizable, h.Reason)
		}
		checkOrder(t, h)
	}
}

func TestALongKeyIsOrderedAsFarAsItIsKept(t *testing.T) {
	p := led()
	for i := range maxKeyOperations/3 + 10 { // the last kept Get sees a Put that is not kept
		p.invoke(1, get("x"))
		for _, v := range []string{"a", fmt.Sprint(i)} {
			p.invoke(2, put("x", v))
			p.result(2, "")
		}
		if p.result(1, fmt.Sprint(i)); i < 2 {
			p.invoke(1, app("x", "b"))
			p.result(1, "")
		}
	}
	h := keyHistory(p.j, "x")
	if h.Linearizable != Yes || !h.Truncated || len(h.Calls) < maxKeyOperations {
		t.Fatalf("%s, %d operations, truncated: %t", h.Linearizable, len(h.Calls), h.Truncated)
	}
	checkOrder(t, h)
}

// guesses returns a short history whose Gets return random values.
func guesses(r *rand.Rand) *Judge {
	p, values := led(), []string{"", "", "", "z"}
	var open [4]kv.Kind
	for range 13 {
		c := kv.ClientID(1 + r.IntN(3))
		if open[c] != 0 {
			result := ""
			for range 1 + r.IntN(2) {
				result += values[r.IntN(len(values))]
			}
			p.result(c, result)
			open[c] = 0
			continue
		}
		v := []string{"a", "b", "c", "d", "e", "ab", ""}[r.IntN(7)]
		op := []kv.Op{get("x"), put("x", v), app("x", v)}[r.IntN(3)]
		p.invoke(c, op)
		open[c], values = op.Kind, append(values, op.Value)
	}
	return p.j
}

// A proof must hold without the other Gets, and if each other Append may happen late or never. That of a
// reduction must also hold if each other Put may.
func TestAnswersAndProofsAgreeWithPorcupine(t *testing.T) {
	rules := map[string]int{"must see it": 0, "first value": 0, "cannot produce": 0, "twice": 0, "opposite": 0, "unmarked": 0}
	for seed := range uint64(slow.Count(300, 800)) {
		j := guesses(rand.New(rand.NewPCG(seed, 2)))
		h := keyHistory(j, "x")
		want, _ := linearize(firstKeyOps(j), finalSteps)
		if h.Linearizable != map[porcupine.CheckResult]Answer{porcupine.Ok: Yes, porcupine.Illegal: No}[want] {
			t.Fatalf("seed %d: %s (%s), but porcupine says %s", seed, h.Linearizable, h.Reason, want)
		}
		if h.Linearizable == Yes {
			checkOrder(t, h)
			continue
		}
		for words := range rules {
			rules[words] += strings.Count(h.Reason, words)
		}
		reduced, most := strings.Contains(h.Reason, "unmarked"), 3
		if reduced {
			most = 5
		}
		var relaxed []*historyOp
		for i, c := range h.Calls {
			r := *c.r
			if !slices.Contains(h.Proof, i) && (reduced || r.kind != kv.Put) {
				r.ret = noReturn
			}
			relaxed = append(relaxed, &r)
		}
		if got, _ := linearize(relaxed, finalSteps); strings.Contains(h.Reason, "nearest operations are marked") || got != porcupine.Illegal || len(h.Proof) > most {
			t.Fatalf("seed %d: %v is no proof: %s", seed, h.Proof, h.Reason)
		}
	}
	for words, n := range rules {
		if n == 0 {
			t.Errorf("no reason has %q: %v", words, rules)
		}
	}
}

func TestAProofInALongHistoryIsReduced(t *testing.T) {
	for _, prefix := range []string{"", "a value that is longer than a preview "} {
		p := led()
		for i := range 300 {
			p.invoke(1, put("x", fmt.Sprint(i)))
			p.result(1, "")
		}
		p.invoke(1, put("x", prefix+"a"))
		p.invoke(2, put("x", prefix+"b"))
		for _, v := range []string{"a", "a", "b", "b", "a"} { // each Put takes effect only once
			p.invoke(3, get("x"))
			p.result(3, prefix+v)
		}
		if h := keyHistory(p.j, "x"); h.Linearizable != No || !slices.Equal(h.Proof, []int{303, 305, 306}) {
			t.Errorf("%s, proof %v: %s", h.Linearizable, h.Proof, h.Reason)
		}
	}
}

func TestTheSearchOfAKeyGivesUp(t *testing.T) {
	p, result := led(), ""
	for c := kv.ClientID(1); c <= 16; c++ {
		p.invoke(c, app("x", fmt.Sprint(c, " ")))
		result = fmt.Sprint(c, " ") + result
	}
	for c := kv.ClientID(1); c <= 16; c++ {
		p.result(c, "")
	}
	p.invoke(1, get("x"))
	p.result(1, result)
	if h := keyHistory(p.j, "x"); h.Linearizable != Unknown || h.Order != nil || h.Proof != nil {
		t.Errorf("%s, order %v, proof %v", h.Linearizable, h.Order, h.Proof)
	}
}
