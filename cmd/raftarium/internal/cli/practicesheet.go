package cli

import (
	"fmt"
	"slices"
	"strconv"
	"strings"
	"text/tabwriter"

	"raftarium/internal/teach/history"
	"raftarium/netsim/cluster"
	"raftarium/netsim/cluster/check"
	"raftarium/netsim/cluster/script"
)

// This file holds the contents of a practice sheet, and prints them as text. practicehtml.go prints them for paper.

// practiceSheet holds one student's questions.
type practiceSheet struct {
	title     string // from --title, or ""
	number    int    // from 1
	isOnly    bool   // there is no other sheet
	questions []sheetQuestion
}

// heading returns the sheet's name. If it has no title, the name is untitled followed by its number.
func (s *practiceSheet) heading(untitled string) string {
	switch {
	case s.title == "":
		return fmt.Sprintf("%s %d", untitled, s.number)
	case s.isOnly:
		return s.title
	}
	return fmt.Sprintf("%s, sheet %d", s.title, s.number)
}

func (s *practiceSheet) legend() string {
	task := "Answer yes or no, and give the reason."
	if slices.ContainsFunc(s.questions, func(q sheetQuestion) bool { return q.isOpen }) {
		task = "Give the reason for each answer."
	}
	if !slices.ContainsFunc(s.questions, func(q sheetQuestion) bool { return q.table != nil }) {
		return task
	}
	return "In the tables, each row is a server's log, and each number is an entry's term. " + task
}

// sheetQuestion is a question with its answer, as plain text. Its figure is either a table or a history.
type sheetQuestion struct {
	question string
	setting  string // the teacher's text, and the assumptions about a table
	isOpen   bool   // the answer is a list, rather than yes or no
	isOwn    bool   // from a teacher's file
	table    [][]string
	history  *history.Answer

	// Only the key may show these, and the solution in history.
	verdict string
	proof   []string // a paragraph, if any, followed by indented list items
	replay  string   // the command that shows the answer, or ""
}

// keyHeading returns the start of q's entry in the key. A history's verdict repeats its question.
func (q *sheetQuestion) keyHeading() string {
	if q.history != nil {
		return q.verdict
	}
	return q.question + " " + q.verdict
}

// introduction returns the text below the question. hasBars tells whether a history is drawn, or shown as text.
func (q *sheetQuestion) introduction(hasBars bool) string {
	h := q.history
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

// textFigure returns the figure as lines of text. It never copies a teacher's file, whose remarks may hold the answer.
func (q *sheetQuestion) textFigure() string {
	if q.history != nil && q.history.Generated() {
		return q.history.Text
	}
	var b strings.Builder
	w := tabwriter.NewWriter(&b, 0, 0, 1, ' ', 0)
	for _, row := range q.table {
		cells := append(slices.Clone(row[1:]), make([]string, len(q.table[0])-len(row))...)
		fmt.Fprintf(w, "%-6s\t%s\n", row[0], strings.Join(cells, "\t"))
	}
	if h := q.history; h != nil {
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

// historyQuestion asks whether a history is linearizable or, if it has a "?", for the possible values.
func historyQuestion(a *history.Answer) sheetQuestion {
	q := sheetQuestion{question: history.Question, history: a, verdict: a.Verdict(), proof: a.Explanation(maxListedValues)}
	if !slices.ContainsFunc(a.Ops, func(o history.Op) bool { return o.Asked }) {
		return q
	}

	// The wording must not reveal whether there is such a value.
	q.question = "Which values, if any, can each ? have in a linearizable history?"
	q.isOpen = true
	if a.Linearizable != check.Yes {
		q.verdict = "None, because this history is not linearizable."
		return q
	}
	results := len(a.Results) // the explanation begins with a line for each
	q.verdict = strings.Join(q.proof[:results], " ")
	q.proof = q.proof[results:]
	return q
}

// proofLines returns an answer's reason and its votes, as a [sheetQuestion] holds them.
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

// practiceText prints the sheets, followed by their answer keys.
func practiceText(sheets []practiceSheet) string {
	var front, key strings.Builder
	for _, sheet := range sheets {
		fmt.Fprintf(&front, "%s\n%s\n\n", sheet.heading("Sheet"), sheet.legend())
		fmt.Fprintf(&key, "Key for %s\n\n", sheet.heading("sheet"))
		for i, q := range sheet.questions {
			fmt.Fprintf(&front, "%d. %s\n   %s\n", i+1, q.question, q.introduction(false))
			for row := range strings.Lines(q.textFigure()) {
				front.WriteString("   " + strings.TrimRight(row, " \n") + "\n")
			}
			front.WriteByte('\n')

			separator := " "
			if q.history != nil || q.isOpen {
				separator = "\n"
			}
			fmt.Fprintf(&key, "%d. %s%s%s\n", i+1, q.keyHeading(), separator, strings.Join(q.proof, "\n"))
			if q.replay != "" {
				fmt.Fprintf(&key, "  In the visualizer: %s\n", q.replay)
			}
			key.WriteByte('\n')
		}
	}
	return front.String() + key.String()
}
