package lab

import (
	"fmt"
	"io"
	"slices"
	"strings"

	"raftarium/internal/failure"
)

// PrintLine writes the first line of [Print]: the points and the requirement.
func PrintLine(w io.Writer, res *Result) {
	if res.NotGraded > 0 {
		fmt.Fprintf(w, "?      -/%-2d  %s could not be graded\n", res.Of, res.Name)
		return
	}
	if res.notRun {
		label := fmt.Sprintf("FAIL  %2d/%-2d  ", res.Points, res.Of)
		fmt.Fprint(w, failure.Paragraph(w, label, res.Name+" was not run: first fix the earlier tests that stopped the test process"))
		return
	}
	if res.BlockedBy != "" {
		fmt.Fprint(w, failure.Paragraph(w, fmt.Sprintf("FAIL  %2d/%-2d  ", res.Points, res.Of), res.Reason))
		return
	}
	mark := "ok  "
	if !res.Passed {
		mark = "FAIL"
	}
	text := res.Name + ": " + res.What
	if res.Section != "" {
		text += " (" + res.Section + ")"
	}
	fmt.Fprint(w, failure.Paragraph(w, fmt.Sprintf("%s  %2d/%-2d  ", mark, res.Points, res.Of), text))
}

// PrintNotRun lists any tests that were skipped because earlier ones hit a limit.
func PrintNotRun(w io.Writer, results []Result) {
	var names []string
	for i := range results {
		if results[i].notRun {
			names = append(names, results[i].Name)
		}
	}
	if len(names) > 0 {
		text := "Not run, because earlier tests hit a time or memory limit: " + strings.Join(names, ", ") + "."
		fmt.Fprint(w, failure.Paragraph(w, "", text))
	}
}

// Print writes res as a list item: a summary line, followed for a failure by its reason and commands.
func Print(w io.Writer, res *Result) {
	PrintLine(w, res)
	if res.Passed || res.BlockedBy != "" {
		return
	}
	const indent = "      "
	report := failure.TestReport{Title: "reason", Text: res.Reason, Indent: len(indent)}
	if res.Seed != 0 {
		report.Title = fmt.Sprintf("seed %d", res.Seed)
	}
	if res.report != nil && len(res.report.Facts) > 0 {
		report = res.report.withPassages(res.report.Passages)
		report.Indent = len(indent)
	}
	if res.Small != "" {
		report.Hint = "the commands below show a shortened run, in which " + res.Small
	}
	res.addCommands(&report)
	link, body, _ := strings.Cut("\n"+report.Format(w), "\n\n") // in a list, the reason comes first
	for line := range strings.Lines(body + res.pictureLines() + link + "\n") {
		if line != "\n" {
			fmt.Fprint(w, indent+line)
		}
	}
}

// PrintReport writes a one-screen failure report with the logs, the key events and the commands. It leaves space below
// for the total score.
func PrintReport(w io.Writer, res *Result) { PrintReportBelow(w, res, 0) }

// PrintReportBelow is like [PrintReport], but also reserves the given number of rows above the report.
func PrintReportBelow(w io.Writer, res *Result, rows int) {
	report := res.fullReport()
	report.Closing += rows
	fmt.Fprint(w, res.pictureLines()+report.Format(w))
}

// ReportForms returns what [PrintReport] would write to destination, followed by progressively shorter versions that
// drop the explain command and more and more of the evidence.
func ReportForms(destination io.Writer, res *Result) []string {
	const screenRows = 24
	report := res.fullReport()
	forms := []string{res.pictureLines() + report.Format(destination)}

	if len(report.Facts) > 0 {
		for dropped := range res.report.Passages { // drop the oldest first
			shorter := res.report.withPassages(res.report.Passages[dropped+1:])
			forms = append(forms, shorter.Format(destination))
		}
		return forms
	}

	report.Explain = ""
	for ; report.Closing < screenRows; report.Closing++ {
		forms = append(forms, res.pictureLines()+report.Format(destination))
	}
	return slices.Compact(forms)
}

// Details returns the failure report as [PrintReport] would write it to a file, minus the commands. It returns "" if
// the report adds nothing to Reason.
func (res *Result) Details() string {
	if res.report == nil || (len(res.report.Facts) == 0 && res.report.Evidence == "") {
		return ""
	}
	report := res.report.withPassages(res.report.Passages)
	return strings.Trim(report.Format(nil), "\n")
}

// fullReport returns the failure report, including commands, with space reserved for the total score.
func (res *Result) fullReport() failure.TestReport {
	report := res.bareReport()
	if res.report != nil {
		report = res.report.withPassages(res.report.Passages)
	}
	report.Closing = 2
	res.addCommands(&report)
	return report
}

// bareReport returns a report with just the test's name, seed and reason.
func (res *Result) bareReport() failure.TestReport {
	report := failure.TestReport{Title: "FAIL " + res.Name, Text: res.Reason}
	if res.Seed != 0 {
		report.Place = fmt.Sprintf(", seed %d", res.Seed)
	}
	return report
}

// addCommands adds the failure's commands and link to report.
func (res *Result) addCommands(report *failure.TestReport) {
	report.Open, report.Explain, report.Captured = res.Replay, res.explainCommand(), nil
	if offer := res.Offer(); offer != "" {
		report.Captured = append(report.Captured, offer)
	}
}

// pictureLines lists the failure's image files.
func (res *Result) pictureLines() (lines string) {
	for file := range strings.Lines(res.Drawn) {
		lines += "picture: " + strings.TrimSpace(file) + "\n"
	}
	return lines
}

// replayParts splits Replay into the program and the scenario file. Both are empty if Replay isn't in the expected
// format.
func (res *Result) replayParts() (program, file string) {
	shown, ok := strings.CutSuffix(res.Replay, " --at "+res.At)
	if !ok {
		return "", ""
	}
	for _, quote := range []string{"'", `"`} { // a quoted name may contain spaces; Windows uses double quotes
		if program, file, ok = cutLast(shown, " "+quote); ok && strings.HasSuffix(file, quote) {
			return program, quote + file
		}
	}
	program, file, _ = cutLast(shown, " ")
	return program, file
}

// Program returns the command that starts the student's program, or "" if Replay is unset.
func (res *Result) Program() string {
	program, _ := res.replayParts()
	return program
}

// Offer returns the report line that links to the failure, or "" if there is no link.
func (res *Result) Offer() string {
	if res.Link == "" || res.Program() == "" {
		return ""
	}
	return failure.Offer(res.Program(), res.Link)
}

// explainCommand returns the command that explains the failure, or "".
func (res *Result) explainCommand() string {
	program, file := res.replayParts()
	if file == "" {
		return ""
	}
	return fmt.Sprintf("%s run %s --explain", program, file)
}

// Sum returns the total points of the results, and the maximum.
func Sum(results []Result) (points, of int) {
	for i := range results {
		points, of = points+results[i].Points, of+results[i].Of
	}
	return points, of
}
