package history

import (
	"fmt"
	"math/rand/v2"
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
