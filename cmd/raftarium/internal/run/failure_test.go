package run

import (
	"bytes"
	"flag"
	"os"
	"path/filepath"
	"regexp"
	"strconv"
	"strings"
	"testing"
	"unicode"
	"unicode/utf8"

	"raftarium/cmd/raftarium/internal/cli"
	"raftarium/cmd/raftarium/internal/cli/clitest"
	"raftarium/internal/failure"
	"raftarium/internal/teach/rulelesson"
	"raftarium/internal/teach/scenarios"
	"raftarium/internal/testutil/expect"
	"raftarium/internal/testutil/slow"
	"raftarium/internal/testutil/testdata/hunted"
	"raftarium/tests/bugs/catalog"
)

var update = flag.Bool("update", false, "write the reports in testdata")

var (
	onScreen = failure.Style{Terminal: true}
	inColor  = failure.Style{Terminal: true, Color: true}
	headline = regexp.MustCompile(`(?m)^(\x1b\[1;31m)?(expected )?violation of `)
)

// runStyled runs a command for a destination, and returns both of its outputs.
func runStyled(t *testing.T, style failure.Style, stdin string, args ...string) (stdout, stderr string) {
	var out, diag bytes.Buffer
	p := clitest.Program()
	p.Code.Bugs = catalog.Bugs()
	clitest.Main(t.Context(), p, args, cli.Streams{In: strings.NewReader(stdin), Out: &out, Err: &diag, Style: style})
	return out.String(), diag.String()
}

// lastReport returns the end of an output from its last violation on, or "".
func lastReport(out string) string {
	all := headline.FindAllStringIndex(out, -1)
	if len(all) == 0 {
		return ""
	}
	return out[all[len(all)-1][0]:]
}

func TestReportsMatchTheirGoldenFiles(t *testing.T) {
	dir := clitest.UseTemporaryFolder(t)
	duplicate := hunted.Without(t, "session-table")
	const twoLeaders = "servers 4\nclients 0\nfor 1s\nwithout one-vote-per-term pre-vote\nat 1ms timeout s1 s2\n"
	for name, c := range map[string]struct {
		style       failure.Style
		stdin, args string
	}{
		"logs":      {onScreen, "", "election-restriction"},
		"colors":    {inColor, "", "election-restriction"},
		"history":   {onScreen, "", "stale-read"},
		"captured":  {failure.Style{}, "", "stale-read"},
		"stall":     {onScreen, "", "bug:cod"},
		"bug":       {onScreen, "", "bug:perch --explain"},
		"duplicate": {onScreen, duplicate, "-"},
		"election":  {onScreen, twoLeaders, "-"},
	} {
		t.Run(name, func(t *testing.T) {
			out, _ := runStyled(t, c.style, c.stdin, strings.Fields("run "+c.args)...)
			got := regexp.MustCompile(`['"]?`+regexp.QuoteMeta(dir)+`.(\S+\.raft)['"]?`).ReplaceAllString(lastReport(out), "TMP/$1")
			got = strings.ReplaceAll(got, "\x1b", `\e`)
			file := filepath.Join("testdata", "report-"+name+".txt")
			if *update {
				if err := os.WriteFile(file, []byte(got), 0o666); err != nil {
					t.Fatalf("updating the golden file: %v", err)
				}
			}
			if want, err := os.ReadFile(file); err != nil || got != strings.ReplaceAll(string(want), "\r\n", "\n") {
				t.Errorf("run %s differs from %s (error: %v), which -update rewrites; got\n%s\nwant\n%s", c.args, file, err, got, want)
			}
		})
	}
}

// sample returns a few items that are spread over a list, and all of them in the slow tests.
func sample[T any](list []T) (some []T) {
	n := slow.Count(4, len(list))
	for i := range n {
		some = append(some, list[i*len(list)/n])
	}
	return some
}

