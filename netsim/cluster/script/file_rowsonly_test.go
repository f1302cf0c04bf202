package script_test

import (
	"errors"
	"fmt"
	"math/rand/v2"
	"slices"
	"strings"
	"testing"

	"raftarium/internal/testutil/expect"
	"raftarium/internal/testutil/slow"
	"raftarium/netsim/cluster/script"
)

func parse(t *testing.T, text string) *script.Scenario {
	t.Helper()
	sc, err := script.Parse(strings.NewReader(text), "test")
	if err != nil {
		t.Fatalf("Parse(%q) failed: %v", text, err)
	}
	return sc
}

// readLogs returns the logs in a text, with a row for each server, or the reason why a question gets no answer.
func readLogs(text string) (script.Given, error) {
	sc, err := script.Parse(strings.NewReader(text), "f")
	if err != nil {
		return script.Given{}, err
	}
	g := sc.Config.Given
	if g.IsZero() {
		return g, errors.New("there are no logs")
	}
	for len(g.Logs) < sc.Config.Servers {
		g.Logs = append(g.Logs, nil)
	}
	return g, sc.Premises().Check(script.AboutAll)
}

func TestAQuestionAcceptsCommonFormats(t *testing.T) {
	for _, text := range []string{
		"1 1 2\n1\n-", "1 1 2\r\n1\r\n-\r\n", "Server 1: 1, 1, 2\nServer 2: 1\nServer 3:", "(a)\t1\t1\t2\n(b)\t1\t\t\n(c)\t\t\t",
		"| index | 1 | 2 | 3 |\n|---|---|---|---|\n| S1 | 1 | 1 | 2 |\n| S2 | 1 | - | - |\n| S3 | | | |",
		"\t1\t2\t3\nS1\t1\t1\t2\nS2\t1\nS3", "| Server | 1 | 2 | 3 |\n|---|---|---|---|\n| S1 | 1 | 1 | 2 |\n| S2 | 1 | | |\n| S3 | | | |",
		"Log index 1 2 3\nS1: 1 1 2\nS2: 1\nS3: -",
		"s1 = [1,1,2]\n\ns2 = [1]\ns3 = []", "servers 3\nlog s1 1 1 2\nlog s2 1",
	} {
		const want = "log s1 1 1 2\nlog s2 1\nlog s3\n"
		if g, err := readLogs(text); err != nil || g.String() != want {
			t.Errorf("readLogs(%q) = %q, %v; want %q", text, g, err, want)
		}
	}
	for _, text := range []string{"1 2\n1", "S1 1 2\nS2 1", "leader: 1 2\nfollower: 1"} {
		const want = "log s1 1 2\nlog s2 1\n"
		if g, err := readLogs(text); err != nil || g.String() != want {
			t.Errorf("readLogs(%q) = %q, %v; want %q, with no row taken for a heading", text, g, err, want)
		}
	}
}

func TestAQuestionRefusesMalformedOrOversizedLogs(t *testing.T) {
	for _, text := range []string{"", "hello", "1 x 2", "1 0", "1 -2", "1 - 2", "log s1 x", strings.Repeat("1\n", 26), strings.Repeat("1 ", 101)} {
		if g, err := readLogs(text); err == nil {
			t.Errorf("readLogs(%q) = %q, want an error", text, g)
		}
	}
}

