package history

import (
	"fmt"
	"math/rand/v2"
	"testing"

	"raftarium/internal/testutil/slow"
	"raftarium/kv"
	"raftarium/netsim/cluster/check"
)

// The judge of a run has its own model. Both must mean the same by each operation of the service.
func TestCheckAgreesWithTheSimulationsJudge(t *testing.T) {
	kinds := map[kv.Kind]Kind{kv.Get: Get, kv.Put: Put, kv.Append: Append, kv.CompareAndSwap: CAS}
	answers := map[check.Answer]int{}
	for seed := range uint64(slow.Count(600, 1000)) {
		r := rand.New(rand.NewPCG(seed, 3))
		value := func() string { return []string{"", "", "a", "b", "ab"}[r.IntN(5)] }
		j, h := check.New(check.Config{Servers: 1, KeepHistory: true}), &History{Keys: []string{"x"}, initial: map[string]state{}}
		open := map[kv.ClientID]int{}
		for at := range Time(12) {
			c := kv.ClientID(1 + r.IntN(3))
			if i, ok := open[c]; ok {
				o, result := &h.Ops[i], kv.Result{Value: []byte(value()), Swapped: r.IntN(2) == 0}
				o.End, o.Result = at, map[Kind]string{Get: string(result.Value), CAS: notSwapped}[o.Kind]
				if o.Kind == CAS && result.Swapped {
					o.Result = swapped
				}
				j.Returned(c, &result)
				delete(open, c)
				continue
			}
			swap := kv.Op{Kind: kv.CompareAndSwap, Old: value(), Value: value()}
			op := []kv.Op{swap, swap, swap, {Kind: kv.Get}, {Kind: kv.Put, Value: value()}, {Kind: kv.Append, Value: "b"}}[r.IntN(6)]
			op.Key, open[c] = "x", len(h.Ops)
			j.Invoked(c, op)
			h.Ops = append(h.Ops, Op{
				Client: fmt.Sprint(c), Start: at, End: Never, Kind: kinds[op.Kind], Key: op.Key, Value: op.Value, Old: op.Old, Version: noVersion,
			})
		}
		got, want := j.Final().Linearizable, h.Check().Linearizable
		if answers[want]++; got != want {
			t.Fatalf("seed %d: linearizable is %s for the judge and %s for Check, want them to agree on this history (client, start, end, operation):\n%s", seed, got, want, table(h))
		}
	}
	for _, verdict := range []check.Answer{check.Yes, check.No} {
		if answers[verdict] < 100 {
			t.Errorf("%d random histories have the verdict %q, want at least 100 to cover it", answers[verdict], verdict)
		}
	}
}
