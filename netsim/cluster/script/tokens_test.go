package script

import (
	"fmt"
	"testing"

	"raftarium/internal/testutil/expect"
)

func TestTokensAreDistinctAndReadBack(t *testing.T) {
	for n, want := range map[int]string{1: "A", 26: "Z", 27: "Aa", 53: "Ba", 702: "Zz", 703: "Aaa"} {
		if got := Token(n); got != want {
			t.Errorf("Token(%d) = %q, want %q", n, got, want)
		}
	}
	for n := range 20_000 {
		if got := tokenNumber(Token(n)); got != n {
			t.Fatalf("tokenNumber(%q) = %d, want %d, the number that gives this token", Token(n), got, n)
		}
	}
}

func TestInvalidTokensHaveTheNumberZero(t *testing.T) {
	for _, text := range []string{"a", "AB", "A1", "Ä", "Aaaaaaa"} {
		expect.Equal(t, fmt.Sprintf("tokenNumber(%q)", text), tokenNumber(text), 0)
	}
}
