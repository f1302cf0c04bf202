package history

import (
	"fmt"
	"math/rand/v2"
	"slices"
	"strings"
	"testing"

	"raftarium/internal/testutil/expect"
	"raftarium/internal/testutil/slow"
	"raftarium/netsim/cluster/check"
)

func TestLaterWritesDoNotChangeTheReason(t *testing.T) {
	var later strings.Builder
	for i := range 20 {
		fmt.Fprintf(&later, "late%d %d - put x %[2]d\n", i, 100+i)
	}
	for writes := 2; writes < 8; writes++ {
		var text strings.Builder
		for i := range writes {
			fmt.Fprintf(&text, "c1 %d %d put x %d\n", 2*i, 2*i+1, i)
		}
		text.WriteString("c2 50 51 get x -> 0\nc1 52 53 put x 0\n")
		want := answer(t, text.String()).Reason
		if got := answer(t, text.String()+later.String()).Reason; got != want {
			t.Errorf("stale read after %d writes: 20 later writes change the reason:\n got %q\nwant %q", writes, got, want)
		}
	}
}

func TestALongHistoryGetsAReason(t *testing.T) {
	slow.Test(t, "judges long histories")
	var text strings.Builder
	for i := range 300 {
		fmt.Fprintf(&text, "c1 %d %[1]d.1 put x %[1]d\nc2 %[1]d.2 %[1]d.3 get x -> %d\n", i, min(i, 70))
	}
	h, err := ReadLong(text.String())
	if err != nil {
		t.Fatalf("ReadLong of 600 operations: %v", err)
	}
	const want = "can return only 71, not 70"
	a := h.Check()
	expect.Len(t, "results in the proof", a.Proof, 1)
	expect.Contains(t, "reason", a.Reason, want)
}

func TestReadLongRefusesTooManyOperations(t *testing.T) {
	slow.Test(t, "reads a long history")
	_, err := ReadLong(strings.Repeat("c 0 1 put x 1\n", maxLongOps+1))
	if err == nil || !strings.HasPrefix(err.Error(), "line 10001: ") {
		t.Errorf("ReadLong with one operation too many: got the error %v, want one in line 10001", err)
	}
}

// rounds returns a history of a Put and a Get in each round. The Get of the round stale returns the
// previous value. The values repeat after so many rounds.
func rounds(n, stale, values int) string {
	var text strings.Builder
	for i := range n {
		read := i
		if i == stale {
			read--
		}
		fmt.Fprintf(&text, "w %d %[1]d.1 put x %d\nr %[1]d.2 %[1]d.3 get x -> %[3]d\n", 10+i, 100+i%values, 100+read%values)
	}
	return text.String()
}

func TestStaleReadIsFoundInAHistoryTooHardForAFullSearch(t *testing.T) {
	slow.Test(t, "judges long histories")
	const limit = fullBudget / 100
	for _, c := range []struct {
		name, text string
		want       check.Answer
	}{
		{"early stale read of a repeated value", overlapping(2, "put") + rounds(400, 10, 5), check.No},
		{"late stale read after many overlaps", overlapping(30, "put") + rounds(400, 390, 400), check.No},
		{"valid with repeated values", overlapping(2, "put") + rounds(400, -1, 5), check.Unknown},
		{"valid with many overlaps", overlapping(30, "put") + rounds(400, -1, 400), check.Unknown},
	} {
		t.Run(c.name, func(t *testing.T) {
			h, err := ReadLong(c.text)
			if err != nil {
				t.Fatalf("ReadLong: %v", err)
			}
			a := h.checkWithin(limit)
			expect.Equal(t, "linearizable within 1% of the search budget", a.Linearizable, c.want)
			if c.want == check.No {
				expect.Len(t, "results in the proof", a.Proof, 1)
			} else if len(a.Proof) == 1 {
				t.Errorf("operation %d is blamed, want no proof against a valid history", a.Proof[0])
			}
		})
	}
}

// sequential returns a history without overlaps, in which each write is followed by a Get of its key. The Get after
// write number wrong returns a value that the key doesn't have.
func sequential(random *rand.Rand, writes, keys, wrong int) string {
	var text strings.Builder
	values := make([]string, keys)
	for i := range writes {
		key := random.IntN(keys)
		value := fmt.Sprint(1 + random.IntN(3))
		write := fmt.Sprintf("put k%d %s", key, value)
		switch random.IntN(3) {
		case 0:
			write = fmt.Sprintf("append k%d %s", key, value)
			value = values[key] + value
		case 1:
			write = fmt.Sprintf("cas k%d %q %s -> ok", key, values[key], value)
		}
		values[key] = value

		if i == wrong {
			value += "1"
		} else if random.IntN(100) == 0 {
			value = "?"
		}
		fmt.Fprintf(&text, "c1 %d %d %s\nc1 %[2]d %[4]d get k%d -> %s\n", 2*i, 2*i+1, write, 2*i+2, key, value)
	}
	return text.String()
}

