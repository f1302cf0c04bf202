package job_test

import (
	"reflect"
	"slices"
	"testing"

	"pgregory.net/rapid"

	"raftarium/cmd/raftarium/internal/mitlab/job"
	"raftarium/netsim/cluster/recording/tape"
)

func TestASiteSurvivesItsText(t *testing.T) {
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
			t.Fatalf("%q gives %#v", site, got)
		}
	})
	if line := (job.Line{Text: "votes", Site: job.DecodeSite(tape.Copy)}); line.String() != "votes: duplicate" || line.Positions() != nil {
		t.Errorf("%q has the positions %v", line, line.Positions())
	}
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
	if got := must(job.DecodeFinding(&events[0])); !reflect.DeepEqual(got, want) {
		t.Errorf("got %+v, want %+v", got, want)
	}
}

func must[T any](v T, err error) T {
	if err != nil {
		panic(err)
	}
	return v
}
