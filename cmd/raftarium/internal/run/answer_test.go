package run

import (
	"encoding/json"
	"reflect"
	"strings"
	"testing"

	"raftarium/cmd/raftarium/internal/cli"
	"raftarium/cmd/raftarium/internal/cli/clitest"
	"raftarium/internal/testutil/expect"
)

const figure8c = "workload none\nlog s1 1 2 4\nlog s2 1 2\nlog s3 1 2\nlog s4 1\nlog s5 1 3\n"

func TestQuestionsAndPracticeGiveAnAnswerOrAUsageError(t *testing.T) {
	for _, c := range []struct {
		args   string
		status int
		want   string
	}{
		{"run - --at 0s --about electable:s4", 0, "No. S4 gets 1 of 5 votes"},
		{"run - --at 0s --about safe:3", 0, "show me: "},
		{"run - --at 0s --about safe:2", 2, "terms 2 and 3"},
		{"run - --at 0s --about safe:9:1", 2, "no log has an entry at index 9"},
		{"run - --at 0s --about electable:s9", 2, "S9 is not in the cluster"},
		{"run - --at 0s --about safe:x", 2, "like electable:s3"},
		{"run - --at 0s --about committed", 2, "Ask `safe` for the entries that can no longer be lost, or `committable`"},
		{"run - --about committed:2:2", 2, "`committable`"},
		{"run - --about safe:1", 2, "--at 0s"},
		{"run - --about safe", 2, "--at 0s"},
		{"run - --at 0s --about safe:", 2, "like electable:s3"},
		{"run - --at 0s --about safe --about safe:x", 2, `found "safe:x"`},
		{"run - --at 0s --about safe --about entry:2", 2, "entry:2 cannot be combined"},
		{"run - --explain --about entry:1 --about entry:2", 2, "entry:1 cannot be combined"},
		{"run - --at 1s --about safe --about possible", 2, "write --at 0s"},
		{"run - --about possible --about possible", 2, "twice"},
		{"run --at 0s --about safe", 0, "No log has an entry"},
		{"run --at 10s --about safe", 2, "the limit is 500"},
		{"practice --questions 1", 0, "practice:1"},
		{"practice --students 0", 2, "at least 1"},
		{"run practice:1 --explain", 0, "has won the election"},
		{"run practice:3", 2, "impossible"},
		{"run practice:x", 2, "like practice:2"},
	} {
		t.Run(c.args, func(t *testing.T) {
			r := clitest.Invoke(t, figure8c, strings.Fields(c.args)...)
			r.WantStatus(c.status)
			r.WantInOutput(c.want)
		})
	}
}

// Whichever way a question is asked, it gets the answer that it gets alone.
func TestAnAnswerKeyHasTheSingleAnswersInOrder(t *testing.T) {
	ask := func(questions ...string) (answers []answerJSON, text string) {
		args := []string{"run", "-", "--at", "0s"}
		for _, q := range questions {
			args = append(args, "--about", q)
		}
		_, text, _ = clitest.Execute(t.Context(), clitest.Program(), figure8c, false, args...)
		_, stdout, stderr := clitest.Execute(t.Context(), clitest.Program(), figure8c, false, append(args, "--json")...)
		var out outcomes
		if err := json.Unmarshal([]byte(stdout), &out); err != nil {
			t.Fatalf("decoding the answers to %q: %v\n%s", questions, err, stderr)
		}
		if out.Answer != nil {
			out.Answers = append(out.Answers, *out.Answer)
		}
		return out.Answers, text
	}

	for asked, singles := range map[string]string{
		"electable":                    "electable:s1 electable:s2 electable:s3 electable:s4 electable:s5",
		"safe":                         "safe:1:1 safe:2:2 safe:2:3 safe:3:4",
		"committable":                  "committable:1 committable:2:2 committable:2:3 committable:3",
		"safe:3 possible electable:s4": "safe:3 possible electable:s4",
	} {
		var want []answerJSON
		for single := range strings.FieldsSeq(singles) {
			answer, _ := ask(single)
			expect.Len(t, "the answers to --about "+single, answer, 1)
			want = append(want, answer...)
		}
		got, text := ask(strings.Fields(asked)...)
		if !reflect.DeepEqual(got, want) {
			t.Errorf("--about %s gives\n%+v\nwant the answers to %s:\n%+v", asked, got, singles, want)
		}
		for _, a := range want {
			_, rest, found := strings.Cut(text, a.Question+"\n")
			if !found {
				t.Fatalf("--about %s: want the question %q in the text after the previous question:\n%s", asked, a.Question, text)
			}
			expect.Contains(t, "--about "+asked+": the text after the question "+a.Question, rest, a.Reason)
			text = rest
		}
	}
}

