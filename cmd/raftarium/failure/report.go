package failure

import (
	"context"
	"encoding/json"
	"io"

	"raftarium/cmd/raftarium/internal/postmortem"
	"raftarium/netsim/cluster"
	"raftarium/netsim/cluster/check"
	"raftarium/netsim/cluster/script"
)

// Report describes the failure of a test on one screen, in the form that the commands run and hunt
// use. Its texts may contain any bytes. Its JSON passes between the processes of one program.
type Report struct {
	// Title names the failure, and Place continues it: "FAIL one-leader" and ", seed 1".
	Title, Place string
	// Text is the sentence that describes the failure. Its further lines keep their form.
	Text string
	// Evidence is a result of [Report.Examine], in a private format.
	Evidence string
	// Hint is advice. Open and Explain are the commands that show the run. Each may be "".
	Hint, Open, Explain string
	// Captured has lines for scripts, such as that of [Offer]. A terminal does not get them.
	Captured []string
	// Indent is the number of columns by which the caller indents the report. Closing is the number
	// of rows that it prints after the report.
	Indent, Closing int
}

// Examine replays a scenario up to a violation, and adds the logs and the decisive events to the
// report, unless the run is too long. If only a test has noticed the failure, v has only its time.
// A report without a title gets the title and the text of the violation.
func (r *Report) Examine(code cluster.Code, sc *script.Scenario, v check.Violation) {
	if r.Title == "" {
		own := postmortem.Of(&v)
		r.Title, r.Place, r.Text = own.Title, own.Place, own.Text
	} else {
		r.Place += ", at " + postmortem.Time(v.At)
	}
	subject := postmortem.Subject{Code: code, Scenario: sc, Violation: v, Width: postmortem.Columns - r.Indent}
	text, _ := json.Marshal(postmortem.Examine(context.Background(), subject)) // it has only texts and numbers
	r.Evidence = string(text)
}

// Format returns the text of the report for a destination, which may be nil. An empty line precedes its
// title. Only a terminal gets colours, and no destination gets the control characters of the texts.
func (r *Report) Format(destination io.Writer) string {
	full := postmortem.Report{
		Title: r.Title, Place: r.Place, Text: r.Text, Captured: r.Captured, Closing: r.Closing,
		Fields: []postmortem.Field{{Label: "hint", Text: r.Hint}, postmortem.Command("open", r.Open), postmortem.Command("explain", r.Explain)},
	}
	if json.Unmarshal([]byte(r.Evidence), &full.Evidence) != nil {
		full.Evidence = postmortem.Evidence{}
	}
	style := postmortem.StyleOf(destination)
	style.Width = max(postmortem.Columns-r.Indent, 1)
	return full.Format(style)
}
