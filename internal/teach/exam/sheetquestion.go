package exam

import (
	"cmp"
	"fmt"
	"slices"
	"strconv"
	"strings"
	"text/tabwriter"
	"unicode"
	"unicode/utf8"

	"raftarium/internal/teach/history"
	"raftarium/internal/teach/practice"
	"raftarium/internal/words"
	"raftarium/netsim/cluster"
	"raftarium/netsim/cluster/check"
	"raftarium/netsim/cluster/script"
)

// maxListedValues limits the possible values listed per result or key in text output. It doesn't apply to JSON.
const maxListedValues = 120

// maxJustifiedValues limits the orders that a key prints for one "?".
const maxJustifiedValues = 24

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
	part := Part{Question: q.Answer.Question, premises: []string{q.Setting}, verdict: q.Answer.Verdict(), Proof: proofLines(&q.Answer, nil)}
	if q.AsksAboutLoss {
		part.premises = append(part.premises, cluster.MeaningOfLost)
	}
	out := SheetQuestion{Table: logTable(rows), Parts: []Part{part}}
	if q.Scenario != "" {
		out.Replay = fmt.Sprintf("%s %s%d", program, PracticePrefix, q.Number)
	}
	return out
}

// SheetQuestion is a question with its answers, as plain text. Its figure is either a table or a history.
type SheetQuestion struct {
	Text    string   // the teacher's lines, which are printed and never read
	IsOwn   bool     // from a teacher's file
	Table   [][]Cell // a row of indexes, then one row per server; the first column has the labels
	History *history.Answer
	Parts   []Part // only a teacher's logs can have more than one

	// SkippedTitle is the file's first line if it's skipped as a title. Only the teacher is told.
	SkippedTitle string

	// Only the key may show this, the parts' answers, and the solution in History.
	Replay string // the command that shows the answer, or ""
}

// Cell is a cell of a table of logs.
type Cell struct {
	Text    string // a label, an index or an entry's term
	Command string // an entry's command, or ""
}

// String returns the cell as in "1" or "1(add)".
func (c Cell) String() string {
	if c.Command == "" {
		return c.Text
	}
	return c.Text + "(" + c.Command + ")"
}

// Part is one thing that a [SheetQuestion] asks about its figure.
type Part struct {
	Question string   // what the key answers
	Wording  string   // the teacher's own words for Question, or ""; they're printed and never read
	premises []string // sentences; a table isn't one of them
	IsOpen   bool     // the answer is a list, rather than yes or no

	verdict string
	Proof   []string // paragraphs, and list items, which are indented
}

// Prompt returns the question as the students see it.
func (p *Part) Prompt() string { return cmp.Or(p.Wording, p.Question) }

// PartLabel returns "(a) " for the first of several parts, and "" for an only part.
func (q *SheetQuestion) PartLabel(i int) string {
	if len(q.Parts) == 1 {
		return ""
	}
	return fmt.Sprintf("(%c) ", 'a'+i)
}

// KeyHeading returns the start of part i's entry in the key. A history's verdict repeats its question, which
// the key therefore omits, unless the teacher must compare it with their own wording.
func (q *SheetQuestion) KeyHeading(i int) string {
	if q.History != nil && q.Parts[i].Wording == "" {
		return q.Parts[i].verdict
	}
	return q.Parts[i].Question + " " + q.Parts[i].verdict
}

// PremisesOfPart returns what part i assumes in addition to [SheetQuestion.Premises].
func (q *SheetQuestion) PremisesOfPart(i int) string {
	own := slices.DeleteFunc(slices.Clone(q.Parts[i].premises), q.isShared)
	return strings.Join(own, " ")
}

// isShared reports whether every part has the premise.
func (q *SheetQuestion) isShared(premise string) bool {
	return !slices.ContainsFunc(q.Parts, func(p Part) bool { return !slices.Contains(p.premises, premise) })
}

