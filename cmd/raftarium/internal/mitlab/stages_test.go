package mitlab

import (
	"fmt"
	"strings"
	"testing"

	"raftarium/cmd/raftarium/internal/cli"
	"raftarium/cmd/raftarium/internal/mitlab/job"
	"raftarium/cmd/raftarium/internal/mitlab/judge"
	"raftarium/internal/testutil/expect"
)

// stageEdits plants mistakes in the small lab without adding lines. BUG selects one.
var stageEdits = []string{
	`case bug != "no-election":`, `case bug != "no-election" && (bug != "one-try" || r.Term == 0):`,
	"dice.Intn(300)", `map[bool]int{false: dice.Intn(300), true: 100}[bug == "fixed-timeout"]`,
	"b.LastIndex >= r.last() || bug == \"any-log\"", `b.LastIndex >= r.last() && bug != "refuses-equal-log" && bug != "one-try" || bug == "any-log"`,
	"2*r.votes > len(r.ends) {", `2*r.votes > len(r.ends) && bug != "never-wins" {`,
	"r.votes = r.Term+1, r.self, roleCandidate, 1", `r.votes = r.Term+1, r.self, roleCandidate, map[bool]int{false: 1, true: r.votes}[bug == "keeps-count" && r.role == roleCandidate]`,
	"go r.ask(peer, Ballot{", `if bug == "serial-votes" { b := Ballot{r.Term, r.self, r.last(), r.termAt(r.last())}; r.Unlock(); r.ask(peer, b); r.Lock(); continue }; go r.ask(peer, Ballot{`,
	"		r.misbehave()\n", `		if bug == "one-heartbeat" { return }` + "\n",
	"var a Answer\n\tif bug == \"race\"", `var a Answer; if bug == "no-entries" { u.Entries = nil }; if bug == "no-leader-commit" { u.Commit = 0 }; ` +
		`if bug == "wrong-prev-term" { u.PrevTerm = u.Term }` + "\n\tif bug == \"race\"",
	"r.next[peer] = a.Retry", `r.next[peer] = map[bool]int{false: a.Retry, true: u.PrevIndex + 1}[bug == "stuck-next"]`,
	"a.OK = true //", `a.OK = bug != "never-accepts" //`,
	"r.match[peer], r.next[peer] = end, end+1", `if r.next[peer] = end + 1; bug != "no-match" { r.match[peer] = end }`,
	"for r.commit < u.Commit &&", `if bug == "follower-never-commits" { u.Commit = 0 }; for r.commit < u.Commit &&`,
	"r.Log = append(r.Log, Item{r.Term, value})", `r.Log = append(r.Log, Item{r.Term + map[bool]int{true: 1}[bug == "start-term"], value})`,

	"r.commit = r.Base", `r.commit = map[bool]int{false: r.Base, true: r.last()}[bug == "commits-at-restart"]`,
	`	if bug == "commit-unchecked" &&`, `	if bug == "in-if" && u.Commit > r.commit { if r.commit = u.Commit; r.commit < 0 { return } }` +
		`; if bug != "in-else-if" || u.Commit <= r.commit {} else if r.commit = u.Commit; r.commit < 0 { return }` +
		`; if bug == "in-switch" && u.Commit > r.commit { switch r.commit = u.Commit; {} }` +
		`; if p := &r.commit; bug == "by-pointer" && u.Commit > *p { *p = u.Commit }; if bug == "commit-unchecked" &&`,
}

// stageLab is the small lab with stageEdits.
type stageLab struct {
	dir    string
	runner *runner
}

func (l stageLab) with(t *testing.T, bug, test string) *runner {
	t.Setenv("BUG", bug)
	l.runner.Tests = []string{test}
	return l.runner
}

func (l stageLab) at(t *testing.T, file, text string) string {
	return positionOf(t, l.dir, "raft/"+file, text)
}

func TestAReportNamesTheRightStageServerAndLine(t *testing.T) {
	l := stageLab{dir: edited(t, stageEdits...)}
	l.runner = variant(t, l.dir, "raft")
	l.runner.Seeds = []uint64{1, 2, 3}
	t.Run("stages", l.testStages)
	t.Run("cut off", l.testCutOff)
	t.Run("commit at restart", l.testCommitAtRestart)
	t.Run("hooks", l.testHooks)
	t.Run("kept votes", l.testKeptVotes)
}

