package exam

import (
	"fmt"
	"slices"
	"strconv"
	"strings"
	"text/tabwriter"

	"raftarium/internal/teach/history"
	"raftarium/internal/teach/practice"
	"raftarium/netsim/cluster"
	"raftarium/netsim/cluster/check"
	"raftarium/netsim/cluster/script"
)

// maxListedValues limits the possible values listed per result or key in text output. It doesn't apply to JSON.
const maxListedValues = 120

// HistoryText returns a history's verdict and its explanation, as lines of text.
func HistoryText(a *history.Answer) string {
	return a.Verdict() + "\n" + strings.Join(a.Explanation(maxListedValues), "\n") + "\n"
}

// PracticePrefix marks a scenario argument as a practice question, as in "practice:2".
const PracticePrefix = "practice:"

// GeneratedLogQuestion returns q for a sheet. program is the command that opens its example run.
func GeneratedLogQuestion(q *practice.Question, program string) SheetQuestion {
	var rows []script.FigureRow
	for i, log := range q.Logs {
		rows = append(rows, script.FigureRow{Name: "S" + strconv.Itoa(i+1), Log: log})
	}
	out := SheetQuestion{
		Question: q.Answer.Question, setting: q.Setting, Table: logTable(rows),
		verdict: q.Answer.Verdict(), Proof: proofLines(&q.Answer),
	}
	if q.Scenario != "" {
		out.Replay = fmt.Sprintf("%s %s%d", program, PracticePrefix, q.Number)
	}
	return out
}

// SheetQuestion is a question with its answer, as plain text. Its figure is either a table or a history.
type SheetQuestion struct {
	Question string
	setting  string // the teacher's text, and the assumptions about a table
	IsOpen   bool   // the answer is a list, rather than yes or no
	IsOwn    bool   // from a teacher's file
	Table    [][]string
	History  *history.Answer

	// Only the key may show these, and the solution in history.
	verdict string
	Proof   []string // a paragraph, if any, followed by indented list items
	Replay  string   // the command that shows the answer, or ""
}

// KeyHeading returns the start of q's entry in the key. A history's verdict repeats its question.
func (q *SheetQuestion) KeyHeading() string {
	if q.History != nil {
		return q.verdict
	}
	return q.Question + " " + q.verdict
}

// Introduction returns the text below the question. hasBars tells whether a history is drawn, or shown as text.
func (q *SheetQuestion) Introduction(hasBars bool) string {
	h := q.History
	if h == nil {
		return q.setting
	}
	if h.Generated() && !hasBars {
		return history.Legend
	}

	text := "Each line gives an operation with the times of its request and reply, and " + h.InitialValues() + "."
	pending := " An operation without a reply may take effect at any time after its request, or never."
	if hasBars {
		text = "Time runs to the right, and " + h.InitialValues() + ". Each bar runs from a client's request to its reply."
		pending = " A dashed bar got no reply."
	}
	explain := func(sentence string, applies func(history.Op) bool) {
		if slices.ContainsFunc(h.Ops, applies) {
			text += sentence
		}
	}
	explain(pending, func(o history.Op) bool { return o.Pending() })
	explain(" An Append adds to the end of the value.", func(o history.Op) bool { return o.Kind == history.Append })
	explain(" CAS(x,a,b) writes b only if x is a.", func(o history.Op) bool { return o.Kind == history.CAS })
	explain(" Two clients' operations overlap even if one starts just as the other ends.", func(o history.Op) bool {
		return slices.ContainsFunc(h.Ops, func(next history.Op) bool { return next.Start == o.End && next.Client != o.Client })
	})
	return strings.TrimSpace(q.setting + " " + text)
}

// TextFigure returns the figure as lines of text. It never copies a teacher's file, whose remarks may hold the answer.
func (q *SheetQuestion) TextFigure() string {
	if q.History != nil && q.History.Generated() {
		return q.History.Text
	}
	var b strings.Builder
	w := tabwriter.NewWriter(&b, 0, 0, 1, ' ', 0)
	for _, row := range q.Table {
		cells := append(slices.Clone(row[1:]), make([]string, len(q.Table[0])-len(row))...)
		fmt.Fprintf(w, "%-6s\t%s\n", row[0], strings.Join(cells, "\t"))
	}
	if h := q.History; h != nil {
		for _, o := range h.Ops {
			end := "to " + h.FormatTime(o.End)
			if o.Pending() {
				end = "with no reply"
			}
			fmt.Fprintf(w, "%s\t from %s\t%s\t %s\n", o.Client, h.FormatTime(o.Start), end, &o)
		}
	}
	_ = w.Flush() // a strings.Builder can't fail
	return b.String()
}

// HistoryQuestion asks whether a history is linearizable or, if it has a "?", for the possible values.
func HistoryQuestion(a *history.Answer) SheetQuestion {
	q := SheetQuestion{Question: history.Question, History: a, verdict: a.Verdict(), Proof: a.Explanation(maxListedValues)}
	if !slices.ContainsFunc(a.Ops, func(o history.Op) bool { return o.Asked }) {
		return q
	}

	// The wording must not reveal whether there is such a value.
	q.Question = "Which values, if any, can each ? have in a linearizable history?"
	q.IsOpen = true
	if a.Linearizable != check.Yes {
		q.verdict = "None, because this history is not linearizable."
		return q
	}
	results := len(a.Results) // the explanation begins with a line for each
	q.verdict = strings.Join(q.Proof[:results], " ")
	q.Proof = q.Proof[results:]
	return q
}

// proofLines returns an answer's reason and its votes, as a [SheetQuestion] holds them.
func proofLines(a *cluster.Answer) []string {
	lines := strings.Split(a.Reason, "\n")
	for _, vote := range a.Votes {
		lines = append(lines, "  "+vote.String())
	}
	return lines
}

// logTable lays out logs as a table: a header row of indexes, then one labelled row per server.
func logTable(servers []script.FigureRow) [][]string {
	table := [][]string{{"index"}}
	for _, s := range servers {
		row := []string{rowLabel(s)}
		for i, term := range s.Log {
			cell := fmt.Sprint(term)
			if i < len(s.Commands) && s.Commands[i] != "" {
				cell += "(" + s.Commands[i] + ")"
			}
			row = append(row, cell)
		}
		for len(table[0]) < len(row) {
			table[0] = append(table[0], strconv.Itoa(len(table[0])))
		}
		table = append(table, row)
	}
	return table
}

// rowLabel returns a label like "B (term 3, crashed)". It omits a fact that the name states.
func rowLabel(s script.FigureRow) string {
	var facts []string
	add := func(holds bool, fact string) {
		if holds && !strings.Contains(strings.ToLower(s.Name), fact) {
			facts = append(facts, fact)
		}
	}
	add(s.Leader, "leader")
	add(s.HasTerm, fmt.Sprint("term ", s.Term))
	add(s.Down, "crashed")
	if facts == nil {
		return s.Name
	}
	return s.Name + " (" + strings.Join(facts, ", ") + ")"
}
