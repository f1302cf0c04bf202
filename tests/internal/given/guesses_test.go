package given

import (
	"fmt"
	"math/rand/v2"
	"strings"
	"testing"

	"raftarium/internal/testutil/expect"
	"raftarium/internal/testutil/slow"
	"raftarium/netsim/cluster"
	"raftarium/netsim/cluster/script"
	"raftarium/netsim/cluster/travel"
	"raftarium/raft"
	"raftarium/tests/builtin"
)

// refusals asks the three kinds of question about a text, as the command and the visualizer do. It returns the initials
// of the refused kinds (possible, electable, safe), and the last error. Logs that a run rejects get only the first kind.
func refusals(t *testing.T, text string) (kinds, message string) {
	t.Helper()
	sc := parse(t, text)
	note := func(kind string, err error) {
		if err != nil {
			kinds += kind
			message = err.Error()
		}
	}
	_, err := sc.Origin()
	note("p", err)
	if sc.Check(nil) != nil {
		return kinds, message
	}

	run, err := travel.Open(builtin.Code(), sc, travel.Options{})
	if err != nil {
		t.Fatalf("opening %q: %v", text, err)
	}
	_, err = run.Session().Answer(script.Fact{Kind: script.FactElectable, Server: 1})
	note("e", err)
	_, err = run.Session().Answer(script.Fact{Kind: script.FactSafe, N: 1})
	note("s", err)
	_, commitErr := start(t, sc).Committable(1, 0)
	expect.Equal(t, fmt.Sprintf("%q: the error for committable, like that for safe", text), fmt.Sprint(commitErr), fmt.Sprint(err))
	return kinds, message
}

const plainRows = "S1: 1 1 2\nS2: 1 1\nS3: 1\n"

func TestAGuessThatCouldChangeAnAnswerIsRefusedWithItsLine(t *testing.T) {
	for _, c := range []struct{ text, kinds, says string }{
		{"S1: 1 1 2 (commit index 3)\nS2: 1 1\nS3: 1", "pes", `1: found "S1: 1 1 2 (commit index 3)"`},
		{"S1: 1 1 2\nS2: 1 1\nS3: 1 (commitIndex 2)", "pes", `3: found`},
		{"S1: 1 1 2 (committed)\nS2: 1 1\nS3: 1", "pes", "`committed 2`"},
		{"S1: 1* 1* 2*\nS2: 1 1\nS3: 1", "pes", "`committed 2`"},
		{"servers 3\nS1: 1 1 **2**\nS2: 1 1\nS3: 1", "pes", "2: found"},
		{plainRows + "commitIndex = 3", "pes", "4: found"},
		{plainRows + "Entry 3 is committed.", "pes", "4: found"},
		{plainRows + "Entry 3 is committed. Can S2 win?", "pes", "4: found"},
		{plainRows + "Entry 3 is committed, but entry 4 is not.", "pes", "4: found"},
		{plainRows + "All entries are committed.", "pes", "4: found"},
		{plainRows + "S1 has just crashed.", "es", "`S1 (crashed): 1 1 2`"},
		{plainRows + "S1 has crashed and will not return.", "es", "4: found"},
		{plainRows + "The leader has just crashed.", "es", "`S1 (crashed): 1 1 2`"},
		{"Ann: 1 1 2\nBob: 1 1\nCy: 1\nBob is down for good.", "es", "4: found"},
		{"S1 (just crashed): 1 1 2\nS2: 1 1\nS3: 1", "es", "1: found"},
		{"servers 3\nS1 (crashed): 1 1 2\nS2: 1 1\nS3: 1", "es", "`at 0s crash s1`"},
		{"Suppose that S3 has just been elected.\n" + plainRows, "ps", "(leader, term 3)"},
		{plainRows + "The term of S3 is still 1.", "p", "(term 2)"},
		{"S1: 1 1 2\nS2: 1 1\nS3: 1 (learner)", "pes", "3: found"},
		{"S1: 1(x=1) 1(x=2)\nS2: 1(x=1) 1(x=3)\nS3: 1(x=1)", "es", "Log Matching"},
		{"S1: 1(add) 1(mov)\nS2: 1(add) 1(jmp)\nS3: 1(add)", "pes", "2: found"},
		{"Host,1,2,3\nalpha,1,1,2\nbeta,1,1\ngamma,1", "p", "`index: 1 2 3`"},
		{"1 2 3\n1 1 2\n1 1\n1", "p", "`index: 1 2 3`"},
		{"S1,1,1,2\nS2,1,1\nS3,1\nRound,1", "pes", `4: found "Round,1"`},
		{"ann,1,1,2\nbob,1,1\ncy,1\nRound,1", "pes", `4: found "Round,1"`},
		{"Spare,1\nS1,1,1,2\nS2,1,1\nS3,1", "pes", `1: found "Spare,1"`},
		{plainRows + "Old leader:", "pes", "4: found"},
		{"1 1 2\n1 1\n\n1", "pes", "empty log"},
		{"S1: 1.1 2.1\nS2: 1.1\nS3: 1.1", "pes", "either number"},
		{"log s1 1 1 2\nlog s2 1 1\nlog s3 1", "pes", "`servers 3`"},
		{"servers 3\nlog s1 1,,2\nlog s2 1", "es", "2: found"},
		{"Leader: 1\nA: 1 2\nB: 1 2", "ps", "depends on its term"},
		{"S1: 1 1\nS2: 1 1\nS3 (term 2): 1 2", "p", "`term s1 3`"},
	} {
		kinds, message := refusals(t, c.text)
		expect.Equal(t, fmt.Sprintf("the refused questions about %q", c.text), kinds, c.kinds)
		expect.Contains(t, fmt.Sprintf("the refusal for %q", c.text), message, c.says)
		if _, err := script.ReadLogs(c.text); err == nil && strings.Contains(kinds, "s") && !strings.HasPrefix(c.text, "log") {
			t.Errorf("ReadLogs(%q) succeeded, want an error, because the editor would answer where a file is refused", c.text)
		}
	}
}

