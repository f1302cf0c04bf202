package job_test

import (
	"slices"
	"testing"

	"pgregory.net/rapid"

	"raftarium/cmd/raftarium/internal/mitlab/job"
	"raftarium/internal/testutil/expect"
	"raftarium/netsim/cluster/recording/tape"
)

func TestSiteRoundTripsThroughItsText(t *testing.T) {
	call := rapid.Custom(func(t *rapid.T) job.Call {
		return job.Call{
			File:     rapid.SampledFrom([]string{"raft/log.go", "a.go", "raft/my log (2).go", "kv from 2025/a.go"}).Draw(t, "file"),
			Line:     rapid.IntRange(0, 999).Draw(t, "line"),
			Function: rapid.SampledFrom([]string{"Start", "from", "send[...]"}).Draw(t, "function"),
		}
	})
	rapid.Check(t, func(t *rapid.T) {
		site := job.Site(rapid.SliceOfN(call, 0, 4).Draw(t, "site"))
		if got := job.DecodeSite(site.String()); !slices.Equal(got, site) {
			t.Fatalf("DecodeSite(%q) = %#v, want %#v", site, got, site)
		}
	})
}

func TestADuplicateMessageHasNoSourcePosition(t *testing.T) {
	line := job.Line{Text: "votes", Site: job.DecodeSite(tape.Copy)}
	expect.Equal(t, "the text of a duplicate's line", line.String(), "votes: duplicate")
	expect.DeepEqual(t, "the positions of a duplicate's line", line.Positions(), nil)
}

func TestAFindingKeepsItsFieldsOnTheTape(t *testing.T) {
	want := &job.Finding{
		Rule:  job.Deadlock,
		Text:  "not UTF-8: \xff",
		Stuck: &tape.Operation{Client: 2, Seq: 7},
		Lines: []job.Line{{Kind: job.Goroutines, Count: 3, Sending: true, Site: job.Site{{File: "raft/a.go", Line: 5, Function: "apply"}}}},
	}
	e := must(want.Encode(1))
	events := must(tape.Decode(new(tape.Encoder).Append(nil, &e)))
	expect.DeepEqual(t, "the finding after encoding and decoding", must(job.DecodeFinding(&events[0])), want)
}

func must[T any](v T, err error) T {
	if err != nil {
		panic(err)
	}
	return v
}
