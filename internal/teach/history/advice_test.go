package history

import (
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

// Each row has a text with two readings, a part of its message, the edits that choose one reading, and the right answer.
func TestChoosingAReadingAsToldGivesTheRightAnswer(t *testing.T) {
	const put = "c1 0 1 put x 1\n"
	for _, c := range []struct {
		text, advice string
		edits        []string
		want         check.Answer
	}{
		{"c1 1735729200000 1735729200500 Wx1\nc2 1735729201 - Wx2", "like 1735729201000", []string{"201 ", "201000 "}, check.Yes},
		{put + "c2 2 3 get x -> timeout", "remove the result, and write - as its end", []string{"3 get x -> timeout", "- get x"}, check.Yes},
		{"c1,0,1,put x 1\nc2,2,3,get,x,timed out", "a value or an error", []string{"3,get,x,timed out", "-,get,x"}, check.Yes},
		{"|--get x -> error--|", "replace its closing bar with ...", []string{" -> error--|", "--..."}, check.Yes},
		{"c1 0 1 put x a v0 -> ErrMaybe\nc2 2 3 get x ErrNoKey", "remove its result and write - as its end", []string{"1 put", "- put", " -> ErrMaybe", ""}, check.Yes},
		{put + "c2 2 3 get x -> ErrKeyNotFound", "For a missing key, write ErrNoKey", []string{"ErrKeyNotFound", "ErrNoKey"}, check.No},
		{"c1 0 1 put x 1,000 -> OK\nc2 2 3 get x -> 1,000", "put it in quotes", []string{"1,000", `"1,000"`}, check.Yes},
		{"c1 0 1 put x 1.\nc2 2 3 get x 1", "remove", []string{"1.", "1"}, check.Yes},
		{"c1 0 1 put x \"a v1\"\nc2 2 3 get x -> a v1", "put a value with spaces in quotes", []string{"> a v1", `> "a v1"`}, check.Yes},
		{"|--Aab--| |--Acd--| |--Rcd--|\n", "`keys none`", []string{"\n", "\nkeys none"}, check.No},
		{"|-Rx0-|\nx = 0", "`initial x 0`", []string{"x = 0", "initial x 0"}, check.Yes},
		{"|-Rx0-|\n", "`initial x 0`", []string{"\n", "\ninitial x 0"}, check.Yes},
		{"c1 0 1 get state -> value\n", "`initial state value`", []string{"\n", "\ninitial state value"}, check.Yes},
		{put + "c2 2 3 get X 1", "spell it the same", []string{"X", "x"}, check.Yes},
	} {
		expect.Contains(t, "the response to\n"+c.text, response(c.text), c.advice)
		corrected := strings.NewReplacer(c.edits...).Replace(c.text)
		expect.Equal(t, "the verdict on\n"+corrected, answer(t, corrected).Linearizable, c.want)
	}
}

func TestTheNameOfAnErrorIsAValueOnlyIfItWasWritten(t *testing.T) {
	for _, name := range []string{"ErrWrongLeader", "ErrWrongGroup", "ErrTimeout", "ERR_NOT_LEADER", "errwrongleader", "timeout", "error", "ErrMaybe", "failed", "NOT_LEADER", "KeyError"} {
		get := "\nc2 4 5 get x -> " + name
		for text, want := range map[string]string{
			"c1 0 1 put x 4" + get:                                  "could be a value or an error",
			"c1 0 1 put x 4" + get + ".":                            "could be a value or an error",
			"c1 0 1 cas x 1 2 -> ?" + get:                           "could be a value or an error",
			"c1 4 5 read -> " + name:                                "could be a value or an error",
			`c1 0 1 put x 4` + "\n" + `c1 2 3 get x "` + name + `"`: "No, this",
			"c1 0 1 put x " + name + get:                            "Yes, this",
			get + "\nc1 6 7 put x " + name:                          "No, this",
			"initial x " + name + get:                               "Yes, this",
		} {
			if got := response(text); !strings.Contains(got, want) {
				t.Errorf("response to the history %q: got %q, want %q in it", text, got, want)
			}
		}
	}
}
