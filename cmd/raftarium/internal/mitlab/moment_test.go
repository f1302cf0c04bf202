package mitlab

import (
	"fmt"
	"regexp"
	"strings"
	"testing"
	"time"

	"raftarium/cmd/raftarium/internal/mitlab/job"
	"raftarium/cmd/raftarium/internal/mitlab/judge"
	"raftarium/internal/failure"
	"raftarium/internal/testutil/slow"
)

// momentEdits connects the small lab with momentCode. BUG selects a variant.
var momentEdits = []string{
	`if bug == "no-op" ||`, `r.afterWin(); if bug == "no-op" ||`,
	`if bug != "unsaved-start" {`, `r.afterStart(); if bug != "unsaved-start" {`,
	"r.firstBase = r.Base", "r.firstBase = r.Base; r.afterMake()",
	"if forgets {", `if bug == "voter-leads" { r.role = roleLeader }; if forgets {`,
	"func (r *Raft) broadcast() {", `func (r *Raft) broadcast() { if bug == "voter-leads" { return }`,
	"case next <= r.Base:", "case next <= r.Base: r.beat(peer)",
	"case a.OK && end >", `case bug == "stuck-snapshot" && u.Image != nil: r.next[peer] = end; case a.OK && end >`,
	"a.OK = r.follow(u, a);", "a.OK = r.followSnapshot(u, a);",
}

// momentCode has failures in the middle of a step, and mistakes whose cause lies before the failure.
const momentCode = `package raft

import ("os"; "sync"; "time")

func recurse(depth int) int { return recurse(depth+1) + 1 }

func (r *Raft) afterWin() {
	switch bug {
	case "panic-at-win":
		panic("won")
	case "exit-at-win":
		os.Exit(1)
	case "overflow-at-win":
		recurse(0)
	case "loop-at-win":
		for i := 0; ; i++ {
		}
	}
}

func (r *Raft) afterStart() {
	if bug == "panic-in-start" {
		panic("appended")
	}
	if bug == "always-truncate" {
		r.broadcast()
	}
}

func (r *Raft) afterMake() {
	switch bug {
	case "panic-in-timer":
		time.AfterFunc(200*time.Millisecond, func() {
			r.Term = 7
			panic("late")
		})
	case "waits":
		go func() {
			r.Lock()
			sync.NewCond(&r.Mutex).Wait()
		}()
		var first sync.Once
		go first.Do(func() { select {} })
		go func() { first.Do(func() { select {} }) }()
		go func() { first.Do(func() { select {} }) }()
	}
}

// beat sends a heartbeat beside a snapshot, without regard to nextIndex.
func (r *Raft) beat(peer int) {
	if bug == "stuck-snapshot" {
		go r.push(peer, "Raft.Append", Update{Term: r.Term, PrevIndex: r.last(), PrevTerm: r.termAt(r.last())})
	}
}

func (r *Raft) followSnapshot(u Update, a *Answer) bool {
	if bug != "snapshot-keeps-term" {
		return r.follow(u, a)
	}
	r.postpone()
	a.Term = r.Term
	return u.Term >= r.Term
}
`

func TestReportShowsTheStateAtTheFailure(t *testing.T) {
	slow.Test(t, "builds a lab")
	dir := writeFiles(t, edited(t, momentEdits...), "raft/moment.go", momentCode)
	l := waitingLab{dir, variant(t, dir, "raft")}
	l.runner.Time = 6 * time.Second // for the endless loop
	at := func(file, text string) string { return regexp.QuoteMeta(l.at(t, file, text)) }
	const unrecorded = "couldn't record the failing step"

	for _, c := range []struct {
		bug, test, rule string
		want            []string // regular expressions
		unwanted        string
	}{
		{"panic-at-win", "election", job.Panic, []string{
			`empty log leader, term 1`, `gets a successful reply from S\d, in response to a RequestVote of term 1`,
			`becomes leader in term 1: ` + at("election.go", "r.role = roleLeader //"), `nextIndex \[1 1 1 1 1\]`,
		}, unrecorded},
		{"panic-in-start", "agreement", job.Panic, []string{`at the panic: leader in term 1`}, unrecorded},
		{"panic-in-timer", "election", job.Panic, []string{`at 0\.201s: panic`, `follower, term 7`}, unrecorded},
		{"exit-at-win", "election", job.Exit, []string{`empty log leader, term 1`}, unrecorded},
		{"overflow-at-win", "election", job.Panic, []string{unrecorded}, "at the panic"},
		{"loop-at-win", "election", job.EndlessLoop, []string{unrecorded}, "at the panic"},
		{"voter-leads", "election", judge.ElectionSafety, []string{
			`at 0\.\d+s: election safety`, `two leaders in one term`, `becomes leader in term 1: ` + at("election.go", "voter-leads"),
		}, unrecorded},
		{"always-truncate", "agreement", judge.Acknowledged, []string{`overtake|was sent before this one`}, unrecorded},
		{"stuck-snapshot", snapshotTest, job.Progress, []string{
			`the snapshot up to index \d+ again`, `nextIndex for S\d here: ` + at("replication.go", "stuck-snapshot"),
		}, "has refused"},
		{"snapshot-keeps-term", snapshotTest, judge.AppendOnly, []string{
			`the handler leaves currentTerm at \d+: ` + at("replication.go", "func (r *Raft) TakeSnapshot"), "must adopt the newer term first",
		}, unrecorded},
	} {
		t.Run(c.bug, func(t *testing.T) {
			r := l.with(t, c.bug, c.test)
			r.Seeds = nil
			for seed := range uint64(replaySeeds) {
				r.Seeds = append(r.Seeds, seed+1)
			}
			o := requireFailure(t, r, c.rule)
			expectPlayback(t, r, o)

			text := must(newExaminer(r).describe(t.Context(), o)).format(t.Context(), "FAILED", false, failure.Style{})
			oneLine := strings.Join(strings.Fields(text), " ")
			for _, want := range c.want {
				if !regexp.MustCompile(want).MatchString(oneLine) {
					t.Errorf("want a match for %#q in the report:\n%v", want, text)
				}
			}
			if strings.Contains(oneLine, c.unwanted) {
				t.Errorf("want no %q in the report:\n%v", c.unwanted, text)
			}
		})
	}

	t.Run("waits in Cond and Once are named", func(t *testing.T) {
		r := l.with(t, "waits", "election")
		r.Seeds = []uint64{1}
		s, _ := searched(t, r)
		got := fmt.Sprint(s.report.Warnings)
		expectTexts(t, got, "in Cond.Wait", "waiting in Once.Do")
		if strings.Contains(got, "channel") {
			t.Errorf("got the warnings %s, want no mention of a channel for waits in sync.Cond and sync.Once", got)
		}
	})
}
