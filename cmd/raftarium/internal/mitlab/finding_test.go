package mitlab

import (
	"reflect"
	"slices"
	"strings"
	"testing"

	"pgregory.net/rapid"

	"raftarium/cmd/raftarium/internal/mitlab/build"
	"raftarium/cmd/raftarium/internal/mitlab/job"
	"raftarium/cmd/raftarium/internal/mitlab/judge"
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

// misleading generates texts with the words that findings use for other facts.
var misleading = rapid.Map(
	rapid.SliceOf(rapid.SampledFrom([]string{"has held a lock", "sending on a channel", "2 × ", "raft/a.go:1", "kvraft/b.go:2", "S1", "gob"})),
	func(words []string) string { return strings.Join(words, " ") },
)

func TestTheWordsOfAFindingDecideNothing(t *testing.T) {
	inRaft, inService := job.Call{File: "raft/raft.go", Line: 7}, job.Call{File: "kvraft/server.go", Line: 9}
	r := &runner{Options: Options{Tree: &build.Tree{Raft: "raft"}}}
	for _, c := range []struct {
		name, rule string
		lines      []job.Line
		layer      string
		kept       int // the number of lines without the idle goroutines of Raft
	}{
		{"a lock of the service", job.Deadlock, []job.Line{
			{Kind: job.HeldLock, Site: job.Site{inService}},
			{Kind: job.Goroutines, Site: job.Site{inRaft}},
			{Kind: job.Goroutines, Site: job.Site{inRaft}, Sending: true},
		}, judge.ServiceLayer, 2},
		{"a lock of Raft", job.Deadlock, []job.Line{
			{Kind: job.HeldLock, Site: job.Site{inRaft}},
			{Kind: job.Goroutines, Site: job.Site{inService}},
		}, judge.RaftLayer, 2},
		{"a lock of Raft and a send of the service", job.Deadlock, []job.Line{
			{Kind: job.HeldLock, Site: job.Site{inRaft}},
			{Kind: job.Goroutines, Site: job.Site{inService}, Sending: true},
		}, judge.UnknownLayer, 2},
		{"a panic in Raft", job.Panic, []job.Line{{Site: job.Site{inRaft}}}, judge.RaftLayer, 1},
	} {
		rapid.Check(t, func(t *rapid.T) {
			f := &job.Finding{Rule: c.rule, Text: misleading.Draw(t, "text"), Lines: slices.Clone(c.lines)}
			for i := range f.Lines {
				f.Lines[i].Text = misleading.Draw(t, "line")
			}
			o := &outcome{spec: spec{service: true}, Verdict: judge.Verdict{Failure: &judge.Failure{Server: tape.None, Finding: f}}}
			layer, kept := r.failedLayer(o), len(r.withoutIdleRaft(f.Lines))
			if layer != c.layer || kept != c.kept || f.UsesNames() {
				t.Fatalf("%s: layer %q, %d lines, legend %v", c.name, layer, kept, f.UsesNames())
			}
		})
	}
}

func TestTheStackAndTheMessageOfAPanicDecideItsLayer(t *testing.T) {
	tree := &build.Tree{Root: "/lab", Raft: "raft"}
	service := &runner{Options: Options{Tree: tree}}
	lock := &runner{Options: Options{Tree: tree}, single: "kvsrv/lock", service: build.Service{Package: "kvsrv"}}
	for _, c := range []struct {
		r                    *runner
		message, file, layer string
	}{
		{service, "index out of range", "raft/log.go", judge.RaftLayer},
		{service, "gob: type not registered", "raft/log.go", judge.UnknownLayer},
		{lock, "index out of range", "kvsrv/lock/lock.go", judge.LockLayer},
		{lock, "index out of range", "kvsrv/client.go", judge.ServiceLayer},
	} {
		f := c.r.death("panic: "+c.message+"\n\ngoroutine 7 [running]:\nlab.f()\n\t/lab/"+c.file+":12 +0x1\n", "exit status 2")
		o := &outcome{spec: spec{service: true}, Verdict: judge.Verdict{Failure: &judge.Failure{Server: tape.None, Finding: f}}}
		if layer := c.r.failedLayer(o); layer != c.layer {
			t.Errorf("%q in %s: layer %q, want %q", c.message, c.file, layer, c.layer)
		}
	}
}
