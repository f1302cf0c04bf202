package history

import (
	"fmt"
	"math/rand/v2"
	"strings"
	"testing"

	"raftarium/internal/testutil/expect"
	"raftarium/netsim/cluster/check"
)

// response returns the error for a text, or else its whole answer.
func response(text string) string {
	h, err := Read(text)
	if err != nil {
		return err.Error()
	}
	return said(h.Check())
}

// Each row has a text, a part of the advice that it gets, the edits that follow this advice, and the right answer.
func TestFollowingTheAdviceGivesTheRightAnswer(t *testing.T) {
	const put = "c1 0 1 put x 1\n"
	for _, c := range []struct {
		text, advice string
		edits        []string
		want         check.Answer
	}{
		{put + "c2 2,5 3,5 get x -> 1", "like 2.5", []string{",", "."}, check.Yes},
		{"c1 0,100 0,200 put x 1\nc2 1 2 get x nil", "write a point, like 0.100", []string{",", "."}, check.No},
		{"c1 900 950 put x 1\nc2 1.300,5 1.400,5 get x -> 1", "like 1300.5", []string{".", "", ",", "."}, check.Yes},
		{put + "c2 1 300 1 400 get x -> 1", "spaces inside a name or a number", []string{"1 300 1 400", "1300 1400"}, check.Yes},
		{put + "c2 900 1'300 get x -> 1", "like 1300", []string{"'", ""}, check.Yes},
		{put + "c2 2ms 3 get x -> 1", "without a unit", []string{"ms", ""}, check.Yes},
		{"c1 9:30 9:45 put x 1\nc2 10:00 10:05 get x nil", "as one number", []string{":", ""}, check.No},
		{"c1 [0,2) put x 1\nc2 [2,4] get x nil", "`c1 0 1.999 put x 1`", []string{"[0,2)", "0 1.999"}, check.No},
		{put + "c2 1.5000000001 2 get x 1", "1500.0000001", []string{"0 1 put", "0 1000 put", "1.5000000001 2", "1500.0000001 2000"}, check.Yes},
		{"c1 1735729200000 1735729200500 Wx1\nc2 1735729201 - Wx2", "like 1735729201000", []string{"201 ", "201000 "}, check.Yes},
		{put + "c2 2 3 get x -> timeout", "remove the result, and write - as its end", []string{"3 get x -> timeout", "- get x"}, check.Yes},
		{"c1 0 1 put x 1 -> ErrWrongLeader\nc2 2 3 get x nil", "remove the result", []string{"1 put x 1 -> ErrWrongLeader", "- put x 1"}, check.Yes},
		{put + "c2 2 3 get x -> timed out", "remove the result, and write - as its end", []string{"3 get x -> timed out", "- get x"}, check.Yes},
		{"c1 0 1 put x 1 -> failed\nc2 2 3 get x 1", "had no effect, remove the whole operation", []string{"c1 0 1 put x 1 -> failed", `initial x ""`}, check.No},
		{"|--get x -> error--|", "replace its closing bar with ...", []string{" -> error--|", "--..."}, check.Yes},
		{"c1 0 1 put x a v0 -> ErrMaybe\nc2 2 3 get x ErrNoKey", "remove its result and write - as its end", []string{"1 put", "- put", " -> ErrMaybe", ""}, check.Yes},
		{put + "c2 2 3 get x -> ErrKeyNotFound", "key was missing, write only ErrNoKey", []string{"ErrKeyNotFound", "ErrNoKey"}, check.No},
		{"c1 0 1 get x -> NotFound\nc1 2 3 put x 1", "write only ErrNoKey", []string{"NotFound", "ErrNoKey"}, check.Yes},
		{"c1 0 1 read -> NOT_FOUND\nc1 2 3 write 1", "write only ErrNoKey", []string{"NOT_FOUND", "ErrNoKey"}, check.Yes},
		{"c1 0 1 get x -> not found\nc1 2 3 put x 1", "write only ErrNoKey", []string{"not found", "ErrNoKey"}, check.Yes},
		{put + "c2 2 3 get x -> wrong leader", "write - as its end", []string{"3 get x -> wrong leader", "- get x"}, check.Yes},
		{put + `c2 2 3 get x -> "", 0, ErrNoKey`, "write only ErrNoKey", []string{`"", 0, `, ""}, check.No},
		{put + `c2 2 3 get x -> "", ErrWrongLeader`, "write - as its end", []string{`3 get x -> "", ErrWrongLeader`, "- get x"}, check.Yes},
		{put + "c2 2 3 put x 2 -> ErrMaybe\nc1 4 5 get x 2", "write - as its end", []string{"3 put x 2 -> ErrMaybe", "- put x 2"}, check.Yes},
		{"c1 0 1 put x 1,000 -> OK\nc2 2 3 get x -> 1,000", "put it in quotes", []string{"1,000", `"1,000"`}, check.Yes},
		{put + "c2 2 - get x -> 2", "give it an end", []string{" - ", " 3 "}, check.No},
		{"c1 0 1 put x 1 -> ErrMaybe", "`put x 1 v0 -> OK`", []string{"1 ->", "1 v0 ->"}, check.Yes},
		{"c1 0 1 put x 1,300\nc2 2 3 get x 1,300", "put the value in quotes", []string{"1,300", `"1,300"`}, check.Yes},
		{"c1 0 1 put x a b\nc2 2 3 get x a b", "write it like `put x 1`", []string{"a b", `"a b"`}, check.Yes},
		{"c1 0 1 put x 1.\nc2 2 3 get x 1", "remove", []string{"1.", "1"}, check.Yes},
		{put + "see above\nc2 2 3 get x 1", "#", []string{"see", "# see"}, check.Yes},
		{"C1: |-Wx1-| slow\nC2: |-Rx1-|", "#", []string{"slow", "# slow"}, check.Yes},
		{"C1: |-Wx1-|-Rx1-|", "`|-Wx1-||-Rx1-|`", []string{"|-R", "||-R"}, check.Yes},
		{"|--Aab--| |--Acd--| |--Rcd--|\n", "`keys none`", []string{"\n", "\nkeys none"}, check.No},
		{"|-Ax-|\n       |-Rx?-|", "like `Ax1` and `Rx?`", []string{"Ax-", "Ax1"}, check.Yes},
		{"All keys start at 0.\n|-Rx0-|", "`initial x 0`", []string{"All keys start at 0.", "initial x 0"}, check.Yes},
		{"Let x = 0\n|-R0-|", "`initial 0`", []string{"Let x = 0", "initial 0"}, check.Yes},
		{"|-Rx0-|\nx = 0", "`initial x 0`", []string{"x = 0", "initial x 0"}, check.Yes},
		{"|-Rx0-|\n", "`initial x 0`", []string{"\n", "\ninitial x 0"}, check.Yes},
		{"c1 0 1 get state -> value\n", "`initial state value`", []string{"\n", "\ninitial state value"}, check.Yes},
		{"initial x a\nc1 0 4 put x b v1 -> OK", "`initial x a v1`", []string{"x a", "x a v1"}, check.Yes},
		{"initial y 0\n" + put, "`initial x 0`", []string{"y 0", "x 0"}, check.Yes},
		{put + "c2 2 3 get X 1", "spell them the same", []string{"X", "x"}, check.Yes},
	} {
		t.Run(c.advice, func(t *testing.T) {
			if got := response(c.text); !strings.Contains(got, c.advice) {
				t.Errorf("response to the history %q:\n got %q\nwant the advice %q in it", c.text, got, c.advice)
			}
			corrected := strings.NewReplacer(c.edits...).Replace(c.text)
			if a := answer(t, corrected); a.Linearizable != c.want {
				t.Errorf("after following the advice, %q: linearizable is %s, want %s", corrected, a.Linearizable, c.want)
			}
		})
	}
}

