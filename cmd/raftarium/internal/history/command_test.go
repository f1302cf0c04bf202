package history

import (
	"encoding/json"
	"fmt"
	"testing"

	"raftarium/cmd/raftarium/internal/cli"
	"raftarium/cmd/raftarium/internal/cli/clitest"
	"raftarium/internal/testutil/expect"
)

func TestHistoryHasAStatusForEachAnswer(t *testing.T) {
	var crowd string
	for i := range 40 {
		crowd += fmt.Sprintf("c%d 0 9 put x %d\n", i, i)
	}
	for name, c := range map[string]struct {
		text, want string
		status     int
	}{
		"linearizable":         {"C1: |-Wx1-| |-Rx1-|", "Yes, this history", cli.StatusOK},
		"unwritten value read": {"C1: |-Wx1-| |-Rx0-|", "No, this history", cli.StatusNotLinear},
		"ambiguous line":       {"C1: |-Wx1-|\nC2:  |-Rx0-|", `Line 2 is "C2: |-Rx0-|"`, cli.StatusMisuse},
		"unread lines":         {"Zuerst ist x 1.\nC1: |-Rx1-| (alt)", `line 2, "C1: |-Rx1-| (alt)": found "(alt)"`, cli.StatusMisuse},
		"40 concurrent puts":   {crowd + "c 10 11 get x -> 1\nc 12 13 get x -> 2", "It is unknown", cli.StatusLinearUnsure},
		"Unix times":           {"c1 1700000000001 1700000000003 put x 1", "At time 1700000000002,", cli.StatusOK},
		"syntax error":         {"c1 0 4 put x 1 2", `line 1, "c1 0 4 put x 1 2": found "2"`, cli.StatusMisuse},
	} {
		t.Run(name, func(t *testing.T) {
			r := clitest.Invoke(t, c.text, "history", "-")
			r.WantStatus(c.status)
			r.WantInOutput(c.want)
		})
	}
}

func TestHistoryAsJSONHasUnixTimesAsWritten(t *testing.T) {
	_, out, errs := clitest.Execute(t.Context(), clitest.Program(), "c1 1700000000000000001 1700000000000000003 put x 1", false, "history", "-", "--json")
	var j historyJSON
	if err := json.Unmarshal([]byte(out), &j); err != nil {
		t.Fatalf("decoding the output: %v\n%s", err, errs)
	}
	if !expect.Len(t, "operations in the JSON", j.Operations, 1) {
		return
	}
	put := j.Operations[0]
	expect.Equal(t, "the put's start", put.Start, "1700000000000000001")
	expect.Equal(t, "the put's linearization point", put.Point, "1700000000000000002")
	if put.End == nil {
		t.Fatalf("the put has no end, want one:\n%s", out)
	}
	expect.Equal(t, "the put's end", *put.End, "1700000000000000003")
}

func TestHistoryAsJSONHasPointsResultsAndALink(t *testing.T) {
	_, out, errs := clitest.Execute(t.Context(), clitest.Program(), "c1 0.5 - put x 1\nc2 2 3 get x -> ?\n", false, "history", "-", "--json")
	var j historyJSON
	if err := json.Unmarshal([]byte(out), &j); err != nil {
		t.Fatalf("decoding the output: %v\n%s", err, errs)
	}
	if !expect.Len(t, "operations in the JSON", j.Operations, 2) {
		return
	}
	put, get := j.Operations[0], j.Operations[1]
	expect.Equal(t, "the JSON field linearizable", j.Linearizable, "yes")
	expect.Contains(t, "the JSON field premises", j.Premises, "x starts empty", "c1's Put(x,1) got no reply")
	expect.Equal(t, "the end of the unanswered put", put.End, nil)
	expect.Equal(t, "the get's linearization point", get.Point, "2.5")
	expect.DeepEqual(t, "the get's possible results", get.Results.Values, []string{"", "1"})
	expect.Equal(t, "x's final values are complete", j.Final["x"].Complete, true)
	if _, again, errs := clitest.Execute(t.Context(), clitest.Program(), "", false, "history", j.Link, "--json"); again != out {
		t.Errorf("the link gives\n%s%s\nwant the original output\n%s", again, errs, out)
	}
}
