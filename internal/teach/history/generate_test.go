package history

import (
	"regexp"
	"strings"
	"testing"

	"raftarium/internal/testutil/expect"
	"raftarium/internal/testutil/slow"
)

func TestAGeneratedAnswerRefersToOperationsAndNotToTimes(t *testing.T) {
	position := regexp.MustCompile(`(column|time) \d`)
	for number := range uint64(slow.Count(24, 600)) {
		a := Generate(number)
		text := strings.Join(a.Explanation(10), "\n")
		if position.MatchString(text) || !strings.Contains(text, "Get(x)") {
			t.Fatalf("question %d:\n%sgot the explanation\n%s\nwant operations, without columns or times", number, a.Text, text)
		}
	}
}

func TestEqualOperationsInAGeneratedHistoryGetOrdinals(t *testing.T) {
	h, err := Read("C1: |-Wx1-| |-Rx2-| |-Rx1-| |-Rx1-|\nC2:   |-Rx1-|\n")
	if err != nil {
		t.Fatalf("reading the diagram: %v", err)
	}
	h.generated = true
	var got []string
	for i := range h.Ops {
		got = append(got, h.describe(i))
	}
	want := []string{"C1's Put(x,1)", "C1's Get(x)=2", "C1's second Get(x)=1", "C1's third Get(x)=1", "C2's Get(x)=1"}
	expect.DeepEqual(t, "the names of the operations in\n"+h.Text, got, want)
}