// checkFits checks the size of a report, and that it has a figure and an event.
func checkFits(t *testing.T, name, report string) {
	t.Helper()
	rows := strings.Split(strings.TrimSuffix(report, "\n"), "\n")
	for _, row := range rows {
		isCommand := strings.HasPrefix(row, "  open ") || strings.HasPrefix(row, "  explain ")
		if n := utf8.RuneCountInString(row); n > 80 && !isCommand {
			t.Errorf("%s: the row %q has %d columns, want at most 80", name, row, n)
		}
	}
	if len(rows) > 22 {
		t.Errorf("%s: the report has %d rows, want at most 22 to fit one screen:\n%s", name, len(rows), report)
	}
	if layout := regexp.MustCompile(`(?s)\n\n.* [SC]\d+ .*\n\n.* #\d+ .*\n\n  open `); !layout.MatchString(report) {
		t.Errorf("%s: want a figure, an event and an open command in this order (%#q), got:\n%s", name, layout, report)
	}
}

func TestReportsOfTheLibraryFitOnOneScreen(t *testing.T) {
	failing, _ := scenarios.Find("persistent-vote") // most scenarios have no report, so a sample may have none
	for _, s := range append(sample(scenarios.Library()), failing) {
		if out, _ := runStyled(t, onScreen, "", "run", s.Name); lastReport(out) != "" || s.Name == failing.Name {
			checkFits(t, s.Name, lastReport(out))
		}
	}
}

func TestReportOfADisabledRuleFitsAndNamesIt(t *testing.T) {
	clitest.UseTemporaryFolder(t)
	checkReport := func(rule, text string) {
		out, _ := runStyled(t, onScreen, text, "run", "-")
		checkFits(t, rule, lastReport(out))
		expect.Contains(t, "the report without "+rule, lastReport(out), "^ "+rule+" is off")
	}
	for _, rule := range sample(rulelesson.Names()) {
		text, _ := rulelesson.For(rule)
		checkReport(rule, text)
	}
	for _, rule := range sample(hunted.Rules(t)) {
		checkReport(rule, hunted.Without(t, rule))
	}
}

func TestReportOfASeededBugFitsAndNamesNoRule(t *testing.T) {
	for _, bug := range sample(catalog.Bugs()) {
		out, _ := runStyled(t, onScreen, "", "run", "bug:"+bug.Name)
		report := lastReport(out)
		checkFits(t, bug.Name, report)
		if strings.Contains(out, bug.Rule) {
			t.Errorf("bug %s: the output names the rule %s, which gives the answer away:\n%s", bug.Name, bug.Rule, out)
		}
		if strings.Contains(report, " is off") {
			t.Errorf("bug %s: the report says that a rule \"is off\", want no such hint:\n%s", bug.Name, report)
		}
	}
}

func TestOnlyCapturedOutputHasTheLinesForScripts(t *testing.T) {
	clitest.UseTemporaryFolder(t)
	for _, args := range []string{
		"run --for 1s --clients 1 --without majority-to-commit",
		"hunt --for 4s --seeds 1 --without majority-to-commit",
	} {
		captured, _ := runStyled(t, failure.Style{}, "", strings.Fields(args)...)
		screen, _ := runStyled(t, onScreen, "", strings.Fields(args)...)
		for _, line := range []string{`link, which works while .*http`, `run it again: raftarium`, `violation of .* at .*: S\d applied .* a majority$`} {
			pattern := regexp.MustCompile("(?m)^" + line)
			if !pattern.MatchString(captured) {
				t.Errorf("%s: want a line matching %#q in captured output, got:\n%s", args, line, captured)
			}
			if pattern.MatchString(screen) {
				t.Errorf("%s: want no line matching %#q on a terminal, got:\n%s", args, line, screen)
			}
		}
		checkFits(t, args, lastReport(screen))
		file := regexp.MustCompile(`open     raftarium ['"]?(.*\.raft)`).FindStringSubmatch(screen)
		if file == nil {
			t.Fatalf("%s: want a command that opens a .raft file, got:\n%s", args, screen)
		}
		again, _ := runStyled(t, onScreen, "", "run", file[1])
		if title, _, _ := strings.Cut(lastReport(screen), "\n"); !strings.Contains(again, title) {
			t.Errorf("%s: replaying the saved run, want the same violation %q, got:\n%s", args, title, again)
		}
	}
}

