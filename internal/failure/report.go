// Package failure builds the failure report, and its links, for run, hunt, check, lab, grade and the Go tests.
//
// Runs are deterministic, so [Examine] can replay a failed one to collect [Evidence]: a figure of the logs or
// client operations, the events that led to the failure and, for a stall (a cluster making no progress), who is
// waiting for whom. The caller puts that in a [Report], and [Report.Format] trims it to one screen. [Explanation]
// is a longer version, and [Facts] covers failures without a run. Tests fill in a [TestReport], which can pass between
// processes.
//
// [First] and [Before] replay a scenario to find the position just before a violation, and [Link] turns that position
// into a URL. [Draw] illustrates the violation.
//
// The simulator narrates events in sentences called notes, which supply most of the wording. A rule is a named part
// of Raft or of the service, such as pre-vote, that a scenario can disable; the report then looks for the event
// where that mattered.
package failure

import (
	"fmt"
	"slices"

	"raftarium/internal/failure/stall"
	"raftarium/netsim"
	"raftarium/netsim/cluster/check"
)

const (
	// standardRows is the tallest report, including Report.Closing, that fits a 24-row terminal along with the shell
	// prompt. Taller terminals allow more; see Style.maxRows.
	standardRows = 24 - promptRows
	promptRows   = 2

	// maxEvents is the event count at which we stop adding optional events. A stall's required events don't count.
	maxEvents = 5
	// minEvents is how many events we allow even if a wrapped line then makes the terminal scroll.
	minEvents = 3
)

// Report describes a failure. Its strings may contain arbitrary bytes, because Format escapes them. On a terminal
// it looks like this:
//
//	violation of progress at 2.000s:        Title, Place
//	  No entry was committed for 1s.        Text, then Cause
//
//	  S1  [1] [1]  1   leader               Figure, then Finding
//
//	  S1 waits for a majority               Waits
//	    S2  is down
//
//	  1.000s  #41  crash s2                 Events, then Details
//
//	  open     raftarium web run.raft       Fields
type Report struct {
	Title, Place string // such as "violation of progress" and " at 2.000s"
	// Rule, if set, is printed after Place, and pushes Text onto its own line even in a file or pipe.
	Rule string
	// Text describes the failure. Any lines after the first, such as a stack trace, aren't wrapped.
	Text string

	Evidence // the only part that Format may shorten

	Details []string // one line each
	Fields  []Field
	// Captured lines are for scripts. They're printed before the report, except on a terminal.
	Captured []string
	// Closing is the number of rows to reserve for the caller's output after the report.
	Closing int
}

// Field is a labelled row at the end of a report.
type Field struct {
	Label, Text string
	verbatim    bool // Text is never wrapped
}

// Command returns a Field that is never wrapped, so the user can copy and paste it.
func Command(label, text string) Field { return Field{Label: label, Text: text, verbatim: true} }

// Evidence is the part of a report that comes from replaying the failed run. It's passed as JSON between processes
// of the same program.
type Evidence struct {
	// Sentence explains a figure of client operations, if there is one. On a terminal it replaces the first line of
	// Report.Text.
	Sentence string
	// Figure shows the servers' logs, or the client operations that contradict each other.
	Figure []Line
	// Finding states a fact that the figure doesn't show by itself, or is "". It's never dropped.
	Finding string `json:",omitempty"`
	// Cause is the step that the failure is blamed on, or nil. It's never dropped.
	Cause *LikelyCause `json:",omitempty"`
	// Waits says who is waiting for whom in a stall.
	Waits []stall.Section
	// FigureMarksStall means that Figure marks the log index where the cluster is stuck, so it takes priority over
	// Waits.
	FigureMarksStall bool
	// Events is sorted most important first, but printed chronologically.
	Events []Event
}

// Event is one step leading to a failure.
type Event struct {
	At   netsim.Time
	ID   netsim.EventID // 0 if unknown
	Text string
	// Remark names the disabled rule, if any, that would have changed this event.
	Remark string
	// Required events are never dropped to save space.
	Required bool
	// Action means that Text is scenario syntax, such as "crash s2".
	Action bool
	// isOperation means that the event is a single action, which starts a client operation.
	isOperation bool
}

// NewReport returns a report for v, with no evidence yet.
func NewReport(v *check.Violation) Report {
	return Report{
		Title: "violation of " + v.Property.InSentence(),
		Place: fmt.Sprintf(" at %s, in event %d", FormatTime(v.At), v.Event),
		Text:  v.Text,
	}
}

// FormatTime formats t in seconds. It rounds down to milliseconds, so passing the result to --at doesn't overshoot
// the event.
func FormatTime(t netsim.Time) string { return stall.Time(t) }

