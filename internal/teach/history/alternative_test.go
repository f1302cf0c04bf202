package history

import (
	"fmt"
	"math/rand/v2"
	"strings"
	"testing"

	"raftarium/internal/testutil/expect"
	"raftarium/netsim/cluster/check"
)

// The rule: a small budget alone never makes two readings differ.
func TestAnotherReadingGetsTheSameBudget(t *testing.T) {
	random := rand.New(rand.NewPCG(8, 8))
	for range 300 {
		var text string
		for client := range 8 {
			start := random.IntN(6)
			operation := []string{"put k /", "get k -> /"}[client%2]
			text += fmt.Sprintf("c%d %d %d %s%d\n", client, start, start+1+random.IntN(6), operation, 1+random.IntN(3))
		}
		h, err := Read(text)
		if err != nil {
			t.Fatalf("reading the history: %v in:\n%s", err, text)
		}
		limit := budget(random.IntN(2000))

		got := said(h.checkWithin(limit))

		// Every value has a slash, so both readings need the same work.
		if strings.Contains(got, "remove the punctuation") {
			t.Fatalf("with a budget of %d, the history\n%sgets the answer\n%s\nwant no refusal", limit, text, got)
		}
	}
}

func TestPunctuationInKeysIsRefusedOnlyIfItTellsKeysApart(t *testing.T) {
	expect.Len(t, "notes on the key /k", answer(t, "c1 0 1 put /k 1\nc2 2 3 get /k 1").Notes, 0)
	got := said(answer(t, "c1 0 1 put /k 1\nc2 2 3 get k 1"))
	expect.Contains(t, "the answer with the keys /k and k", got, "remove the punctuation")
}

// Each row has an ambiguous text, its ambiguous line, and two ways to resolve it as the advice says.
func TestAnAmbiguousLineIsRefusedUntilItIsRewritten(t *testing.T) {
	const stale = "a 1 2 write 7 ok\nb 3 4 write 8 ok\na 5 6 read 7 ok"
	for _, c := range []struct {
		text    string
		line    int
		yes, no []string // replacements
	}{
		{"C1: |-Wx1-|\nC2:  |-Rx0-|", 2, []string{"C1", "initial x 0\nC1"}, []string{"C1", "initial x \"\"\nC1"}},
		{"|-R0-| |-W1-| |-W0-|", 1, []string{"|-R", "initial 0\n|-R"}, []string{"|-R", "initial \"\"\n|-R"}},
		{"|-Ax1-| |-Rx01-|", 1, []string{"|-A", "initial x 0\n|-A"}, []string{"|-A", "initial x \"\"\n|-A"}},
		{"c1 0 1 cas x 5 1 -> ok", 1, []string{"c1", "initial x 5\nc1"}, []string{"c1", "initial x \"\"\nc1"}},
		{"|-Rx0-| |-Rynil-| |-Wy0-| |-Ry0-|", 1, []string{"|-Rx", "initial x 0\n|-Rx"}, []string{"|-Rx", "initial x \"\"\n|-Rx"}},
		{stale, 1, []string{"a 1", "initial 7 \"\"\na 1"}, []string{"a 1", "keys none\na 1", " ok", ""}},
		{"a 1 2 write p info\nb 3 4 read p ok", 1, []string{"a 1 2", "keys none\na 1 -", " info", "", " ok", ""}, []string{"a 1", "initial p \"\"\na 1"}},
		{"|--Aab--------| |--Acd--| |--Rcd--|", 1, []string{"Aab--------", "Append(a,b)"}, []string{"|--Aab", "keys none\n|--Aab"}},
		{"c1 0 1 put x 1,500 -> OK\nc2 2 3 get x -> 1,500", 1, []string{"1,500", `"1,500"`}, []string{"1,500", "1 v500"}},
		{"|-put x 1--slow-| |-get x 1-|", 1, []string{"--slow", ""}, []string{"1--slow", `"1--slow"`}},
	} {
		a := answer(t, c.text)
		expect.Equal(t, fmt.Sprintf("%q is ambiguous", c.text), a.Refused, true)
		expect.Equal(t, fmt.Sprintf("the verdict on %q", c.text), a.Linearizable, check.Unknown)
		expect.Contains(t, fmt.Sprintf("the reason for %q", c.text), a.Reason, fmt.Sprintf("Line %d is", c.line))
		for want, edits := range map[check.Answer][]string{check.Yes: c.yes, check.No: c.no} {
			resolved := strings.NewReplacer(edits...).Replace(c.text)
			expect.Equal(t, fmt.Sprintf("the verdict on %q", resolved), answer(t, resolved).Linearizable, want)
		}
	}
}