func TestReportShowsTheFirstUnexpectedViolation(t *testing.T) {
	clitest.UseTemporaryFolder(t)
	stale, err := os.ReadFile("../../../../docs/scenarios/stale-read.txt")
	if err != nil {
		t.Fatalf("reading the scenario: %v", err)
	}
	text, _, _ := strings.Cut(string(stale), "\nfuture 2")
	text += "\nat 1s heal\nat 2s without answer-after-commit\nat 2s put c2 x B\nat 3s expect leaders 4\n"
	out, diag := runStyled(t, onScreen, text, "run", "-", "--for", "4s")
	expect.Contains(t, "stdout, with stderr "+strconv.Quote(diag), out,
		"the first unexpected one follows", "\nviolation of acknowledged", "--at violation:2\n", `also     1 "expect" line has failed`)
}

func TestKeysAndValuesSendNoControlCodes(t *testing.T) {
	clitest.UseTemporaryFolder(t)
	checkNoControlCodes(t, `"k\x1b[2J\u009b\r"`, `"v\x1b]0;title\a\x7f\x9b\u202e"`)
}

// In a text with several codes, one that causes quoting would hide the others.
func TestEachControlCodeIsEscapedOnItsOwn(t *testing.T) {
	slow.Test(t, "makes 40 runs for each code")
	clitest.UseTemporaryFolder(t)
	for _, code := range []string{`\x1b`, `\u009b`, `\r`, `\a`, `\x7f`, `\x9b`, `\u202e`} {
		t.Run(code, func(t *testing.T) { checkNoControlCodes(t, `"k`+code+`k"`, `"v`+code+`v"`) })
	}
}

// checkNoControlCodes checks each output of two runs that use a key and a value.
func checkNoControlCodes(t *testing.T, key, value string) {
	stale, err := os.ReadFile("../../../../docs/scenarios/stale-read.txt")
	if err != nil {
		t.Fatalf("reading the scenario: %v", err)
	}
	operation := regexp.MustCompile(`(put c\d|get c\d) x( old)?`)
	if !operation.Match(stale) {
		t.Fatal("setup: stale-read.txt has no operation on x, whose key and value this test replaces")
	}
	texts := []string{
		operation.ReplaceAllStringFunc(string(stale), func(op string) string { return strings.NewReplacer(" x", " "+key, "old", value).Replace(op) }),
		"servers 3\nclients 1\nworkload none\nfor 2s\nwithout session-table\nat 500ms lose reply c1\nat 500ms append c1 " + key + " " + value +
			"\nat 1.9s crash s1 s2 s3\nat 1.9s put c1 " + key + " " + value + "\nat 1.9s put c1 " + key + " " + value + " via s1\n",
	}
	for _, text := range texts {
		for _, flags := range []string{
			"", "--explain", "--explain --json", "--explain --about operation:c1:1", "--explain --about entry:2",
			"--explain --about violation:1", "--until violation", "--at 425ms", "--at 2s", "--at 2s --json",
		} {
			for _, style := range []failure.Style{{}, onScreen} {
				out, diag := runStyled(t, style, text, strings.Fields("run - "+flags)...)
				isCode := func(r rune) bool { return r != '\n' && unicode.IsControl(r) || r == '\u202e' }
				if out == "" {
					t.Fatalf("run %s: got only the error %q, want a report", flags, diag)
				}
				for line := range strings.Lines(out + diag) {
					if !utf8.ValidString(line) {
						t.Fatalf("run %s (terminal: %t) prints invalid UTF-8 in %q, want it escaped", flags, style.Terminal, line)
					}
					if strings.ContainsFunc(line, isCode) {
						t.Fatalf("run %s (terminal: %t) prints a raw control code in %q, want it escaped", flags, style.Terminal, line)
					}
				}
			}
		}
	}
}

func TestCapturedFailurePrintsItsLinkOnce(t *testing.T) {
	clitest.UseTemporaryFolder(t)
	for _, args := range []string{
		"run --for 1s --clients 1 --without majority-to-commit",
		"run -",
		"run bug:trout",
		"hunt --for 4s --seeds 1 --without majority-to-commit",
	} {
		out, _ := runStyled(t, failure.Style{}, "for 1s\nwithout majority-to-commit\n", strings.Fields(args)...)
		if got := strings.Count(out, "http://"); got != 1 {
			t.Errorf("%s: got %d links, want 1:\n%s", args, got, out)
		}
	}
}