// Premises returns what all parts assume, and how to read a history's figure. hasBars tells whether a history is drawn,
// or shown as text.
func (q *SheetQuestion) Premises(hasBars bool) string {
	h := q.History
	if h == nil {
		shared := slices.DeleteFunc(slices.Clone(q.Parts[0].premises), func(premise string) bool { return !q.isShared(premise) })
		return strings.Join(shared, " ")
	}
	if h.Generated() && !hasBars {
		return history.Legend
	}

	text := "Time runs to the right, and " + h.InitialValues() + ". Each bar runs from a client's request to its reply."
	pending := " An operation without a reply may take effect at any time after its request, or never."
	switch {
	case h.Generated():
		pending = " A dashed bar got no reply."
	case hasBars:
		pending = " A dashed bar got no reply." + pending
	case h.Diagram:
		text += " W writes, R reads and A appends."
	default:
		text = "Each line gives an operation with the times of its request and reply, and " + h.InitialValues() + "."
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
	return text
}

// TextFigure returns the figure as lines of text. It never copies a teacher's comments, which may hold the answer.
func (q *SheetQuestion) TextFigure() string {
	if q.History != nil && q.History.Generated() {
		return q.History.Text
	}
	if q.History != nil && q.History.Diagram {
		return history.DrawnRows(q.History.History)
	}

	var b strings.Builder
	w := tabwriter.NewWriter(&b, 0, 0, 1, ' ', 0)
	for _, row := range q.Table {
		cells := make([]string, len(q.Table[0])-1) // a short log ends with blank cells
		for i, cell := range row[1:] {
			cells[i] = cell.String()
		}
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
	return SheetQuestion{History: a, Parts: []Part{historyPart(a)}}
}

func historyPart(a *history.Answer) Part {
	p := Part{Question: history.Question, verdict: a.Verdict(), Proof: a.Explanation(maxListedValues)}
	if !slices.ContainsFunc(a.Ops, func(o history.Op) bool { return o.Asked }) {
		return p
	}

	// The wording must not reveal whether there is such a value.
	p.Question = "Which values, if any, can each ? have in a linearizable history?"
	p.IsOpen = true
	if a.Linearizable != check.Yes {
		p.verdict = "None, because this history is not linearizable."
		return p
	}
	p.verdict = strings.Join(a.PossibleResults(maxListedValues), " ")
	p.Proof = a.Reasons(maxListedValues)
	return p
}

// proofLines returns an answer's reason and its votes, as a [Part] holds them.
func proofLines(a *cluster.Answer, labels words.Labels) []string {
	lines := strings.Split(a.Reason, "\n")
	for _, vote := range a.Votes {
		lines = append(lines, "  "+vote.Text(labels))
	}
	return lines
}

// logTable lays out logs as a table: a header row of indexes, then one labelled row per server.
func logTable(servers []script.FigureRow) [][]Cell {
	table := [][]Cell{{{Text: "index"}}}
	for _, s := range servers {
		row := []Cell{{Text: rowLabel(s)}}
		for i, term := range s.Log {
			cell := Cell{Text: fmt.Sprint(term)}
			if i < len(s.Commands) {
				cell.Command = s.Commands[i]
			}
			row = append(row, cell)
		}
		for len(table[0]) < len(row) {
			table[0] = append(table[0], Cell{Text: strconv.Itoa(len(table[0]))})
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
		return figureName(s.Name)
	}
	return figureName(s.Name) + " (" + strings.Join(facts, ", ") + ")"
}

// figureName returns a server's name in a figure. A label that isn't a word becomes "Server (a)", which can't be taken for
// part (a).
func figureName(label string) string {
	if first, _ := utf8.DecodeRuneInString(label); !unicode.IsLetter(first) {
		return "Server " + label
	}
	return label
}

// sentenceName returns a server's name in a sentence. It quotes a label that would read as an ordinary word, as in
// "Server “leader” was the leader."
func sentenceName(label string) string {
	first, _ := utf8.DecodeRuneInString(label)
	if unicode.IsLower(first) || strings.EqualFold(label, "leader") {
		return "Server “" + label + "”"
	}
	return figureName(label)
}
