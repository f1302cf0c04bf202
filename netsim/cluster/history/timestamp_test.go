package history

import (
	"fmt"
	"math/rand/v2"
	"strings"
	"testing"

	"raftarium/internal/testutil/slow"
)

// The rule: adding one number to all times changes only the printed times, which stay exact.
func TestUnixTimesGiveTheAnswerOfSmallOnes(t *testing.T) {
	random := rand.New(rand.NewPCG(1, 1))
	origins := []uint64{999_999_999_999, 1_700_000_000_001, 1_700_000_000_000_001, 1_700_000_000_000_000_001, 9_999_999_999_999_999_000}
	for range slow.Count(100, 2000) {
		origin := origins[random.IntN(len(origins))]
		var small, large string
		var written []string
		for client := range 2 + random.IntN(4) {
			start := random.Uint64N(8)
			end := start + 1 + random.Uint64N(4)
			operation := fmt.Sprint([]string{"put x ", "get x -> "}[min(client, random.IntN(2))], 1+random.IntN(2))
			small += fmt.Sprintf("c%d %d %d.5 %s\n", client, start, end, operation)
			large += fmt.Sprintf("c%d %d %d.5 %s\n", client, origin+start, origin+end, operation)
			written = append(written, fmt.Sprintf("%d %d.5", origin+start, origin+end))
		}

		want, got := answer(t, small), answer(t, large)
		if got.Linearizable != want.Linearizable || !Is(large) {
			t.Fatalf("got %q, want %q for\n%s", got.Verdict(), want.Verdict(), large)
		}
		for i, o := range got.Ops {
			if times := got.FormatTime(o.Start) + " " + got.FormatTime(o.End); times != written[i] {
				t.Fatalf("got the times %s, want %s", times, written[i])
			}
		}
	}
}

func TestLargeTimesCountFromTheEarliestAndPrintAsWritten(t *testing.T) {
	a := answer(t, "c2 1700000000030 - append x 2\nc1 1700000000001 1700000000020 put x 1\nc3 1700000000021 1700000000022 get x -> \"\"")
	if got, want := table(a.History), "c2 29 - Append(x,2)\nc1 0 19 Put(x,1)\nc3 20 21 Get(x)=\"\"\n"; got != want {
		t.Errorf("got\n%swant\n%s", got, want)
	}
	if want := "from time 1700000000021 to 1700000000022"; !strings.Contains(said(a), want) {
		t.Errorf("got %q, want %q in it", said(a), want)
	}

	longest := answer(t, "c1 1700000000000000000 1700000000000000002 put x 1\nc2 1700004000000000000 - put x 2\nc3 1700004000000000000 1700004000000000000.5 get x -> 2")
	for _, want := range []string{"At time 1700000000000000001,", "At time 1700004000000000000."} {
		if !strings.Contains(said(longest), want) {
			t.Errorf("got %q, want %q in it", said(longest), want)
		}
	}
	if got := table(answer(t, "c1 1700000000.250000000 1700000001 put x 1").History); got != "c1 1700000000.25 1700000001 Put(x,1)\n" {
		t.Errorf("got %q, want seconds that count from 0", got)
	}
}

func TestTimesThatDoNotFitAreRefusedWithTheReason(t *testing.T) {
	for text, want := range map[string]string{
		"c1 1700000000000000000 1700004000000000001 put x 1":             "line 1: the time 1700004000000000001 is too long after 1700000000000000000",
		"c1 1700000000000000 - put x 1\nc2 1700000000 - put x 2":         "line 1: the time 1700000000000000 is too long after 1700000000 in line 2",
		"c1 1700000000.123456789 1700000001 put x 1":                     "more than 6 decimals",
		"c1 17000000000000000000 17000000000000000001 put x 1":           "more than 19 digits",
		"c1 1700000000020 1700000000001 put x 1":                         "the end 1700000000001 is before the start 1700000000020",
		"c1,1.7E+12,1.7E+12,put x 1":                                     "has an exponent",
		"c1 1700000000001ms 1700000000020 put x 1":                       "a number without a unit",
		"c1 0 1 put x 1\nc1 2.0000001 2.0000002 get x -> 1 # very close": "line 2: the time \"2.0000001\" has more than 6 decimals",
	} {
		if _, err := Read(text); err == nil || !strings.Contains(err.Error(), want) {
			t.Errorf("%q gives %v, want %q", text, err, want)
		}
	}
}