func TestParseAcceptsCommonLogFormats(t *testing.T) {
	for _, text := range []string{
		"S1 (commitIndex 2): 1 1 2\nS2: 1 1\nS3: 1",
		"| Node | 1 | 2 | 3 |\n|---|---|---|---|\n| S1 | 1 | 1 | 2 |\n| S2 | 1 | 1 | |\n| S3 | 1 | | |",
		"S1: (1,1) (2,1) (3,2)\nS2: (1,1) (2,1)\nS3: (1,1)", "S1：1 1 2\nS2：1 1\nS3：1", "1) 1 1 2\n2) 1 1\n3) 1",
		"S3: 1\nS1: 1 1 2\nS2: 1 1", "Server 1  1 1 2\nServer 2  1 1\nServer 3  1", "[[1,1,2],[1,1],[1]]",
		"S1 log: 1 1 2\nS2's log: 1 1\nS3 log: 1", "- **S1**: 1, 1, 2\n- **S2**: 1, 1\n- **S3**: 1",
		"Three servers\nS1: 1 1 2\nS2: 1 1\nS3: 1",
		"Question 3:\nS1: 1 1 2\nS2: 1 1\nS3: 1", "(b) 1 1 2\n(a) 1 1\n(c) 1",
		"servers 3\nlog s1 [1,1,2]\nlog s2 [1,1]\nlog s3 [1]", "servers 3\nS1: 1 1 2\nS2: 1 1\nS3: 1",
		"S1: 1 1 2\nS2: 1 1\nS3: 1\nat 0s crash s1", "committed 1\nS3: 1\nS1: 1 1 2\nS2: 1 1\nterm s1 2",
		"Follower (S3): 1\nLeader (S1): 1 1 2\nFollower S2: 1 1", "ann: 1 1 2\nbob: 1 1\neve: 1",
		"log index  1 2 3\nleader for term 2: 1 1 2\n(a) 1 1\n(b) 1", "index 1 2 3\nS1:   1 1 2\nS2:   1 1\nS3:   1",
		"Server,Log\nS1,1 1 2\nS2,1 1\nS3,1", "Server logs after the crash\nS1: 1 1 2\nS2: 1 1\nS3: 1\nCan S3 win in term 3?",
		"| Server / Index | 1 | 2 | 3 |\n|---|---|---|---|\n| S1 | 1 | 1 | 2 |\n| S2 | 1 | 1 | |\n| S3 | 1 | | |",
	} {
		c := parse(t, text).Config
		expect.Equal(t, fmt.Sprintf("%q: servers", text), c.Servers, 3)
		expect.Equal(t, fmt.Sprintf("%q: logs", text), fmt.Sprint(c.Given.Logs), "[[1 1 2] [1 1] [1]]")
	}
	expect.Equal(t, "logs with a dash for S1", fmt.Sprint(parse(t, "log s1 -\nlog s2 1").Config.Given.Logs), "[[] [1]]")
}

func TestOnlyLogLinesKeepTheDefaultClusterSize(t *testing.T) {
	for text, want := range map[string]int{"log s1 [1,1]\nlog s2 1": 5, "S1: 1\nS3: 1\nservers 4": 4, "servers 4\nS1: 1\nS3: 1": 4, "S1: 1\nlog s2 1": 2} {
		if got := parse(t, text).Config.Servers; got != want {
			t.Errorf("Parse(%q) gives %d servers, want %d", text, got, want)
		}
	}
}

func TestPrintedCurrentTermsAreRead(t *testing.T) {
	for _, text := range []string{
		"S1 (term 3): 1 1\nS2 (term 2): 1", "S2 (currentTerm=2): 1\nS1 (candidate, term 3): 1 1", "S1 term 3: 1 1\nS2 in term 2: 1",
		"Candidate for term 3: 1 1\nFollower (current term: 2): 1", "S1 (term 3): 1 1\nS2: 1\nterm s2 2", "log s1 1 1\nterm s1 3\nS2 (term 2): 1\ncommitted 0",
	} {
		const want = "log s1 1 1\nlog s2 1\nterm s1 3\nterm s2 2\n"
		g := parse(t, text).Config.Given
		expect.Equal(t, fmt.Sprintf("logs and terms from Parse(%q)", text), g.String(), want)
	}
}

func TestAScenariosRowsGetOneErrorWithItsLine(t *testing.T) {
	for text, want := range map[string]string{
		"S1 (term 2): 1\nterm s1 3\nat 0s heal":     "f:2:1: found \"term\", but line 1 already sets that",
		"S1: 1 1 1\nS2: 1   1\nat 0s heal":          "f:2:1: index 2 is empty",
		"S1: 1\nS3: 1\nat 0s crash s1":              "f:2:1: server 2 has no row",
		"S1: 11\nS2: 1\nat 0s crash s1":             "f:1:1: \"11\" could be one term or several",
		"S1: 1 x\nS2: 1\nat 0s crash s1":            "f:1:1: found \"x\", but expected a term",
		"Leader: 1 1\n(a) 1\nat 0s crash s1":        "f:1:1: in a file with steps",
		"index 1 2\nS1: 1\nS2: 1\nat 1s heal":       "f:1:1: in a file with steps",
		"index 1\nS1 (term 2): 1\nS2: 1\nterm s1 3": "f:4:6: found \"s1\", but S1's row already says term 2",
		"Server,1\nS1,1\nS2,1\nterm s1 x":           "f:4:9: found \"x\"",
	} {
		_, err := script.Parse(strings.NewReader(text), "f")
		if got := fmt.Sprint(err); !strings.HasPrefix(got, want) || strings.Contains(got, "\n") {
			t.Errorf("Parse(%q): got %q, want one error that starts with %q", text, got, want)
		}
	}
}

