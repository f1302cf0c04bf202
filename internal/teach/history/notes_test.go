package history

import (
	"fmt"
	"math/rand/v2"
	"strings"
	"testing"

	"raftarium/internal/testutil/expect"
	"raftarium/netsim/cluster/check"
)

const statusAdvice = "If that word is a status"

// The rule: a history that has a status after each value never gets an answer without a note on statuses.
func TestStatusesThatAreReadAsValuesAlwaysGetANote(t *testing.T) {
	random := rand.New(rand.NewPCG(7, 7))
	pick := func(words ...string) string { return words[random.IntN(len(words))] }
	for range 300 {
		var text string
		for i := range 1 + random.IntN(5) {
			end := fmt.Sprint(2*i + 1)
			operation := pick("write", "put", "append") + " " + pick("3", "4", "-1", "2.5")
			status := pick("ok", "OK", ":ok", "done", "success", "fail", ":info", "timeout", "unknown", "ErrMaybe")
			switch {
			case i > 0 && random.IntN(2) == 0:
				operation = "read " + pick("3", "4", "nil")
				status = "ok"
			case random.IntN(5) == 0:
				end = "-"
			}
			text += fmt.Sprintln("p1", 2*i, end, operation, status)
		}

		got := said(answer(t, text))

		if !strings.Contains(got, statusAdvice) {
			t.Fatalf("the history\n%sgets the answer\n%s\nwant a note with %q", text, got, statusAdvice)
		}
		if strings.Contains(got, "`initial") {
			t.Fatalf("the history\n%sgets the answer\n%s\nwant no advice to make a status the initial value", text, got)
		}
	}
}

func TestRealKeysAndValuesGetNoNoteOnStatuses(t *testing.T) {
	for _, text := range []string{
		"c1 0 1 put x ok\nc2 2 3 get x ok",
		"c1 0 1 put 3 ok\nc2 2 3 put 4 red",
		"c1 0 1 put 3 4 ok\nc2 2 3 get 3 4 ok",
		"c1 0 1 write ok\nc2 2 3 read ok",
		"c1 0 1 get 3 ?",
		"c1 0 1 get 3 nil",
	} {
		if got := said(answer(t, text)); strings.Contains(got, statusAdvice) {
			t.Errorf("the history\n%s\ngets the answer\n%s\nwant no note on statuses", text, got)
		}
	}
}

func TestFollowingTheNoteOnStatusesGivesTheRightAnswer(t *testing.T) {
	for _, c := range []struct {
		text, corrected string
		before, after   check.Answer
	}{
		{
			text:      "p1 1 2 write 3 ok\np2 3 4 write 4 ok\np3 5 6 read 3 ok\np1 7 8 write 5 timeout",
			corrected: "keys none\np1 1 2 write 3\np2 3 4 write 4\np3 5 6 read 3\np1 7 - write 5",
			before:    check.Yes, after: check.No,
		},
		{
			text:      "p1 1 2 write 4 timeout\np2 3 4 read 4 ok",
			corrected: "keys none\np1 1 - write 4\np2 3 4 read 4",
			before:    check.No, after: check.Yes,
		},
	} {
		a := answer(t, c.text)
		expect.Equal(t, fmt.Sprintf("the verdict on %q", c.text), a.Linearizable, c.before)
		expect.Contains(t, fmt.Sprintf("the answer to %q", c.text), said(a), "remove the statuses", "`keys none`", "write - as its end")
		expect.Equal(t, fmt.Sprintf("the verdict on %q", c.corrected), answer(t, c.corrected).Linearizable, c.after)
	}
}

// The rule: a note on another reading gives the verdict that the user gets after switching to that reading.
func TestAnotherReadingGetsTheSameBudget(t *testing.T) {
	random := rand.New(rand.NewPCG(8, 8))
	for range 300 {
		var text string
		for client := range 8 {
			start := random.IntN(6)
			operation := []string{"put k /", "get k -> /"}[client%2]
			text += fmt.Sprintf("c%d %d %d %s%d\n", client, start, start+1+random.IntN(6), operation, random.IntN(3))
		}
		h, err := Read(text)
		if err != nil {
			t.Fatalf("reading the history: %v in:\n%s", err, text)
		}
		limit := budget(random.IntN(2000))

		got := said(h.checkWithin(limit))

		// Every value has a slash, so both readings need the same work.
		if strings.Contains(got, "without such punctuation") {
			t.Fatalf("with a budget of %d, the history\n%sgets the answer\n%s\nwant no note on another verdict", limit, text, got)
		}
	}
}

func TestPunctuationInKeysGetsANoteOnlyIfItTellsKeysApart(t *testing.T) {
	expect.Len(t, "notes on the key /k", answer(t, "c1 0 1 put /k 1\nc2 2 3 get /k 1").Notes, 0)
	got := said(answer(t, "c1 0 1 put /k 1\nc2 2 3 get k 1"))
	expect.Contains(t, "the answer with the keys /k and k", got, "without such punctuation, the history is linearizable")
}