func TestTheScenarioOfAnAnswerRuns(t *testing.T) {
	_, stdout, _ := clitest.Execute(t.Context(), clitest.Program(), figure8c, false, "run", "-", "--at", "0s", "--about", "safe 2 2", "--json")
	var out struct{ Answer answerJSON }
	if err := json.Unmarshal([]byte(stdout), &out); err != nil {
		t.Fatalf("decoding the answer: %v\n%s", err, stdout)
	}
	expect.Equal(t, "the answer to --about 'safe 2 2' for the logs of Figure 8(c)", out.Answer.Decision, "yes")
	expect.Len(t, "the answer's votes, one for each server", out.Answer.Votes, 5)
	r := clitest.Invoke(t, out.Answer.Scenario, "run", "-", "--explain")
	r.WantStatus(cli.StatusOK)
	r.WantInStdout("No server has entry 2 of term 2")
}

func TestPossibleLogsGetNoWarningOnTheDefaultTerms(t *testing.T) {
	r := clitest.Invoke(t, "1 1\n1 1\n1 2\n", "run", "-", "--about", "possible")
	r.WantInStdout("Yes.")
	if strings.Contains(r.Stdout+r.Stderr, "warning") {
		t.Errorf("got a warning, want none\n%v", r)
	}
}

func TestQuestionsOnGivenLogsGetAnAnswerOrAdvice(t *testing.T) {
	const (
		impossible = "servers 3\nlog s1 1 2\nlog s2 1 4\nlog s3 1 3 5\n"
		crashed    = "log s1 1 1\nlog s2 1 1\nlog s3 1\nlog s4 1\nlog s5 1\nat 0s crash s1 s5\n"
		hole       = "servers 5\nlog s1 1,1,,2,2\n"
	)
	for _, c := range []struct {
		file, args string
		status     int
		want       string
	}{
		{"1 1\n1 1\n1 2\n", "--about possible", 0, "Yes. The logs are possible if all current terms are 3."},
		{"1 1\n1 1\n1 2\n", "--at 0s", 2, "`term s1 3`"},
		{"1 1\n1 1\n1 2\n", "--at 0s --about possible --about electable", 0, "All servers are in term 3."},
		{"1 1\n1 1\n1 2\n", "--at 1ms --about electable:s3", 0, "All servers started in term 3."},
		{"S1 (term 2): 1 1\nS2 (term 2): 1 1\nS3 (term 2): 1 2\n", "--about possible", 0, "No. "},
		{"Leader: 1 2\nFollower 1: 1 4\n(a) 1 3 5\n", "--about possible", 0, "Leader is S1, Follower 1 is S2, (a) is S3."},
		{"Leader: 1 1\nFollower: 1\n", "--at 0s --about electable:s1 --json", 0, `"Leader is S1, Follower is S2."`},
		{figure8c, "--about possible", 0, "show me: "},
		{figure8c, "--about possible --at 1s", 2, "leave out --at"},
		{"servers 3\n", "--about possible", 2, "needs a file that lists the logs"},
		{"servers 1\nlog s2 1\n", "--about possible", 2, "`servers 2`"},
		{impossible, "--about possible", 0, "No. The leader of term 4 cannot have been elected."},
		{impossible, "--at 0s --about electable:s1 --json", 0, `"Raft cannot produce these logs.`},
		{hole, "--about possible", 0, "No. In S1's log, index 3 is empty"},
		{hole, "--at 0s", 0, "The run moves the later entries up to fill the gap."},
		{"servers 3\nlog s1 124\nlog s2 1 2\nlog s3 1 2\n", "--at 0s", 2, "`1 2 4`"},
		{"log s1 5 6 7\nlog s2 5 8\nlog s3 5 8\n", "--at 0s --about electable:s1", 2, "`servers 3`"},
		{"log s1 5 6 7\nlog s2 5 8\nlog s3 5 8\n", "--at 0s --about electable:s1 --servers 5", 0, "3 of 5 votes"},
		{"log s1 1 1\nlog s2 1\n", "--about possible --servers 5", 0, "Yes."},
		{"log s1 5 6 7\nlog s2 5 8\nlog s3 5 8\n", "--at 0s", 0, "S5"},
		{crashed, "--at 0s --about electable:s3", 0, "No with the servers that are up. Yes after a restart of S5."},
		{crashed, "--at 0s --about electable:s2", 0, "Yes with the servers that are up, and also"},
		{crashed, "--at 0s --about safe:2", 0, "No with the servers that are up. Yes after"},
		{figure8c, "--at 0s --about committable:2:3", 0, "Yes. S5 has the entry"},
		{"1 2 4\n1 2 4\n1 2 4\n1\n1 3\n", "--at 0s --about committable:2:3", 0, "No. No log can have both"},
		{figure8c, "--at 0s --about committable:2", 2, "like committable:2:2"},
	} {
		t.Run(c.args, func(t *testing.T) {
			r := clitest.Invoke(t, c.file, strings.Fields("run - "+c.args)...)
			r.WantStatus(c.status)
			r.WantInOutput(c.want)
		})
	}
}