// The rule: the work for a history without overlaps is proportional to its length, whatever its keys and its verdict.
func TestAHistoryWithoutOverlapsAlwaysGetsItsAnswer(t *testing.T) {
	random := rand.New(rand.NewPCG(5, 5))
	writes := slow.Count(200, 1500)
	limit := fullBudget / maxLongOps * budget(2*writes)
	for _, keys := range []int{1, 4, 50} {
		for wrong, want := range map[int]check.Answer{-1: check.Yes, writes - 2: check.No} {
			t.Run(fmt.Sprintf("%d keys, linearizable %s", keys, want), func(t *testing.T) {
				h, err := ReadLong(sequential(random, writes, keys, wrong))
				if err != nil {
					t.Fatalf("ReadLong: %v", err)
				}
				a := h.checkWithin(limit)
				expect.Equal(t, "linearizable", a.Linearizable, want)
				expect.Equal(t, "the verdict and all results are decided within the budget", a.Decided(), true)
				for _, o := range a.Finals {
					expect.Equal(t, "all final values of "+o.Key+" are listed", o.Complete, true)
				}
				if want == check.Yes {
					expect.Len(t, "results in a proof against a valid history", a.Proof, 0)
					return
				}
				expect.Len(t, "results in the proof", a.Proof, 1)
				expect.Equal(t, "the proof is minimal", a.Minimal, true)
				expect.Contains(t, "reason", a.Reason, "can return only")
			})
		}
	}
}

func TestALongProofShowsItsEndAndACount(t *testing.T) {
	a := &Answer{History: answer(t, rounds(50, -1, 50)).History, Linearizable: check.No}
	for i := range 50 {
		a.Proof = append(a.Proof, 2*i+1)
	}
	lines := a.Explanation(6)
	if len(lines) != 11 {
		t.Fatalf("the explanation of a 50-result proof has %d lines, want 11:\n%s", len(lines), strings.Join(lines, "\n"))
	}
	expect.Equal(t, "the line after the heading", lines[1], "  42 earlier results, and")
	expect.Contains(t, "the last line", lines[9], "=149")
}

// tiedOperations returns a few operations whose times often coincide.
func tiedOperations(random *rand.Rand) (ops []Op) {
	for line := range 2 + random.IntN(6) {
		o := Op{Line: line, Client: fmt.Sprint("c", random.IntN(2)), Key: fmt.Sprint("k", random.IntN(2)), Start: Time(random.IntN(4))}
		o.End = []Time{o.Start, o.Start + 1, o.Start + 1, o.Start + 2, Never}[random.IntN(5)]
		ops = append(ops, o)
	}
	return ops
}

func TestKeysInCyclesAgreesWithAComparisonOfAllPairs(t *testing.T) {
	random := rand.New(rand.NewPCG(6, 1))
	for range 3000 {
		ops := tiedOperations(random)
		got := keysInCycles(ops)
		want := map[string]bool{}
		for _, a := range ops {
			leaves := slices.ContainsFunc(ops, func(o Op) bool { return a.touches(&o) && o.Key != a.Key })
			for _, b := range ops {
				arrives := slices.ContainsFunc(ops, func(o Op) bool { return o.touches(&b) && o.Key != b.Key })
				meet := a.Key == b.Key && a.End == b.Start && a.Client != b.Client
				want[a.Key] = want[a.Key] || (leaves && arrives && meet)
			}
		}
		for key := range want {
			if got[key] != want[key] {
				t.Fatalf("%#v: %s may be in a cycle: got %t, want %t", ops, key, got[key], want[key])
			}
		}
	}
}

func TestOverlapOfOneClientAgreesWithAComparisonOfAllPairs(t *testing.T) {
	random := rand.New(rand.NewPCG(6, 2))
	for range 3000 {
		ops := tiedOperations(random)
		overlap := func(i, k int) bool {
			a, b := &ops[i], &ops[k]
			return i != k && a.Client == b.Client && !a.Pending() && !b.Pending() && !a.precedes(b) && !b.precedes(a)
		}
		want := false
		for i := range ops {
			for k := range i {
				want = want || overlap(i, k)
			}
		}
		if i, k := overlapOfOneClient(ops); overlap(i, k) != want || (i != k) != want {
			t.Fatalf("%#v: got the operations %d and %d, want an overlap: %t", ops, i, k, want)
		}
	}
}

func TestPointsMeetADeadlineFarAhead(t *testing.T) {
	ops := slices.Repeat([]Op{{End: 1000 * unit}}, 2*pointsAhead)
	ops[len(ops)-1].End = unit
	steps := make([]Step, len(ops))
	for i := range steps {
		steps[i].Op = i
	}
	spreadPoints(steps, ops, unit)
	for i := 1; i < len(steps); i++ {
		if point := steps[i].Point; point <= steps[i-1].Point || point > unit {
			t.Fatalf("point %d is %v, want it after %v, and at most 1", i, point, steps[i-1].Point)
		}
	}
}

func TestTheOrderOfManyAppendsShowsOnlyTheEndOfEachValue(t *testing.T) {
	var text strings.Builder
	for i := range 200 {
		fmt.Fprintf(&text, "c1 %d %d append x ä%03d\n", 2*i, 2*i+1, i)
	}
	a := answer(t, text.String())
	last := a.Order[199].Value
	expect.Contains(t, "the value after the last step", last, "…", "ä198ä199")
	expect.Equal(t, "the value after the last step has its beginning", strings.Contains(last, "ä000"), false)
	expect.Contains(t, "the final value", a.Finals[0].Values[0], "ä000", "ä199")
}

// The time per operation should be about the same at both lengths.
func BenchmarkOneClient(b *testing.B) {
	for _, ops := range []int{1000, maxLongOps} {
		for _, keys := range []int{1, ops / 2} {
			text := sequential(rand.New(rand.NewPCG(5, 5)), ops/2, keys, -1)
			b.Run(fmt.Sprintf("%d operations on %d keys", ops, keys), func(b *testing.B) {
				h, err := ReadLong(text)
				if err != nil {
					b.Fatalf("ReadLong: %v", err)
				}
				for b.Loop() {
					h.Check().Explanation(6)
				}
			})
		}
	}
}
