package mitlab

import (
	"os"
	"regexp"
	"slices"
	"strings"
	"testing"

	"raftarium/cmd/raftarium/internal/cli"
	"raftarium/cmd/raftarium/internal/mitlab/job"
	"raftarium/cmd/raftarium/internal/postmortem"
)

func TestAReportShowsThePrintsThatPrecedeTheMarkInTheirFile(t *testing.T) {
	for _, c := range []struct{ pkg, test, label string }{
		{"", "partitions", `S\d`},
		{"counter", "TestMessages5B", `S\d( of Raft group \d)?`},
	} {
		r := small(t, "minority", 1, c.test)
		r.CoursePackage = c.pkg
		f := expectReport(t, r, cli.StatusUnsafe, "Your last prints before the failure", "has won term", "\n  output   ").Tests[0].Failure
		file := string(must(os.ReadFile(f.Output)))
		before, after, _ := strings.Cut(file, failureMark+" at "+job.Time(f.At)+": "+f.Rule)
		if len(f.Prints) == 0 || !strings.HasSuffix(before, strings.Join(f.Prints, "\n")+"\n") {
			t.Errorf("%s: want the mark after %q in:\n%s", c.test, f.Prints, file)
		}
		labelled := regexp.MustCompile(`^\d+\.\d{3}s ` + c.label + `: server \d has won`)
		if slices.ContainsFunc(f.Prints, func(line string) bool { return !labelled.MatchString(line) }) {
			t.Errorf("%s: the prints are %q, want a time and a server in each", c.test, f.Prints)
		}
		if c.pkg != "" && (!strings.Contains(after, "Fatal: wrong value") || f.untimedPrints > 0) {
			t.Errorf("want the tester's lines after the mark, and not counted as %d of the student:\n%s", f.untimedPrints, file)
		}
	}
}

func TestTheLinesOfTheProbeAreNoPrintsOfTheStudent(t *testing.T) {
	f := expectReport(t, small(t, "unsaved-vote", DefaultSeeds, "persistence"), cli.StatusUnsafe).Tests[0].Failure
	const ours = "the network delivers a duplicate"
	if strings.Contains(strings.Join(f.Prints, "\n"), ours) {
		t.Errorf("the prints are %q, want none with %q", f.Prints, ours)
	}
}

func TestAReportNamesPrintsThatItCannotShow(t *testing.T) {
	r := small(t, "hidden-prints", 1, "election")
	f := expectReport(t, r, cli.StatusUnsafe, "S2: the last words\n", "redirects its logger at raft/trouble.go:", "ends with 1 line that you printed without a timestamp").Tests[0].Failure
	expectBlame(t, "hidden-prints", &job.Finding{Lines: job.ReadLines([]string{f.Redirect})})
	if file := string(must(os.ReadFile(f.Output))); !strings.Contains(file, "\nthis has no time\n") {
		t.Errorf("the file lacks the line of println:\n%s", file)
	}
}

func TestGradingWritesNoFileOfPrints(t *testing.T) {
	r := small(t, "minority", 1, "partitions")
	r.SavePrints = false
	if f := expectReport(t, r, cli.StatusUnsafe).Tests[0].Failure; f.Output != "" {
		t.Errorf("the output is in %s, want no file", f.Output)
	}
}

func TestAFailureWithPrintsFitsBelowItsHeading(t *testing.T) {
	report := expectReport(t, small(t, "minority", 1, "partitions"), cli.StatusUnsafe)
	report.Tests[0].Failure.Prints = slices.Repeat([]string{"0.500s S1: " + strings.Repeat("宽", 100)}, maxShownPrints)
	for _, rows := range []int{24, 40} {
		text := report.text(t.Context(), postmortem.Style{Terminal: true, Rows: rows})
		_, failure, _ := strings.Cut(text, "\nFAILED ")
		for _, want := range []string{"\n  reduced  ", "\n  fails    ", "宽...\n", "has matchIndex ["} {
			if !strings.Contains(failure, want) {
				t.Errorf("%d rows: want %q below FAILED:\n%s", rows, want, text)
			}
		}
		hasLogs := strings.Contains(failure, "^^^")
		if strings.Count(failure, "\n") > rows-2 || hasLogs != (rows > 24) {
			t.Errorf("%d rows: want a report that fits, with the logs only if they have room:\n%s", rows, text)
		}
	}
}
