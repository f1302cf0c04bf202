package history

import (
	"fmt"
	"math/rand/v2"
	"strings"
	"testing"

	"raftarium/internal/testutil/expect"
	"raftarium/internal/testutil/slow"
)

// The rule: adding one number to all times changes only the printed times, which stay exact.
func TestUnixTimestampsGiveTheSameVerdictAsSmallTimes(t *testing.T) {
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
		if got.Linearizable != want.Linearizable {
			t.Fatalf("got the verdict %q, want %q as with small times, for\n%s", got.Verdict(), want.Verdict(), large)
		}
		if !Is(large) {
			t.Fatalf("Is(%q) = false, want it recognized as a history", large)
		}
		for i, o := range got.Ops {
			if times := got.FormatTime(o.Start) + " " + got.FormatTime(o.End); times != written[i] {
				t.Fatalf("operation %d: FormatTime gives %s, want %s as written in\n%s", i, times, written[i], got.Text)
			}
		}
	}
}

func TestLargeTimesCountFromTheEarliestAndPrintAsWritten(t *testing.T) {
	a := answer(t, "c2 1700000000030 - append x 2\nc1 1700000000001 1700000000020 put x 1\nc3 1700000000021 1700000000022 get x -> \"\"")
	expect.Equal(t, "operations (client, start, end), counted from 1700000000001", table(a.History), "c2 29 - Append(x,2)\nc1 0 19 Put(x,1)\nc3 20 21 Get(x)=\"\"\n")
	expect.Contains(t, "answer", said(a), "from time 1700000000021 to 1700000000022")

	longest := answer(t, "c1 1700000000000000000 1700000000000000002 put x 1\nc2 1700004000000000000 - put x 2\nc3 1700004000000000000 1700004000000000000.5 get x -> 2")
	expect.Contains(t, "answer for the longest time span", said(longest), "At time 1700000000000000001,", "At time 1700004000000000000.")
	if got := table(answer(t, "c1 1700000000.250000000 1700000001 put x 1").History); got != "c1 1700000000.25 1700000001 Put(x,1)\n" {
		t.Errorf("a Put in Unix seconds is read as %q, want the unshifted times 1700000000.25 and 1700000001", got)
	}
}

func TestTimesThatDoNotFitAreRefusedWithTheReason(t *testing.T) {
	for text, want := range map[string]string{
		"c1 1700000000000000000 1700004000000000001 put x 1":     "line 1: the time 1700004000000000001 is too long after 1700000000000000000",
		"c1 1700000000000000 - put x 1\nc2 1700000000 - put x 2": "line 1: the time 1700000000000000 is too long after 1700000000 in line 2",
		"c1 1700000000.1234567891 1700000001 put x 1":            "at most 19 digits and 9 decimals",
		"c1 17000000000000000000 17000000000000000001 put x 1":   "at most 19 digits",
		"c1 1700000000020 1700000000001 put x 1":                 "before the start 1700000000020",
		"c1 0.0000001 4000000001 put x 1":                        "at most 4000000000 units",
		"c1 1735729200000 - Wx1\nc2 1735729201.1234567 - Wx2":    "line 2: the time 1735729201.1234567 looks like Unix seconds, but 1735729200000 in line 1",
		"c1 0 1 Wx0\nc1 1735729200 1735729200500 Wx1":            "line 2: the time 1735729200 looks like Unix seconds",
	} {
		if _, err := Read(text); err == nil || !strings.Contains(err.Error(), want) {
			t.Errorf("Read(%q): got the error %v, want one containing %q", text, err, want)
		}
	}
}

// Moving the decimal point of all times keeps the verdict, and every digit is printed as it was written.
func TestUpToNineDecimalsAreNeverRounded(t *testing.T) {
	random := rand.New(rand.NewPCG(2, 2))
	for range slow.Count(100, 2000) {
		decimals := 1 + random.IntN(9)
		whole := []uint64{0, 1_735_729_200, 1_735_729_200_000}[random.IntN(3)]
		scaled := func(digit int) string { return fmt.Sprintf("%d.%0*d", whole, decimals, digit) }
		var plain, precise string
		var written []string
		for client := range 2 + random.IntN(4) {
			start := 1 + random.IntN(7)
			end := start + random.IntN(3)
			operation := fmt.Sprint([]string{"Wx", "Rx"}[client%2], 1+random.IntN(2))
			plain += fmt.Sprintf("c%d %d %d %s\n", client, start, end, operation)
			precise += fmt.Sprintf("c%d %s %s %s\n", client, scaled(start), scaled(end), operation)
			written = append(written, scaled(start)+" "+scaled(end))
		}

		want, got := answer(t, plain), answer(t, precise)
		if got.Linearizable != want.Linearizable {
			t.Fatalf("got the verdict %q, want %q as with whole-number times, for\n%s", got.Verdict(), want.Verdict(), precise)
		}
		for i, o := range got.Ops {
			if times := got.FormatTime(o.Start) + " " + got.FormatTime(o.End); times != written[i] {
				t.Fatalf("operation %d: FormatTime gives %s, want %s as written in\n%s", i, times, written[i], got.Text)
			}
		}
		for _, s := range got.Order {
			if o := got.Ops[s.Op]; s.Point < o.Start || s.Point > o.End {
				t.Fatalf("operation %d: got the linearization point %s, want one within %s in\n%s", s.Op, got.FormatTime(s.Point), written[s.Op], precise)
			}
		}
	}
}

func TestUnusualTimesAndDatesKeepTheirMeaning(t *testing.T) {
	for text, want := range map[string]Time{
		"c1 2.000001000 3 put x 1":                              2_000_001,
		"c1 1700000000 90000000000 Wx1\nc1 1700000000000 - Wx2": 0, // nanoseconds since the program started
		"Recorded 2025-01-01 11:00\nc1 1 2 put x 1":             1_000_000,
		`c1 1 2 put x "2025-01-01T11:00:00Z"`:                   1_000_000,
		"c1 1 2 put x 1 # 2025-01-01T11:00:00Z":                 1_000_000,
	} {
		if got := answer(t, text).Ops[0].Start; got != want {
			t.Errorf("the first operation of %q starts at time %v, want %v", text, got, want)
		}
	}
}