// The rule: in any format, the first example for a time with thousands separators is the time that was meant.
func TestThousandsSeparatorsAreNeverCalledDecimalCommas(t *testing.T) {
	random := rand.New(rand.NewPCG(6, 6))
	formats := []string{"c1 %s %s put x 1", "c1\t%s\t%s\tWx1", "c1;%s;%s;get x -> 1", "| c1 | %s | %s | put x 1 |",
		`c1,"%s","%s",put x 1`, `"c1","%s","%s","put x 1"`, "Client 1: %s %s put x 1"}
	for range 200 {
		grouped := fmt.Sprint(1 + random.IntN(999))
		for range 1 + random.IntN(3) {
			grouped += fmt.Sprintf(",%03d", random.IntN(1000))
		}
		grouped += []string{"", "", ".5"}[random.IntN(3)]
		times := [][2]string{{"900", grouped}, {grouped, grouped}, {grouped, "-"}}[random.IntN(3)]
		text := fmt.Sprintf(formats[random.IntN(len(formats))], times[0], times[1])

		want := "remove it from every time, like " + strings.ReplaceAll(grouped, ",", "")
		if got := response(text); !strings.Contains(got, want) {
			t.Fatalf("response to the history %q:\n got %q\nwant the advice %q in it", text, got, want)
		}
		if !Is(text) {
			t.Fatalf("Is(%q) = false, want it recognized as a history", text)
		}
	}
}

func TestCommaBetweenTimesOrInAValueIsNotAThousandsSeparator(t *testing.T) {
	for _, text := range []string{"c1 100,200 put x 1", "c1,100,200,put x 1", "c1 [100,200] put x 1", `c1 100 200 put x "1,300"`} {
		o := answer(t, text).Ops[0]
		expect.Equal(t, fmt.Sprintf("start of %q", text), o.Start, 100*unit)
		expect.Equal(t, fmt.Sprintf("end of %q", text), o.End, 200*unit)
	}
}

func TestTheNameOfAnErrorIsAValueOnlyIfItWasWritten(t *testing.T) {
	for _, name := range []string{"ErrWrongLeader", "ErrWrongGroup", "ErrTimeout", "ERR_NOT_LEADER", "errwrongleader", "timeout", "error", "ErrMaybe", "failed", "NOT_LEADER", "KeyError"} {
		get := "\nc2 4 5 get x -> " + name
		for text, want := range map[string]string{
			"c1 0 1 put x 4" + get:                                             "line 2: Get(x) cannot have the result",
			"c1 0 1 put x 4" + get + ".":                                       "line 2: Get(x) cannot have the result",
			"c1 0 1 cas x 1 2 -> ?" + get:                                      "line 2: Get(x) cannot have the result",
			"c1 4 5 read -> " + name:                                           "line 1: Get() cannot have the result",
			`c1 0 1 put x 4` + "\n" + `c1 2 3 get x "` + name + `"`:            "No",
			"c1 0 1 put x " + name + get:                                       "Yes",
			get + "\nc1 6 7 put x " + name:                                     "No",
			"initial x " + name + get:                                          "Yes",
			"c1 0 1 put x " + name[:2] + "\nc1 2 3 append x " + name[2:] + get: "Yes",
		} {
			if got := response(text); !strings.HasPrefix(got, want) {
				t.Errorf("response to the history %q: got %q, want it to start with %q", text, got, want)
			}
		}
	}
}
