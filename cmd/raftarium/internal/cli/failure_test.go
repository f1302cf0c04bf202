package cli

import (
	"bytes"
	"flag"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
	"testing"
	"unicode"
	"unicode/utf8"

	"raftarium/cmd/raftarium/internal/postmortem"
	"raftarium/docs/scenarios"
	"raftarium/internal/testutil/slow"
	"raftarium/internal/testutil/testdata/hunted"
	"raftarium/netsim/cluster/lesson"
	"raftarium/tests/bugs/catalog"
)

var update = flag.Bool("update", false, "write the reports in testdata")

var (
	onScreen = postmortem.Style{Terminal: true}
	inColor  = postmortem.Style{Terminal: true, Color: true}
	headline = regexp.MustCompile(`(?m)^(\x1b\[1;31m)?(expected )?violation of `)
)

// styled runs a command for a destination, and returns both of its outputs.
func styled(t *testing.T, style postmortem.Style, stdin string, args ...string) (stdout, stderr string) {
	var out, diag bytes.Buffer
	p := program()
	p.Code.Bugs = catalog.Bugs()
	Main(t.Context(), p, args, Streams{In: strings.NewReader(stdin), Out: &out, Err: &diag, Style: style})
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

// useTemporaryFolder moves the saved runs into a folder of the test, and returns its name.
func useTemporaryFolder(t *testing.T) string {
	dir := t.TempDir()
	t.Setenv("TMPDIR", dir)
	t.Setenv("TMP", dir) // for Windows
	return dir
}

func TestReportsOfEachKind(t *testing.T) {
	dir := useTemporaryFolder(t)
	duplicate := hunted.Without(t, "session-table")
	const twoLeaders = "servers 4\nclients 0\nfor 1s\nwithout one-vote-per-term pre-vote\nat 1ms timeout s1 s2\n"
	for name, c := range map[string]struct {
		style       postmortem.Style
		stdin, args string
	}{
		"logs":      {onScreen, "", "election-restriction"},
		"colors":    {inColor, "", "election-restriction"},
		"history":   {onScreen, "", "stale-read"},
		"captured":  {postmortem.Style{}, "", "stale-read"},
		"stall":     {onScreen, "", "bug:cod"},
		"bug":       {onScreen, "", "bug:perch --explain"},
		"duplicate": {onScreen, duplicate, "-"},
		"election":  {onScreen, twoLeaders, "-"},
	} {
		out, _ := styled(t, c.style, c.stdin, strings.Fields("run "+c.args)...)
		got := regexp.MustCompile(`['"]?`+regexp.QuoteMeta(dir)+`.(\S+\.raft)['"]?`).ReplaceAllString(lastReport(out), "TMP/$1")
		got = strings.ReplaceAll(got, "\x1b", `\e`)
		file := filepath.Join("testdata", "report-"+name+".txt")
		if *update {
			if err := os.WriteFile(file, []byte(got), 0o666); err != nil {
				t.Fatal(err)
			}
		}
		if want, err := os.ReadFile(file); err != nil || got != strings.ReplaceAll(string(want), "\r\n", "\n") {
			t.Errorf("%s differs (error: %v); -update writes it:\n%s", file, err, got)
		}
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
	tooWide := slices.ContainsFunc(rows, func(row string) bool {
		isCommand := strings.HasPrefix(row, "  open ") || strings.HasPrefix(row, "  explain ")
		return utf8.RuneCountInString(row) > 80 && !isCommand
	})
	complete := regexp.MustCompile(`(?s)\n\n.* [SC]\d+ .*\n\n.* #\d+ .*\n\n  open `).MatchString(report)
	if len(rows) > 22 || tooWide || !complete {
		t.Errorf("%s has %d rows (too wide: %t, complete: %t):\n%s", name, len(rows), tooWide, complete, report)
	}
}

func TestReportsOfTheLibraryFitOnOneScreen(t *testing.T) {
	for _, s := range sample(scenarios.Library()) {
		if out, _ := styled(t, onScreen, "", "run", s.Name); lastReport(out) != "" {
			checkFits(t, s.Name, lastReport(out))
		}
	}
}

func TestReportOfADisabledRuleFitsAndNamesIt(t *testing.T) {
	useTemporaryFolder(t)
	checkReport := func(rule, text string) {
		out, _ := styled(t, onScreen, text, "run", "-")
		checkFits(t, rule, lastReport(out))
		if !strings.Contains(lastReport(out), "^ "+rule+" is off") {
			t.Errorf("%s is missing in\n%s", rule, lastReport(out))
		}
	}
	for _, rule := range sample(lesson.Names()) {
		text, _ := lesson.For(rule)
		checkReport(rule, text)
	}
	for _, rule := range sample(hunted.Rules(t)) {
		checkReport(rule, hunted.Without(t, rule))
	}
}

func TestReportOfASeededBugFitsAndNamesNoRule(t *testing.T) {
	for _, bug := range sample(catalog.Bugs()) {
		out, _ := styled(t, onScreen, "", "run", "bug:"+bug.Name)
		report := lastReport(out)
		checkFits(t, bug.Name, report)
		if strings.Contains(out, bug.Rule) || strings.Contains(report, " is off") {
			t.Errorf("%s reveals %s:\n%s", bug.Name, bug.Rule, out)
		}
	}
}

func TestOnlyCapturedOutputHasTheLinesForScripts(t *testing.T) {
	useTemporaryFolder(t)
	for _, args := range []string{
		"run --for 1s --clients 1 --without majority-to-commit",
		"hunt --for 4s --seeds 1 --without majority-to-commit",
	} {
		captured, _ := styled(t, postmortem.Style{}, "", strings.Fields(args)...)
		screen, _ := styled(t, onScreen, "", strings.Fields(args)...)
		for _, line := range []string{`link, which works while .*http`, `run it again: raftarium`, `violation of .* at .*: S\d applied .* a majority$`} {
			pattern := regexp.MustCompile("(?m)^" + line)
			if !pattern.MatchString(captured) || pattern.MatchString(screen) {
				t.Errorf("%s: only the first output must have %q:\n%s\n%s", args, line, captured, screen)
			}
		}
		checkFits(t, args, lastReport(screen))
		file := regexp.MustCompile(`open     raftarium ['"]?(.*\.raft)`).FindStringSubmatch(screen)[1]
		again, _ := styled(t, onScreen, "", "run", file)
		if title, _, _ := strings.Cut(lastReport(screen), "\n"); !strings.Contains(again, title) {
			t.Errorf("%s: the saved run lacks %q:\n%s", args, title, again)
		}
	}
}

func TestReportShowsTheFirstUnexpectedViolation(t *testing.T) {
	useTemporaryFolder(t)
	stale, err := os.ReadFile("../../../../docs/scenarios/stale-read.txt")
	if err != nil {
		t.Fatal(err)
	}
	text, _, _ := strings.Cut(string(stale), "\nfuture 2")
	text += "\nat 1s heal\nat 2s without answer-after-commit\nat 2s put c2 x B\nat 3s expect leaders 4\n"
	out, diag := styled(t, onScreen, text, "run", "-", "--for", "4s")
	for _, want := range []string{"the first unexpected one follows", "\nviolation of acknowledged", "--at violation:2\n", `also     1 "expect" line has failed`} {
		if !strings.Contains(out, want) {
			t.Errorf("%q is missing in\n%s%s", want, out, diag)
		}
	}
}

func TestKeysAndValuesSendNoControlCodes(t *testing.T) {
	useTemporaryFolder(t)
	const key, value = `"k\x1b[2J\u009b\r"`, `"v\x1b]0;title\a\x7f\x9b\u202e"`
	stale, err := os.ReadFile("../../../../docs/scenarios/stale-read.txt")
	if err != nil {
		t.Fatal(err)
	}
	operation := regexp.MustCompile(`(put c\d|get c\d) x( old)?`)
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
			for _, style := range []postmortem.Style{{}, onScreen} {
				out, diag := styled(t, style, text, strings.Fields("run - "+flags)...)
				isCode := func(r rune) bool { return r != '\n' && unicode.IsControl(r) || r == '\u202e' }
				if out == "" || !utf8.ValidString(out+diag) || strings.ContainsFunc(out+diag, isCode) {
					t.Fatalf("%s: %q %q", flags, out, diag)
				}
			}
		}
	}
}

func TestCapturedFailurePrintsItsLinkOnce(t *testing.T) {
	useTemporaryFolder(t)
	for _, args := range []string{
		"run --for 1s --clients 1 --without majority-to-commit",
		"run -",
		"run bug:trout",
		"hunt --for 4s --seeds 1 --without majority-to-commit",
	} {
		out, _ := styled(t, postmortem.Style{}, "for 1s\nwithout majority-to-commit\n", strings.Fields(args)...)
		if got := strings.Count(out, "http://"); got != 1 {
			t.Errorf("%s: got %d links, want 1:\n%s", args, got, out)
		}
	}
}
