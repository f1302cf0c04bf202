package failure

import (
	"cmp"
	"context"
	"encoding/json"
	"io"

	"raftarium/netsim/cluster"
	"raftarium/netsim/cluster/check"
	"raftarium/netsim/cluster/script"
)

// TestReport holds the inputs for the [Report] or [Facts] of a failed test. Its strings may contain arbitrary bytes. Its
// JSON form is for passing between processes of the same program.
type TestReport struct {
	// Title and Place are concatenated to form the heading, as in "FAIL one-leader" and ", seed 1".
	Title, Place string
	// Text describes the failure in a sentence. Any further lines are preformatted.
	Text string
	// Facts describe a failure that has no run, and Conclusion states the broken rule. A report with Facts omits the
	// title, evidence and commands. Each label is at most eight characters long, such as "expected".
	Facts      []Field
	Conclusion string
	// Remark is the label that [TestReport.Examine] puts on the offending log entry. If it's empty, Examine chooses one.
	Remark string
	// Evidence is the JSON form of the [Evidence] that [TestReport.Examine] found, or "".
	Evidence string
	// Hint is advice. Open and Explain are the commands that show the run. All are optional.
	Hint, Open, Explain string
	// Captured holds lines for scripts, such as the result of [Offer]. They're omitted on a terminal.
	Captured []string
	// Indent is how many columns the caller will indent the report. Closing is how many lines it will print afterwards.
	Indent, Closing int
}

// Examine replays sc up to v and adds the logs and key events to the report, unless the run is too long. If a test
// rather than a checker found the failure, set v.At and optionally v.Server and v.Index, but not v.Property. Set
// v.Event only if the test rejects what happened in that event, such as a client's result.
// An untitled report takes its title and text from v.
func (r *TestReport) Examine(code cluster.Code, sc *script.Scenario, v check.Violation) {
	if r.Title == "" {
		own := NewReport(&v)
		r.Title, r.Place, r.Text = own.Title, own.Place, own.Text
	} else {
		r.Place += ", at " + FormatTime(v.At)
	}
	subject := Subject{Code: code, Scenario: sc, Violation: v, Remark: r.Remark, Width: Columns - r.Indent}
	text, _ := json.Marshal(Examine(context.Background(), subject)) // strings and numbers always marshal
	r.Evidence = string(text)
}

// Format renders the report to suit destination, which may be nil. A blank line precedes the title, and control
// characters are never passed through. For a terminal, Format adds colour and wraps text to fit, but keeps each command
// on one line.
func (r *TestReport) Format(destination io.Writer) string {
	style := StyleOf(destination).Fitted(destination)
	style.Width = max(cmp.Or(style.Width, Columns)-r.Indent, 1)
	hint := Field{Label: "hint", Text: r.Hint}
	if len(r.Facts) > 0 {
		facts := Facts{Sentence: r.Text, Conclusion: r.Conclusion, Rows: r.Facts, Fields: []Field{hint}}
		return facts.Format(style)
	}

	full := Report{
		Title: r.Title, Place: r.Place, Text: r.Text, Captured: r.Captured, Closing: r.Closing,
		Fields: []Field{hint, Command("open", r.Open), Command("explain", r.Explain)},
	}
	if json.Unmarshal([]byte(r.Evidence), &full.Evidence) != nil {
		full.Evidence = Evidence{}
	}
	return full.Format(style)
}

// Paragraph formats label and text as one line, wrapped to fit if destination is a terminal.
func Paragraph(destination io.Writer, label, text string) string {
	return StyleOf(destination).Fitted(destination).Paragraph(label, text)
}