func (l stageLab) testStages(t *testing.T) {
	pollQuickly(t)
	for _, c := range []struct {
		bug, test string
		want      []string
	}{
		{"no-election", "election", []string{"Nobody campaigned: none of them has ever sent a RequestVote"}},
		{"one-try", "election", []string{"Nobody campaigned: none of them asked for votes in a new term", "starts the last election so far"}},
		{"refuses-equal-log", "election", []string{"refused without a valid reason", "log is empty, just like S", "(Vote)"}},
		{"fixed-timeout", "persistence", []string{"and rightly so", "started no election", "rightly refuses", "all began 0.40s apart"}},
		{"never-wins", "election", []string{"got 5 of 5 votes", "but it didn't become leader"}},
		{"one-heartbeat", "agreement", []string{"No leader lasted", "The leader fell silent"}},
		{"serial-votes", "backup", []string{"which is cut off", "one at a time", l.at(t, "election.go", "serial-votes")}},
		{"no-entries", "agreement", []string{"The leader didn't send the new entry"}},
		{"start-term", "agreement", []string{"in term 1, but that entry has term 2"}},
		{"stuck-next", "backup", []string{"The last refusal was right", "didn't back up", l.at(t, "replication.go", "stuck-next")}},
		{"never-accepts", "agreement", []string{"The last request matched S", l.at(t, "replication.go", "never-accepts")}},
		{"wrong-prev-term", "agreement", []string{"doesn't match the leader's own log"}},
		{"no-commit", "agreement", []string{"A majority stored entry 1", "already shows that entry on"}},
		{"no-match", "agreement", []string{"A majority stored entry 1", "matchIndex [0 0 0 0 0] is too low for"}},
		{"no-leader-commit", "agreement", []string{"never sent it a leaderCommit above 0"}},
		{"follower-never-commits", "agreement", []string{"but its commitIndex stayed at 0", "(Append)"}},
		{"idle-leader", "agreement", []string{"was committed, but not applied", "(count)"}},
	} {
		t.Run(c.bug, func(t *testing.T) {
			r := l.with(t, c.bug, c.test)
			o := requireFailure(t, r, job.Progress)
			expectTexts(t, fmt.Sprint(o.Failure.Finding.Format()), c.want...)
			expectPlayback(t, r, o)
		})
	}
}

func (l stageLab) testCutOff(t *testing.T) {
	report := plainText(t, expectReport(t, l.with(t, "serial-votes", "backup"), cli.StatusNoProgress))
	inFigure, inStates := strings.Count(report, ", cut off"), strings.Count(report, " (cut off): ")
	if inFigure == 0 || inFigure != inStates {
		t.Errorf("the figure marks %d servers as cut off and the states mark %d, want the same number above 0:\n%s", inFigure, inStates, report)
	}
}

func (l stageLab) testCommitAtRestart(t *testing.T) {
	r := l.with(t, "commits-at-restart", "crashes")
	o := requireFailure(t, r, judge.StateMachineSafety)
	restart := job.Name(o.Failure.Server) + " restarts with commitIndex"
	expectTexts(t, fmt.Sprint(o.Failure.Finding.Lines), restart, l.at(t, "raft.go", "commits-at-restart"))
	expectPlayback(t, r, o)
}

func (l stageLab) testHooks(t *testing.T) {
	line := l.at(t, "replication.go", "in-if") + " (Append)"
	for bug, want := range map[string]string{"in-if": line, "in-else-if": line, "in-switch": line, "by-pointer": ""} {
		o := requireFailure(t, l.with(t, bug, "backup"), judge.StateMachineSafety)
		var sites []string
		for _, fact := range o.Failure.Finding.Lines {
			if fact.Event != nil && fact.Event.State != nil && fact.Event.Server == o.Failure.Server {
				sites = append(sites, fact.Site.String())
			}
		}
		expect.DeepEqual(t, "bug "+bug+": the lines that set the culprit's commitIndex", sites, []string{want})
	}
}

func (l stageLab) testKeptVotes(t *testing.T) {
	evidence := evidenceBySeed(t, l.with(t, "keeps-count", "election"), "election", 4, judge.VoteMajority)
	expectMention(t, evidence, "must start its count again: "+l.at(t, "election.go", "keeps-count"), true)
	expectMention(t, evidence, "must not count", false)
}
