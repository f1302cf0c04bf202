package check

import (
	"fmt"
	"math/rand/v2"
	"slices"
	"strings"
	"testing"

	"github.com/anishathalye/porcupine"

	"raftarium/internal/testutil/expect"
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
func checkOrder(t *testing.T, what string, h *KeyHistory) {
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
		if r.ret < latest {
			t.Fatalf("%s: operation %d of the order, %+v: it returned before an earlier one began, want the order to respect real time", what, k+1, h.Operation(i))
		}
		if compares && !r.pending() && equal != r.swapped {
			t.Fatalf("%s: operation %d of the order, %+v: swapped is %t, want %t", what, k+1, h.Operation(i), r.swapped, equal)
		}
		if r.kind == kv.Get && valueOf(state).digest() != r.resultDigest {
			t.Fatalf("%s: operation %d of the order, %+v: the Get returned %q, want the value at that point, %q", what, k+1, h.Operation(i), h.Operation(i).ResultTail, state)
		}
		if h.ValueAfter(k+1) != tailOf(state) {
			t.Fatalf("%s: operation %d of the order, %+v: value after it: got %q, want %q", what, k+1, h.Operation(i), h.ValueAfter(k+1), tailOf(state))
		}
		if c.Rank != k+1 {
			t.Fatalf("%s: operation %d of the order, %+v: rank: got %v, want %v", what, k+1, h.Operation(i), c.Rank, k+1)
		}
		if c.Point < r.callAt || c.Point > r.retAt {
			t.Fatalf("%s: operation %d of the order, %+v: its linearization point %v is outside the operation, want it between the call and the return", what, k+1, h.Operation(i), c.Point)
		}
		if k > 0 && c.Point < h.Calls[h.Order[k-1]].Point {
			t.Fatalf("%s: operation %d of the order, %+v: its linearization point %v is before the previous operation's %v, want ascending points", what, k+1, h.Operation(i), c.Point, h.Calls[h.Order[k-1]].Point)
		}
	}
	if i := slices.IndexFunc(h.Calls, func(c Call) bool { return c.Rank == 0 && !c.r.pending() }); i >= 0 {
		t.Fatalf("%s: the order lacks %+v, want every finished operation in it", what, h.Operation(i))
	}
}

func TestTheOrderOfAKeyExplainsItsResults(t *testing.T) {
	for seed := range uint64(30) {
		t.Run(fmt.Sprint("seed ", seed), func(t *testing.T) {
			h := keyHistory(register(rand.New(rand.NewPCG(seed, 1)), 4, 2, 80, seed%2 == 0, false), "key0")
			if h.Linearizable != Yes {
				t.Fatalf("linearizable is %s (%s), want yes", h.Linearizable, h.Reason)
			}
			checkOrder(t, "key0", h)
		})
	}
}

func TestTruncatedKeyHistoryIsStillOrdered(t *testing.T) {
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
	if h.Linearizable != Yes {
		t.Fatalf("linearizable: got %v (%s), want %v", h.Linearizable, h.Reason, Yes)
	}
	expect.Equal(t, "Truncated with more than maxKeyOperations", h.Truncated, true)
	if len(h.Calls) < maxKeyOperations {
		t.Errorf("operations kept: got %v, want at least %v", len(h.Calls), maxKeyOperations)
	}
	checkOrder(t, "key x", h)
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
		want, _ := linearize(firstKeyOps(j), finalSteps, nil)
		if h.Linearizable != map[porcupine.CheckResult]Answer{porcupine.Ok: Yes, porcupine.Illegal: No}[want] {
			t.Fatalf("seed %d: linearizable is %s (%s), want it to agree with Porcupine's %s", seed, h.Linearizable, h.Reason, want)
		}
		if h.Linearizable == Yes {
			checkOrder(t, fmt.Sprint("seed ", seed), h)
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
		got, _ := linearize(relaxed, finalSteps, nil)
		if strings.Contains(h.Reason, "nearest operations are marked") {
			t.Fatalf("seed %d, proof %v (%s): it only marks the nearest operations, want a counterexample", seed, h.Proof, h.Reason)
		}
		if got != porcupine.Illegal {
			t.Fatalf("seed %d, proof %v (%s): Porcupine's verdict on the proof alone: got %v, want %v", seed, h.Proof, h.Reason, got, porcupine.Illegal)
		}
		if len(h.Proof) > most {
			t.Fatalf("seed %d, proof %v (%s): got %d operations, want at most %v", seed, h.Proof, h.Reason, len(h.Proof), most)
		}
	}
	for words, n := range rules {
		if n == 0 {
			t.Errorf("no random history's reason contains %q, want each kind of proof covered; the counts are %v", words, rules)
		}
	}
}

func TestAProofInALongHistoryIsReduced(t *testing.T) {
	for name, prefix := range map[string]string{"short values": "", "long values": "a value that is longer than a preview "} {
		t.Run(name, func(t *testing.T) {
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
			h := keyHistory(p.j, "x")
			expect.Equal(t, "linearizable when Gets return a, a, b, b, a during one Put of each", h.Linearizable, No)
			expect.DeepEqual(t, "operations in the proof (the Gets are 302 to 306) with the reason "+h.Reason, h.Proof, []int{303, 305, 306})
		})
	}
}

// tooManyOrders returns a history that the searches can't decide. Its concurrent Appends are all equal, so any subset of
// them could begin the Get's result, which has one too many.
func tooManyOrders() *play {
	const appends = 30
	p := led()
	for c := kv.ClientID(1); c <= appends; c++ {
		p.invoke(c, app("x", "a"))
	}
	for c := kv.ClientID(1); c <= appends; c++ {
		p.result(c, "")
	}
	p.invoke(1, get("x"))
	p.result(1, strings.Repeat("a", appends+1))
	return p
}

func TestKeySearchGivesUpOnManyConcurrentAppends(t *testing.T) {
	h := keyHistory(tooManyOrders().j, "x")
	expect.Equal(t, "linearizable with 30 equal concurrent Appends", h.Linearizable, Unknown)
	expect.DeepEqual(t, "order after giving up", h.Order, nil)
	expect.DeepEqual(t, "proof after giving up", h.Proof, nil)
}
