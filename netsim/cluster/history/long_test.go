package history

import (
	"fmt"
	"strings"
	"testing"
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
