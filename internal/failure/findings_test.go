package failure

import (
	"fmt"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"testing"

	"raftarium/internal/teach/rulelesson"
	"raftarium/internal/testutil/expect"
	"raftarium/internal/testutil/slow"
	"raftarium/netsim"
	"raftarium/netsim/cluster"
	"raftarium/netsim/cluster/check"
	"raftarium/netsim/cluster/hunt"
	"raftarium/netsim/cluster/script"
	"raftarium/raft"
	"raftarium/tests/builtin"
	"raftarium/tests/secondnode"
)

// rulebreaker is our Raft with a rule secretly switched off.
type rulebreaker struct {
	raft.Machine
	rule string
}

func (n rulebreaker) Step(ev raft.Event, out *raft.Effects) {
	if start, ok := ev.(*raft.Start); ok {
		start.Without = append(slices.Clip(start.Without), n.rule)
	}
	n.Machine.Step(ev, out)
}

func (n rulebreaker) Clone() raft.Machine { return rulebreaker{n.Machine.Clone(), n.rule} }

func secretlyWithout(rule string) cluster.Code {
	code := builtin.Code()
	ours := code.Raft.New
	code.Raft.New = func() raft.Machine { return rulebreaker{ours(), rule} }
	code.WatchCommits = true
	return code
}

// secretDemonstration returns the first violation in a rule's demonstration, for a report that can't know the rule.
func secretDemonstration(t *testing.T, rule string) Subject {
	t.Helper()
	text, _ := rulelesson.For(rule)
	sc, err := script.Parse(strings.NewReader(text), "")
	if err != nil {
		t.Fatalf("parsing the demonstration of %s: %v", rule, err)
	}
	sc.Config.Without = slices.DeleteFunc(sc.Config.Without, func(off string) bool { return off == rule })

	code := secretlyWithout(rule)
	result, err := hunt.Run(code, sc)
	v, failed := result.First()
	if err != nil || !failed {
		t.Fatalf("the demonstration of %s: failed = %v with the error %v, want a violation", rule, failed, err)
	}
	return Subject{Code: code, Scenario: sc, Violation: v}
}

// huntedFailures returns the failures of the first few seeds. There must be at least one.
func huntedFailures(t *testing.T, code cluster.Code) (list []Subject) {
	t.Helper()
	o := hunt.Default(code)
	o.MaxEvents = 10_000
	for n := range slow.Count(2, 12) {
		trial, err := hunt.Try(code, o, uint64(n+1))
		if err != nil {
			t.Fatalf("trying seed %d: %v", n+1, err)
		}
		if v, failed := trial.First(); failed {
			list = append(list, Subject{Code: code, Scenario: trial.Scenario, Violation: v})
		}
	}
	if len(list) == 0 {
		t.Fatal("no seed fails, want at least one")
	}
	return list
}

// replayTo returns a session that has just run the given event.
func replayTo(t *testing.T, subject Subject, event netsim.EventID) *cluster.Session {
	t.Helper()
	s, err := cluster.Open(subject.Code, subject.Scenario, cluster.Options{})
	if err != nil {
		t.Fatalf("opening the scenario: %v", err)
	}
	for s.Events() < event && s.Step() {
	}
	return s
}

func logAfter(t *testing.T, subject Subject, event netsim.EventID, id raft.ID) *raft.Status {
	t.Helper()
	var view cluster.View
	replayTo(t, subject, event).View(&view)
	return &view.Server(id).Raft
}

func fullReport(t *testing.T, subject Subject, style Style) string {
	r := NewReport(&subject.Violation)
	r.Evidence = Examine(t.Context(), subject)
	return r.Format(style)
}

func number(text string) int {
	n, _ := strconv.Atoi(text)
	return n
}

func TestReportShowsWhereAServerDroppedAnAcknowledgedCopy(t *testing.T) {
	claim := regexp.MustCompile(`S(\d+) drops entry (\d+), which it had acknowledged in #(\d+)$`)
	for rule, subjects := range map[string][]Subject{
		"truncate-only-on-conflict":    huntedFailures(t, secretlyWithout("truncate-only-on-conflict")),
		"snapshot-keeps-later-entries": {secretDemonstration(t, "snapshot-keeps-later-entries")},
	} {
		claims := 0
		for _, subject := range subjects {
			for _, e := range Examine(t.Context(), subject).Events {
				m := claim.FindStringSubmatch(e.Text)
				if m == nil {
					continue
				}
				claims++
				id, index, acked := raft.ID(number(m[1])), raft.Index(number(m[2])), netsim.EventID(number(m[3]))
				what := fmt.Sprintf("without %s, #%d %q: ", rule, e.ID, e.Text)
				held := logAfter(t, subject, e.ID-1, id).Entry(index)
				left := logAfter(t, subject, e.ID, id).Entry(index)

				expect.Equal(t, what+"the index", index, subject.Violation.Index)
				expect.Equal(t, what+"the acknowledgement comes first", acked <= e.ID, true)
				expect.Equal(t, what+"the server had the entry when it acknowledged it", logAfter(t, subject, acked, id).Last() >= index, true)
				expect.Equal(t, what+"the server had the entry before", held != nil, true)
				expect.Equal(t, what+"the server still has it afterwards", held != nil && left != nil && left.Term == held.Term, false)
			}
		}
		if claims == 0 {
			t.Errorf("without %s, no report shows a dropped copy, want at least one", rule)
		}
	}
}

func TestReportShowsNoDroppedCopyIfNoneWasAcknowledged(t *testing.T) {
	for _, rule := range []string{"majority-to-commit", "election-restriction"} {
		if report := fullReport(t, secretDemonstration(t, rule), Style{}); strings.Contains(report, "had acknowledged") {
			t.Errorf("without %s, got a dropped copy, want none:\n%s", rule, report)
		}
	}
}