func TestTextThatCannotChangeTheAnswerIsNoReasonToRefuse(t *testing.T) {
	for text, want := range map[string]check.Answer{
		"C1: |-Wx1-|\nC2:         |-Rx2-| |-Wx2-|":                   check.No,
		"|-Wxa-| |-Wyb-| |-Rxa-|":                                    check.Yes,
		"|-Wx1-| |-Rx0-|":                                            check.No,
		"c1 0 1 put x ok\nc2 2 3 get x ok":                           check.Yes,
		"c1 0 1 put j pending\nc1 2 3 put j done\nc2 4 5 get j -> ?": check.Yes,
		"c1 0 1 Put(x,1,v0) -> OK\nc2 2 3 Put(x,2,v0) -> OK":         check.No,
		"c1 0 1 put x 50%\nc2 2 3 get x ?":                           check.Yes,
	} {
		a := answer(t, text)
		expect.Equal(t, fmt.Sprintf("the verdict on %q (%s)", text, a.Reason), a.Linearizable, want)
	}
}

// The rule: if a register's history gets a verdict in a sloppy notation, it's the verdict of the exact notation.
func TestASloppyNotationNeverGetsTheOppositeVerdict(t *testing.T) {
	random := rand.New(rand.NewPCG(7, 7))
	outcomes := map[check.Answer]int{}
	for range 500 {
		exact, withStatuses, withRemarks := "keys none\ninitial 0\nc 0 0 read 0\n", "c 0 0 read 0 ok\n", "C: |-Rx0-|\n"
		for i := range 2 + random.IntN(3) {
			start, value := 1+2*random.IntN(4), 1+random.IntN(2)
			verb, status, remark := "write", "ok", ""
			switch random.IntN(5) {
			case 0:
				status, remark = "fail", " (failed)"
			case 1:
				status, remark = "info", " (unknown outcome)"
				exact += fmt.Sprintf("c%d %d - write %d\n", i, start, value)
			case 2, 3:
				verb, value = "read", random.IntN(3)
				fallthrough
			default:
				exact += fmt.Sprintf("c%d %d %d %s %d\n", i, start, start+1, verb, value)
			}
			withStatuses += fmt.Sprintf("c%d %d %d %s %d %s\n", i, start, start+1, verb, value, status)
			withRemarks += fmt.Sprintf("C%d: %s|-%cx%d-|%s\n", i, strings.Repeat(" ", 10*start), strings.ToUpper(verb)[0], value, remark)
		}

		want := answer(t, exact).Linearizable
		for _, text := range []string{withStatuses, withRemarks} {
			a := answer(t, text)
			outcomes[a.Linearizable]++
			if !a.Refused && a.Linearizable != want {
				t.Fatalf("the history\n%sgets the verdict %s, want %s or a refusal", text, a.Linearizable, want)
			}
		}
	}
	if outcomes[check.No] < 50 {
		t.Errorf("%d histories get the verdict no, want at least 50, so that not all are refused", outcomes[check.No])
	}
}

func TestAGeneratedQuestionKeepsItsAnswerWhenItIsPasted(t *testing.T) {
	for number := range uint64(100) {
		question := Generate(number)
		text := "# " + Question + "\n" + question.Text + "\n# " + Legend
		expect.Equal(t, fmt.Sprintf("the verdict on\n%s\n", text), answer(t, text).Linearizable, question.Linearizable)
	}
}
