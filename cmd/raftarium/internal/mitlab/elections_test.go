package mitlab

import (
	"strings"
	"testing"

	"raftarium/cmd/raftarium/internal/cli"
	"raftarium/cmd/raftarium/internal/mitlab/judge"
	"raftarium/internal/testutil/expect"
	"raftarium/internal/testutil/slow"
)

// canvassSource has other ways to collect votes. BUG selects one.
const canvassSource = `package raft

import (
	"sync"
	"time"
)

func (r *Raft) canvass() {
	b := Ballot{r.Term, r.self, r.last(), r.termAt(r.last())}
	var peers []int
	for peer := range r.ends {
		if peer != r.self {
			peers = append(peers, peer)
		}
	}
	if bug == "serial" {
		go func() {
			for _, peer := range peers {
				r.ask(peer, b, nil)
			}
		}()
		return
	}
	all := new(sync.WaitGroup)
	all.Add(len(peers))
	for _, peer := range peers {
		go r.ask(peer, b, all)
	}
}

func (r *Raft) call(peer int, b *Ballot, a *Answer, all *sync.WaitGroup) bool {
	began := time.Now()
	ok := r.ends[peer].Call("Raft.Vote", b, a)
	switch bug {
	case "waits-for-all":
		all.Done()
		all.Wait()
	case "counts-later":
		time.Sleep(90 * time.Millisecond)
	case "ignores-slow-votes":
		return ok && time.Since(began) < 50*time.Millisecond
	}
	return ok
}
`

// The subtests share one build.
func TestWaysToCollectVotes(t *testing.T) {
	slow.Test(t, "builds a lab")
	dir := edited(t,
		"\tfor peer := range r.ends {\n\t\tif peer != r.self {\n\t\t\tgo r.ask(peer, Ballot{r.Term, r.self, r.last(), r.termAt(r.last())})\n\t\t}\n\t}\n", "\tr.canvass()\n",
		"ask(peer int, b Ballot)", "ask(peer int, b Ballot, all *sync.WaitGroup)",
		`r.ends[peer].Call("Raft.Vote", &b, &a)`, "r.call(peer, &b, &a, all)",
		"\t\"log\"\n\t\"time\"\n", "\t\"log\"\n\t\"sync\"\n\t\"time\"\n")
	writeFiles(t, dir, "raft/canvass.go", canvassSource)
	l := stageLab{dir: dir, runner: variant(t, dir, "raft")}

	t.Run("waiting for all replies gets a warning", func(t *testing.T) {
		report := expectReport(t, l.with(t, "waits-for-all", "election"), 0,
			"no violation found", "Does it wait for the other replies?", "gets no reply before it times out: "+l.at(t, "canvass.go", "Raft.Vote"))

		expect.DeepEqual(t, "the warnings", rulesOf(report), []string{judge.UnusedMajority})
	})

	t.Run("serial requests are the cause of split votes", func(t *testing.T) {
		pollQuickly(t)

		report := expectReport(t, l.with(t, "serial", "figure8"), cli.StatusNoProgress, "asked for votes one server at a time", "in parallel")

		if text := report.Tests[0].Failure.Text; strings.Contains(text, "random") {
			t.Errorf("got the finding %q, want no advice about random timeouts", text)
		}
	})

	l.runner.Seeds = []uint64{1, 2, 3, 4, 5}
	for _, design := range []string{"counts-later", "ignores-slow-votes"} {
		t.Run(design+" gets no warning", func(t *testing.T) {
			expect.Len(t, "warnings", requirePass(t, l.with(t, design, "election")).Warnings, 0)
		})
	}
}
