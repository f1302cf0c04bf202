package history

import (
	"fmt"
	"strings"
	"testing"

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
			t.Errorf("%d writes: got %q, want %q", writes, got, want)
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
		t.Fatal(err)
	}
	const want = "can return only 71, not 70"
	if a := h.Check(); len(a.Proof) != 1 || !strings.Contains(a.Reason, want) {
		t.Errorf("got %d results and %q, want one and %q", len(a.Proof), a.Reason, want)
	}

	_, err = ReadLong(strings.Repeat("c 0 1 put x 1\n", maxLongOps+1))
	if err == nil || !strings.HasPrefix(err.Error(), "line 10001: ") {
		t.Errorf("got %v, want an error in line 10001", err)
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

func TestAPartOfAHardHistoryDecidesIt(t *testing.T) {
	slow.Test(t, "judges long histories")
	const limit = fullBudget / 100
	for _, c := range []struct {
		name, text string
		want       check.Answer
	}{
		{"early stale read of a repeated value", rounds(400, 10, 5), check.No},
		{"late stale read after many overlaps", overlapping(30, "put") + rounds(400, 390, 400), check.No},
		{"valid with repeated values", rounds(400, -1, 5), check.Unknown},
		{"valid with many overlaps", overlapping(30, "put") + rounds(400, -1, 400), check.Unknown},
	} {
		h, err := ReadLong(c.text)
		if err != nil {
			t.Fatal(err)
		}
		a := h.checkWithin(limit)
		if a.Linearizable != c.want || (c.want == check.No) != (len(a.Proof) == 1) {
			t.Errorf("%s: got %s with the proof %v, want %s", c.name, a.Linearizable, a.Proof, c.want)
		}
	}
}

func TestALongProofShowsItsEndAndACount(t *testing.T) {
	a := &Answer{History: answer(t, rounds(50, -1, 50)).History, Linearizable: check.No}
	for i := range 50 {
		a.Proof = append(a.Proof, 2*i+1)
	}
	lines := a.Explanation(6)
	if len(lines) != 10 || lines[1] != "  42 earlier results, and" || !strings.Contains(lines[9], "=149") {
		t.Errorf("got %q, want a heading, a count and the last eight results", lines)
	}
}