// The rule: a run never starts without a line that may be a server, a column or a setting.
func TestARunIgnoresOnlyProse(t *testing.T) {
	const rows = "S1: 1 1\nS2: 1\n"
	for text, opens := range map[string]bool{
		rows + "Who wins?":                true,
		"Five servers\n" + rows:           true,
		rows + "S3: 1 x":                  false,
		rows + "S3: crashed":              false,
		rows + "loss 500%":                false,
		"Server,Term,Log\nS1,2,1\nS2,2,1": false,
		"1 2 3\n1 1 2\n1 1\n1":            false,
		"Host,1,2\nalpha,1,1\nbeta,1":     false,
		"index 0 1\n" + rows:              false,
	} {
		_, err := script.Parse(strings.NewReader(text), "f")
		expect.Equal(t, fmt.Sprintf("%q opens (error %v)", text, err), err == nil, opens)
	}
}

func TestRandomTextIsReadOrRefused(t *testing.T) {
	random := rand.New(rand.NewPCG(1, 1))
	pieces := strings.Split("S1/s2/Server/log/leader/term/term 2/S1: 1\n/index 1 2\n/committed 1\n/   /İ/a/é/1/2/12/0/ / /\t/\n/\n/:/：/,/|/(/)/[/]/-/---/#/./*/(x=1)/(x=2)/(é)/ in T2/S1 is down\n/\xff/\u00a0", "/")
	for range slow.Count(300, 5000) {
		text := ""
		for range 1 + random.IntN(12) {
			text += pieces[random.IntN(len(pieces))]
		}
		if p, err := readLogs(text); err == nil && slices.Contains(slices.Concat(p.Logs...), 0) {
			t.Fatalf("readLogs(%q) gives the logs %v, want no entry of term 0", text, p.Logs)
		}
		if sc, err := script.Parse(strings.NewReader(text), "f"); err == nil {
			sc.Warnings()
		}
	}
}

func TestDifferentCommandsGetAWarningInARunAndAnErrorInAQuestion(t *testing.T) {
	const rows = "S1: 1(x=2)\nS2: 1(x=3)\nS3: -\n"
	for _, text := range []string{rows, "servers 3\n" + rows} {
		_, err := readLogs(text)
		expect.Contains(t, fmt.Sprintf("the error of readLogs(%q)", text), fmt.Sprint(err), "Log Matching")
		expect.Contains(t, fmt.Sprintf("the warnings for %q", text), strings.Join(parse(t, text).Warnings(), " "), "Log Matching")
	}
}

// A heading with a plain corner never changes the logs or gets a warning, whatever the format and the number of rows.
func TestRowWithAGenericCornerCellIsAHeading(t *testing.T) {
	formats := []struct{ begin, row, border, rule, end string }{
		{row: "| %s |\n", border: " | ", rule: "|---|---|---|---|\n"},
		{row: "| %s |\n", border: " | "},
		{row: "%s\n", border: "\t"},
		{row: "%s\n", border: ","},
		{row: "%s\n", border: ", "},
		{row: "%s\n", border: ";"},
		{row: "\"%s\"\n", border: `","`},
		{begin: "\\begin{tabular}{|l|c|c|c|}\n\\hline\n", row: "%s \\\\ \\hline\n", border: " & ", end: "\\end{tabular}\n"},
	}
	corners := []string{"", "#", "Server", "Node", "Log", "ID"}
	styles := []string{"S1/S2/S3/S4/S5", "Ann/Bob/Cy/Dee/Eve", "A/B/C/D/E", "Node 1/Node 2/Node 3/Node 4/Node 5", "Follower/F1/F2/F3/F4"}
	random := rand.New(rand.NewPCG(3, 3))
	for range slow.Count(300, 1000) {
		f := formats[random.IntN(len(formats))]
		row := func(label string, log []string) string {
			cells := slices.Concat([]string{label}, log, make([]string, 3-len(log)))
			return fmt.Sprintf(f.row, strings.Join(cells, f.border))
		}
		text := f.begin + row(corners[random.IntN(len(corners))], []string{"1", "2", "3"}) + f.rule
		var want [][]string
		for _, label := range strings.Split(styles[random.IntN(len(styles))], "/")[:2+random.IntN(4)] {
			log := []string{"1", "2", "3"}[:1+random.IntN(3)]
			want = append(want, log)
			text += row(label, log)
		}
		text += f.end

		sc, err := script.Parse(strings.NewReader(text), "f")
		if err != nil {
			t.Fatalf("Parse(%q) failed: %v", text, err)
		}
		if err := sc.Premises().Check(script.AboutElections); err != nil {
			t.Errorf("the file %q gets no answer: %v", text, err)
		}
		if remarks := sc.Remarks(); strings.Contains(fmt.Sprint(remarks), "first row") {
			t.Errorf("%q has the remarks %q, want none about the first row", text, remarks)
		}
		if fmt.Sprint(sc.Config.Given.Logs) != fmt.Sprint(want) {
			t.Errorf("the file %q: got the logs %v, want %v", text, sc.Config.Given.Logs, want)
		}
	}
}