// Format renders the report, trimmed to one screen if possible. It starts with a blank line, preceded by Captured
// unless s is a terminal.
func (r Report) Format(s Style) string {
	var lines []Line
	if !s.Terminal {
		for _, text := range r.Captured {
			lines = append(lines, Line{{Text: text}})
		}
	}
	lines = append(lines, emptyLine)
	lines = append(lines, r.fitToScreen(s).lines(s)...)
	return s.render(lines)
}

var emptyLine Line

// lines renders the report without trimming it.
func (r Report) lines(s Style) []Line {
	figure := slices.Concat(s.clipFigure(r.Figure), wrapIndented(Line{spaces(2)}, r.Finding, Cause, s.width()))
	waits := waitLines(r.Waits, s.width())
	events := append(r.eventLines(s.width()), r.detailLines(s)...)

	evidence := paragraphs(figure, waits, events)
	if len(evidence) > 0 && len(r.Fields) > 0 {
		evidence = append(evidence, emptyLine)
	}
	return slices.Concat(r.headline(s), r.Cause.lines(s), evidence, fieldLines(r.Fields, s.width()))
}

// fitToScreen returns a copy of r with as much evidence as fits. It removes the optional events, shortens the rest,
// and then adds optional events back. The result may still be too tall if the required parts don't fit. r's slices
// aren't modified.
//
// For example, a stall report needs 24 rows without its optional events, and the screen has 22. Dropping the figure
// frees 9 rows, which leaves space for 5 optional events.
func (r Report) fitToScreen(s Style) Report {
	var required, optional []Event
	for _, e := range r.Events {
		if e.Required {
			required = append(required, e)
		} else {
			optional = append(optional, e)
		}
	}
	r.Events = required
	return r.shortened(s).withOptionalEvents(optional, s)
}

// shortened applies up to five cuts, stopping as soon as the report fits. r must contain only required events.
func (r Report) shortened(s Style) Report {
	// 1. Drop the figure, unless it's the only evidence or shows where the cluster is stuck.
	hasOtherEvidence := len(r.Events) > 0 || len(r.Details) > 0 || len(r.Waits) > 0
	if !r.fits(s) && hasOtherEvidence && !r.FigureMarksStall {
		r.Figure = nil
		r.Sentence = ""
	}

	// 2. Merge the scenario's actions into one event.
	separate := r.Events
	if !r.fits(s) {
		r.Events = joinActions(r.Events)
	}

	// A file or pipe always gets the complete waits.
	if !s.Terminal {
		return r
	}

	// 3. Drop the wait rows that show nothing unusual.
	if !r.fits(s) {
		r.Waits = withoutOptionalRows(r.Waits)
	}

	// 4. Drop the secondary waits, or all of them if the figure already marks the stall.
	if !r.fits(s) {
		isDispensable := func(w stall.Section) bool { return w.Secondary || r.FigureMarksStall }
		r.Waits = slices.DeleteFunc(slices.Clone(r.Waits), isDispensable)
	}

	// 5. Count long series of client operations instead of listing them.
	if !r.fits(s) {
		r.Events = joinActions(countOperations(separate))
	}
	return r
}

func withoutOptionalRows(waits []stall.Section) []stall.Section {
	waits = slices.Clone(waits)
	for i, w := range waits {
		waits[i].Rows = slices.DeleteFunc(slices.Clone(w.Rows), func(row stall.Row) bool { return row.Optional })
	}
	return waits
}

// withOptionalEvents adds the optional events that fit, most important first. It keeps going after one that
// doesn't, since a later one may be shorter.
func (r Report) withOptionalEvents(optional []Event, s Style) Report {
	limit := maxEvents
	if len(r.Waits) > 0 {
		// A stall's required events are mostly scenario actions, which don't say what the servers did, so they
		// don't count towards the limit.
		limit += len(r.Events)
	}

	for _, e := range optional {
		if len(r.Events) >= limit {
			break
		}
		longer := r
		longer.Events = append(slices.Clip(r.Events), e)

		// Count wrapped lines only on a terminal. Elsewhere a command may contain an arbitrarily long link, which
		// mustn't crowd out the events.
		fits := longer.fits(s)
		if s.Terminal && len(longer.Events) > minEvents {
			fits = longer.fitsWhenWrapped(s)
		}
		if fits {
			r = longer
		}
	}
	return r
}

// fits reports whether the report fits on the screen, assuming one row per line.
func (r Report) fits(s Style) bool {
	return len(r.terminalLines(s))+r.Closing <= s.maxRows()
}

// fitsWhenWrapped is like fits, but also counts the extra rows that overlong lines, such as commands, wrap onto.
func (r Report) fitsWhenWrapped(s Style) bool {
	rows := r.Closing
	for _, line := range r.terminalLines(s) {
		extraRows := max(line.width()-1, 0) / s.width()
		rows += 1 + extraRows
	}
	return rows <= s.maxRows()
}

// terminalLines renders r for measuring its height, always using the terminal layout, even for a file or pipe.
func (r Report) terminalLines(s Style) []Line {
	return r.lines(Style{Terminal: true, Width: s.width()})
}