func TestTitlesQuestionsAndHarmlessFactsAreNoReasonToRefuse(t *testing.T) {
	texts := []string{
		"S1: 1 1 2 (commit index 2)\nS2: 1 1 (commit index 1)\nS3: 1 (commit index 0)", "S1: 1* 1* 2\nS2: 1* 1\nS3: 1*",
		"S1: 1 1 2 (uncommitted)\nS2: 1 1 (slow)\nS3: 1 (old leader)", "S1: 1 1 2 (crashed, then restarted)\nS2: 1 1\nS3: 1",
		"S1 (crashed): 1 1 2\nS2: 1 1\nS3: 1\nS1 has just crashed.\nThe leader has failed us.",
		"servers 3\nS1 (crashed): 1 1 2\nS2: 1 1\nS3: 1\nat 0s crash s1",
		"New leader: 1 2 3\nFollower A: 1 2\nFollower B: 1", "Slot: 1 2 3\nAnn: 1 1 2\nBob: 1 1\nCy: 1", "lab1: 1 2\nlab2: 1 2\nlab3: 1",
		"1 1 2\n\n1 1\n\n1", "123\n12\n1",
	}
	for _, prose := range []string{
		"Question 3: Committed entries", "Raft commit rules", "Spring 2024", "Initial state:", "Homework, 3",
		"Server logs after the crash", "Is entry 3 committed?", "If S1 crashes, can S2 be elected?", "Mark the entries that are committed.",
		"Explain why S3 can't be the leader.", "Entry 3 is not committed.", "Entry 2 is committed.", "Servers may have crashed.",
		"An entry is committed once a majority stores it.", "S1 has an entry of term 2.", "S2 crashed and restarted.",
		"Each number is the term of an entry.", "Good luck with the exam!", "Exercise 4: Committed entries (5 points)",
		"List the committed entries of S1.",
	} {
		texts = append(texts, prose+"\n"+plainRows, plainRows+prose)
	}
	for _, text := range texts {
		if kinds, message := refusals(t, text); kinds != "" {
			t.Errorf("%q is refused with %q, want an answer", text, message)
		}
		if _, err := script.ReadLogs(text); err != nil && !strings.Contains(text, "(crashed)") {
			t.Errorf("ReadLogs(%q) failed: %v", text, err)
		}
	}
}

// The rule: a commit in prose is either refused, or leaves the answer that a `committed` line gives.
func TestACommitInProseNeverGivesAnotherAnswerThanItsLine(t *testing.T) {
	random := rand.New(rand.NewPCG(5, 5))
	answered := 0
	for range slow.Count(150, 3000) {
		rows := ""
		g := randomLogs(random, 3)
		for _, id := range script.FirstServers(3) {
			rows += fmt.Sprintf("S%d: %d\n", id, g.Log(id))
		}
		index := 1 + random.IntN(3)
		got, err := parse(t, fmt.Sprintf("%sEntry %d is committed.", rows, index)).Origin()
		if err != nil {
			continue
		}
		answered++
		want, _ := parse(t, fmt.Sprintf("%scommitted %d", rows, index)).Origin()
		expect.Equal(t, fmt.Sprintf("%swhether they are possible with entry %d committed", rows, index), got.Possible, want.Possible)
	}
	if answered == 0 {
		t.Error("every claim was refused, want harmless ones answered")
	}
}

func TestNoProofIgnoresALabelledLeader(t *testing.T) {
	const later = "S1 (term 4): 1 2\nS2 (term 4): 1 2\n"
	for _, label := range []string{"leader", "stale leader"} {
		text := later + "S3 (" + label + ", term 3): 1\n"
		s := start(t, parse(t, text))
		for index, want := range map[int]cluster.Decision{1: cluster.No, 2: cluster.NotDecided} {
			a, err := s.Answer(script.Fact{Kind: script.FactSafe, N: index})
			if err != nil {
				t.Fatalf("%sasking about entry %d: %v", text, index, err)
			}
			var v cluster.View
			s.View(&v)
			expect.Equal(t, fmt.Sprintf("%swhether entry %d can be lost", text, index), a.Decision, want)
			expect.Equal(t, fmt.Sprintf("%sIsSafe for entry %d", text, index), v.IsSafe(raft.Index(index), raft.Term(index)), want == cluster.No)
		}
		_, err := script.ReadLogs(text)
		expect.Contains(t, text+"the error for pasted logs", fmt.Sprint(err), "leader of an earlier term such as S3")
	}

	// S3 can append an entry of term 3, win term 5, and commit its second entry.
	a, err := start(t, parse(t, later+"S3 (leader, term 3): 1 1\n")).Committable(2, 1)
	if err != nil || a.Decision == cluster.No {
		t.Errorf("whether the leader's entry can be committed: got %q, %v; want anything but no", &a, err)
	}
}