func TestTheAnswerComesFirstAndPlainLogsGetNoStateTables(t *testing.T) {
	for file, wantTables := range map[string]bool{
		"S1: 1 2\nS2: 1\nS3: 1\n":       false,
		figure8c:                        false,
		figure8c + "at 0s crash s4\n":   false,
		figure8c + "at 0s timeout s4\n": true,
		"servers 3\n":                   true,
	} {
		_, out, diag := clitest.Execute(t.Context(), clitest.Program(), file, false, "run", "-", "--at", "0s", "--about", "electable:s1")
		if want := "Can S1 win"; !strings.HasPrefix(out, want) {
			t.Errorf("for %q, want the output to begin with %q, got\n%s%s", file, want, out, diag)
		}
		if got := strings.Contains(out, "last index"); got != wantTables {
			t.Errorf("for %q, the output has state tables (\"last index\"): got %t, want %t\n%s%s", file, got, wantTables, out, diag)
		}
	}
}

func TestAnAnswerAboutATableSaysNothingAboutARun(t *testing.T) {
	const table = "S1 (leader, term 2): 1 2\nS2 (term 2): 1\nS3 (term 2, crashed): 1\npartition S1 | S2 S3\n"
	for _, about := range []string{"possible", "electable:s1", "electable", "safe:2"} {
		r := clitest.Invoke(t, table, "run", "-", "--at", "0s", "--about", about)
		r.WantNotInStdout("warning", "digest", "outstanding")
		expect.Equal(t, "the standard error for "+about, r.Stderr, "")
	}

	r := clitest.Invoke(t, table, "run", "-", "--at", "0s", "--about", "electable:s1", "--json")
	r.WantInStdout(`"digest"`, `"clients"`, `"down"`, `"partitioned"`, `clients 1\n`, `workload none\n`)
	clitest.Invoke(t, table, "run", "-", "--at", "0s").WantInOutput("The run begins with `crash s3`")
}

func TestTheTextAndTheJSONStateThePremises(t *testing.T) {
	const table = "S1: 1\nS2: 1\nS3: 1\npartition S1 | S2 S3\n"
	for _, about := range []string{"possible", "electable:s1", "electable", "safe:1", "committable"} {
		args := []string{"run", "-", "--at", "0s", "--about", about}
		clitest.Invoke(t, table, args...).WantInStdout("Premises: The cluster has 3 servers. A partition separates S1 from S2 and S3.")
		clitest.Invoke(t, table, append(args, "--json")...).WantInStdout(`"premises": "The cluster has 3 servers. A partition`)
	}
}
