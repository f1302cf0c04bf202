package grade

import (
	"os"
	"strings"
	"testing"
)

func TestAnEarlierReleasesSolutionIsStillListedAsOurs(t *testing.T) {
	released, err := os.ReadFile("testdata/election-0.15.0.go.txt")
	if err != nil {
		t.Fatalf("reading the released solution: %v", err)
	}
	edited := strings.Replace(string(released), "n.term+1", "n.term+2", 1)

	for code, wantsListed := range map[string]bool{string(released): true, edited: false} {
		s := copyOf("ann", election, 30, ownWork)
		s.Exercises[0].code = fingerprintOf([][]byte{[]byte(code)})
		got := review{all: []Submission{s}}.equalCode()
		if isListed := len(got) == 1 && strings.HasSuffix(got[0], " "+election); isListed != wantsListed {
			t.Errorf("the solution of 0.15.0 (with n.term+1 changed to n.term+2: %t) gives the list of equal code %q, want it listed as ours: %t", code == edited, got, wantsListed)
		}
	}
}
