package given

import (
	"fmt"
	"testing"

	"raftarium/internal/testutil/expect"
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

func TestAnUnreadLineOrAMissingPremiseIsRefused(t *testing.T) {
	for _, c := range []struct{ text, kinds, says string }{
		{"S1 (commit index 1): 1 1 2\nS2: 1 1\nS3: 1", "pes", `line 1, "S1 (commit index 1): 1 1 2"`},
		{"S1 (ausgefallen): 1 1 2\nS2: 1 1\nS3: 1\nat 0s heal", "pes", "line 1,"},
		{"S1*: 1 1 2\nS2: 1 1\nS3: 1", "pes", `found "S1*"`},
		{"Isolated leader: 1 1 2\nFollower A: 1 1\nFollower B: 1", "pes", `found "Isolated"`},
		{"Isolated A: 1 1 2\nB: 1 1\nC: 1", "pes", "line 1,"},
		{"Raft logs\n" + plainRows, "pes", "line 1,"},
		{"Election restriction\n" + plainRows, "pes", "line 1,"},
		{"Crashed 2\n" + plainRows, "pes", "line 1,"},
		{"Question 3\nPart 2\n" + plainRows, "pes", "line 2,"},
		{"S1 crashes,\nindex: 1 2 3\n" + plainRows, "pes", "line 1,"},
		{plainRows + "For (a), give the votes.", "pes", "line 4,"},
		{plainRows + "commitIndex = 3", "pes", "line 4,"},
		{plainRows + "Old leader:", "pes", "line 4,"},
		{"S1 is gone.\n```\n" + plainRows + "```", "pes", `line 1, "S1 is gone."`},
		{"\\caption{S1 is gone}\n\\begin{tabular}{cc} S1 & 1 \\\\ S2 & 1 \\end{tabular}", "pes", "line 1,"},
		{"S1: 1(x=1) 1(x=2)\nS2: 1(x=1) 1(x=3)\nS3: 1(x=1)", "es", "Log Matching"},
		{"S1: 1(add) 1(mov)\nS2: 1(add) 1(jmp)\nS3: 1(add)", "es", "Log Matching"},
		{"S1,1,1,2\nS2,1,1\nS3,1\nRound,1", "pes", `line 4, "Round,1"`},
		{"Spare,1\nS1,1,1,2\nS2,1,1\nS3,1", "pes", `line 1, "Spare,1"`},
		{"1 1 2\n1 1\n\n1", "pes", "empty log"},
		{"log s1 1 1 2\nlog s2 1 1\nlog s3 1", "pes", "`servers 3`"},
		{"servers 3\nlog s1 1,,2\nlog s2 1", "es", "can't have gaps"},
		{"Leader: 1\nA: 1 2\nB: 1 2", "ps", "depends on its term"},
		{"S1: 1 1\nS2: 1 1\nS3 (term 2): 1 2", "p", "`term s1 3`"},
	} {
		kinds, message := refusals(t, c.text)
		expect.Equal(t, fmt.Sprintf("the refused questions about %q", c.text), kinds, c.kinds)
		expect.Contains(t, fmt.Sprintf("the refusal for %q", c.text), message, c.says)
	}
}

func TestNotationIsNoReasonToRefuse(t *testing.T) {
	texts := []string{
		"S1 (crashed): 1 1 2\nS2 (follower): 1 1\nS3 (old leader): 1\ncommitted 1",
		"New leader: 1 2 3\nFollower A: 1 2\nCrashed follower: 1", "Index: 1 2 3\nAnn: 1 1 2\nBob: 1 1\nCy: 1", "lab1: 1 2\nlab2: 1 2\nlab3: 1",
		"Leader: 1 1\nHost A: 1 1\nHost B: 1", "Сервер А: 1 1\nСервер Б: 1 1\nСервер В: 1", "S1's log: 1 1\nLog of S2: 1\n- **Server 3**: 1",
		"S1: 1(add) 1(mov)\nS2: 1 (add) 1 (mov)\nS3: 1 1 2 (x←1)", "1 1 2\n\n1 1\n\n1", "Leader: 1 1 2\nCrashed follower A: 1 1\nFollower B: 1",
		"Server,Log\nS1,1 1 2\nS2,1 1\nS3,1", "Raft logs,,,\nindex,1,2,3\nS1,1,1,2\nS2,1,1,\nS3,1,,",
		"\"# text: a, b\",,\n" + plainRows, "# the solution\n```\n" + plainRows + "```",
		plainRows + "S1 is the leader for term 3.", plainRows + "partition S1 | S2 S3\nfaults last",
	}
	for _, title := range []string{"Question 3:", "Aufgabe 5 (6 Punkte)", "**Задача 2** (4)", "Exercice 1."} {
		texts = append(texts, title+"\n"+plainRows, "# about: safe\n"+title+"\nAnn: 1 1\nBob: 1 1\nCy: 1")
	}
	for _, text := range texts {
		if kinds, message := refusals(t, text); kinds != "" {
			t.Errorf("%q is refused with %q, want an answer", text, message)
		}
	}
}

func TestNoProofIgnoresALabelledLeader(t *testing.T) {
	const later = "S1 (term 4): 1 2\nS2 (term 4): 1 2\n"
	for _, label := range []string{"leader", "stale leader"} {
		text := later + "S3 (" + label + ", term 3): 1\n"
		s := start(t, parse(t, text))
		for index, want := range map[int]cluster.Decision{1: cluster.No, 2: cluster.Yes} {
			a, err := s.Answer(script.Fact{Kind: script.FactSafe, N: index})
			if err != nil {
				t.Fatalf("%sasking about entry %d: %v", text, index, err)
			}
			var v cluster.View
			s.View(&v)
			expect.Equal(t, fmt.Sprintf("%swhether entry %d can be lost", text, index), a.Decision, want)
			expect.Equal(t, fmt.Sprintf("%sIsSafe for entry %d", text, index), v.IsSafe(raft.Index(index), raft.Term(index)), want == cluster.No)
		}
		premises := parse(t, text).Premises()
		expect.DeepEqual(t, text+"the leaders", append(premises.Leaders, premises.OldLeaders...), []raft.ID{3})
	}

	// S3 can append an entry of term 3, win term 5, and commit its second entry.
	a, err := start(t, parse(t, later+"S3 (leader, term 3): 1 1\n")).Committable(2, 1)
	if err != nil || a.Decision == cluster.No {
		t.Errorf("whether the leader's entry can be committed: got %q, %v; want anything but no", &a, err)
	}
}
