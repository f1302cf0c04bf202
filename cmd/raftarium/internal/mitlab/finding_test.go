package mitlab

import (
	"fmt"
	"slices"
	"strings"
	"testing"

	"pgregory.net/rapid"

	"raftarium/cmd/raftarium/internal/mitlab/build"
	"raftarium/cmd/raftarium/internal/mitlab/job"
	"raftarium/cmd/raftarium/internal/mitlab/judge"
	"raftarium/internal/testutil/expect"
	"raftarium/netsim/cluster/recording/tape"
)

// misleading generates texts with the words that findings use for other facts.
var misleading = rapid.Map(
	rapid.SliceOf(rapid.SampledFrom([]string{"has held a lock", "sending on a channel", "2 × ", "raft/a.go:1", "kvraft/b.go:2", "S1", "gob"})),
	func(words []string) string { return strings.Join(words, " ") },
)

func TestFindingIsClassifiedByItsFieldsNotItsText(t *testing.T) {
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
		t.Run(c.name, rapid.MakeCheck(func(t *rapid.T) {
			f := &job.Finding{Rule: c.rule, Text: misleading.Draw(t, "text"), Lines: slices.Clone(c.lines)}
			for i := range f.Lines {
				f.Lines[i].Text = misleading.Draw(t, "line")
			}
			o := &outcome{runSpec: runSpec{service: true}, Verdict: judge.Verdict{Failure: &judge.Failure{Server: tape.None, Finding: f}}}
			layer, kept := r.layers().failedLayer(o), len(r.layers().withoutIdleRaft(f.Lines))
			expect.Equal(t, "the blamed layer", layer, c.layer)
			expect.Equal(t, "lines left after dropping Raft's idle goroutines", kept, c.kept)
			expect.Equal(t, fmt.Sprintf("UsesNames with the misleading text %q", f.Text), f.UsesNames(), false)
		}))
	}
}

func TestTheStackAndTheMessageOfAPanicDecideItsLayer(t *testing.T) {
	tree := &build.Tree{Root: "/lab", Raft: "raft"}
	service := &runner{Options: Options{Tree: tree}}
	lock := &runner{Options: Options{Tree: tree}, target: target{lockOnServer, "kvsrv/lock", build.Service{Package: "kvsrv"}}}
	for _, c := range []struct {
		r                    *runner
		message, file, layer string
	}{
		{service, "index out of range", "raft/log.go", judge.RaftLayer},
		{service, "gob: type not registered", "raft/log.go", judge.UnknownLayer},
		{lock, "index out of range", "kvsrv/lock/lock.go", judge.LockLayer},
		{lock, "index out of range", "kvsrv/client.go", judge.ServiceLayer},
	} {
		f := c.r.tapeReader().explainDeath("panic: "+c.message+"\n\ngoroutine 7 [running]:\nlab.f()\n\t/lab/"+c.file+":12 +0x1\n", "exit status 2")
		o := &outcome{runSpec: runSpec{service: true}, Verdict: judge.Verdict{Failure: &judge.Failure{Server: tape.None, Finding: f}}}
		if layer := c.r.layers().failedLayer(o); layer != c.layer {
			t.Errorf("the panic %q in %s is blamed on the layer %q, want %q", c.message, c.file, layer, c.layer)
		}
	}
}