// neverOverwrites saves only the entries beyond the end of its disk, so a truncation happens only in memory.
type neverOverwrites struct {
	raft.Machine
	last raft.Index // on disk
}

func (n *neverOverwrites) Step(ev raft.Event, out *raft.Effects) {
	if start, ok := ev.(*raft.Start); ok {
		n.last = raft.Index(len(start.Log))
	}
	n.Machine.Step(ev, out)
	for i := range out.Saves {
		if s := &out.Saves[i]; s.From != 0 {
			s.Entries = s.Entries[min(int(n.last+1-s.From), len(s.Entries)):]
			s.From = n.last + 1
			n.last += raft.Index(len(s.Entries))
		}
	}
}

func (n *neverOverwrites) Clone() raft.Machine { return &neverOverwrites{n.Machine.Clone(), n.last} }

func TestReportSaysWhenLogsDifferOnlyOnDisk(t *testing.T) {
	code := builtin.Code()
	code.Raft = raft.Implementation{Name: "mine", New: func() raft.Machine { return &neverOverwrites{Machine: secondnode.Implementation().New()} }}
	claim := regexp.MustCompile(`^The logs differ only on disk: S(\d+)'s entry (\d+) has term (\d+) in memory, but term (\d+) on its disk\.$`)
	for _, subject := range huntedFailures(t, code) {
		e := Examine(t.Context(), subject)
		m := claim.FindStringSubmatch(e.Finding)
		if m == nil {
			t.Errorf("got the finding %q, want a difference on disk, in:\n%s", e.Finding, fullReport(t, subject, Style{}))
			continue
		}

		id, index := raft.ID(number(m[1])), raft.Index(number(m[2]))
		onDisk, _ := replayTo(t, subject, subject.Violation.Event).OnDisk(id, index)
		inMemory := logAfter(t, subject, subject.Violation.Event, id).Entry(index).Term
		expect.Equal(t, e.Finding+" The term in memory", int(inMemory), number(m[3]))
		expect.Equal(t, e.Finding+" The term on disk", int(onDisk), number(m[4]))
		expect.Contains(t, "the figure", Style{}.render(e.Figure), "the log on S"+m[1]+"'s disk")
	}
}

func TestLogsThatDifferInMemoryAreNotBlamedOnTheDisk(t *testing.T) {
	for _, rule := range []string{"append-consistency-check", "truncate-on-conflict"} {
		for _, subject := range huntedFailures(t, secretlyWithout(rule)) {
			expect.Equal(t, "the finding for "+subject.Violation.Text, Examine(t.Context(), subject).Finding, "")
		}
	}
}

func TestReportGivesBothNumbersOfARenumberedRetry(t *testing.T) {
	const run = "servers 3\nclients 1\nworkload none\nfor 3s\nwithout %s\nat 1s lose reply\nat 1s append c1 x A\n"
	findingWithout := func(rule string) string {
		subject := lastViolation(t, fmt.Sprintf(run, rule))
		result, _ := hunt.Run(subject.Code, subject.Scenario)
		subject.Violation, _ = result.First()
		return Examine(t.Context(), subject).Finding
	}

	claim := regexp.MustCompile(`^C1's retry \(entry 3\) has sequence number (\d+), but entry 2 has number (\d+)\.$`)
	got := findingWithout("one-sequence-number")
	if m := claim.FindStringSubmatch(got); m == nil || number(m[1]) <= number(m[2]) {
		t.Errorf("got the finding %q, want entries 3 and 2, with a higher number for entry 3", got)
	}
	expect.Equal(t, "the finding for a retry with the same number", findingWithout("session-table"), "")
}

func TestLikelyCauseIsTheLastCommitThatIncludesTheIndex(t *testing.T) {
	commit := func(event netsim.EventID, from, to raft.Index) cluster.OldTermCommit {
		return cluster.OldTermCommit{Moment: check.Moment{Event: event}, From: from, To: to}
	}
	commits := []cluster.OldTermCommit{commit(10, 1, 5), commit(20, 3, 6), commit(30, 8, 9), commit(50, 1, 9)}
	for _, c := range []struct {
		property check.Property
		index    raft.Index
		want     netsim.EventID
	}{
		{check.LeaderCompleteness, 2, 10},
		{check.LeaderCompleteness, 3, 20},
		{check.StateMachineSafety, 6, 20},
		{check.LeaderCompleteness, 7, 0},
		{check.LeaderCompleteness, 0, 0},
		{check.ExactlyOnce, 3, 0},
	} {
		var got netsim.EventID
		if cause := FindLikelyCause(commits, &check.Violation{Property: c.property, Index: c.index, Event: 40}); cause != nil {
			got = cause.Commit.Event
		}
		expect.Equal(t, fmt.Sprintf("the event blamed for %s at index %d", c.property, c.index), got, c.want)
	}
}

func TestReportOfFigure8NamesTheCommitAndFits(t *testing.T) {
	subject := secretDemonstration(t, "current-term-commit")
	expect.Contains(t, "the report", fullReport(t, subject, Style{}), "\nlikely cause at ", "by counting replicas", OldTermRule)

	onScreen := fullReport(t, subject, Style{Terminal: true})
	expect.Contains(t, "the report on a terminal", onScreen, "likely cause at ", "index")
	if rows := strings.Count(onScreen, "\n"); rows > standardRows {
		t.Errorf("the report has %d rows, want at most %d:\n%s", rows, standardRows, onScreen)
	}
}
