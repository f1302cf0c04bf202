package mitlab

import (
	"fmt"
	"os"
	"regexp"
	"slices"
	"strings"
	"testing"

	"raftarium/cmd/raftarium/internal/cli"
	"raftarium/cmd/raftarium/internal/mitlab/job"
	"raftarium/internal/failure"
	"raftarium/internal/testutil/expect"
)

func TestAReportShowsThePrintsThatPrecedeTheMarkInTheirFile(t *testing.T) {
	for _, c := range []struct{ pkg, test, label string }{
		{"", "partitions", `S\d`},
		{"counter", "TestMessages5B", `S\d( of Raft group \d)?`},
	} {
		t.Run(c.test, func(t *testing.T) {
			r := small(t, "minority", 1, c.test)
			r.CoursePackage = c.pkg
			f := expectReport(t, r, cli.StatusUnsafe, "Your last prints before the failure", "has won term", "\n  output   ").Tests[0].Failure
			file := string(must(os.ReadFile(f.Output)))
			before, after, _ := strings.Cut(file, failureMark+" at "+job.Time(f.At)+": "+f.Rule)
			if len(f.Prints) == 0 {
				t.Fatalf("the report has no prints, want the last ones before the failure in:\n%s", file)
			}
			if !strings.HasSuffix(before, strings.Join(f.Prints, "\n")+"\n") {
				t.Errorf("want the mark %q right after the report's prints %q in the file:\n%s", failureMark, f.Prints, file)
			}
			labelled := regexp.MustCompile(`^\d+\.\d{3}s ` + c.label + `: server \d has won`)
			if slices.ContainsFunc(f.Prints, func(line string) bool { return !labelled.MatchString(line) }) {
				t.Errorf("the prints are %q, want a time and a server in each, as in %s", f.Prints, labelled)
			}
			if c.pkg != "" {
				expect.Contains(t, "the output after the mark", after, "Fatal: wrong value")
				expect.Equal(t, "the student's prints without a time", f.untimedPrints, 0)
			}
		})
	}
}

func TestProbeOutputIsNotShownAsTheStudentsPrints(t *testing.T) {
	f := expectReport(t, small(t, "unsaved-vote", DefaultSeeds, "persistence"), cli.StatusUnsafe).Tests[0].Failure
	const ours = "the network delivers a duplicate"
	if strings.Contains(strings.Join(f.Prints, "\n"), ours) {
		t.Errorf("the prints are %q, want none with the probe's own remark %q", f.Prints, ours)
	}
}

func TestAReportNamesPrintsThatItCannotShow(t *testing.T) {
	r := small(t, "hidden-prints", 1, "election")
	f := expectReport(t, r, cli.StatusUnsafe, "S2: the last words\n", "redirects its logger at raft/trouble.go:", "ends with 1 line that you printed without a timestamp").Tests[0].Failure
	expectBlame(t, "hidden-prints", &job.Finding{Lines: job.ReadLines([]string{f.Redirect})})
	expect.Contains(t, "the file of prints", string(must(os.ReadFile(f.Output))), "\nthis has no time\n")
}

func TestGradingWritesNoFileOfPrints(t *testing.T) {
	r := small(t, "minority", 1, "partitions")
	r.SavePrints = false
	if f := expectReport(t, r, cli.StatusUnsafe).Tests[0].Failure; f.Output != "" {
		t.Errorf("without SavePrints, the prints were saved in %s, want no file", f.Output)
	}
}

func TestAFailureWithPrintsFitsBelowItsHeading(t *testing.T) {
	report := expectReducedReport(t, small(t, "minority", 1, "partitions"), cli.StatusUnsafe)
	report.Tests[0].Failure.Prints = slices.Repeat([]string{"0.500s S1: " + strings.Repeat("宽", 100)}, maxShownPrints)
	for _, rows := range []int{24, 40} {
		text := report.text(t.Context(), failure.Style{Terminal: true, Rows: rows})
		_, failed, _ := strings.Cut(text, "\nFAILED ")
		for _, want := range []string{"\n  reduced  ", "\n  fails    ", "宽...\n", "has matchIndex ["} {
			if !strings.Contains(failed, want) {
				t.Errorf("a terminal of %d rows: want %q below FAILED:\n%s", rows, want, text)
			}
		}
		expect.Equal(t, fmt.Sprintf("a terminal of %d rows: the logs' ^^^ mark appears in\n%s", rows, failed), strings.Contains(failed, "^^^"), rows > 24)
		if got := strings.Count(failed, "\n"); got > rows-2 {
			t.Errorf("a terminal of %d rows: the failure takes %v lines, want at most %v:\n%v", rows, got, rows-2, text)
		}
	}
}
