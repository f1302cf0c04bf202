package exam

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"regexp"
	"strings"

	"raftarium/internal/teach/history"
	"raftarium/netsim/cluster"
	"raftarium/netsim/cluster/script"
)

// Limits on a question's figure. A larger one would be illegible on paper.
const (
	maxFigureRows    = 9  // servers or clients
	maxFigureColumns = 20 // entries per log, or operations per history
)

// File is a teacher's file. It holds a history, or logs with a comment such as "# about: electable:b" for each
// question.
type File struct {
	name, text   string
	introduction string // the "# text:" comments, which are the only ones that students see
	textLine     int    // where the introduction begins
	abouts       []aboutLine
}

type aboutLine struct {
	line  int
	value string
}

// markedComment matches "# about: safe", even as a spreadsheet saves it. A second comment in the line ends the value.
var markedComment = regexp.MustCompile(`(?i)^[\s"]*#+\s*(about|text)\s*[:：]\s*(.*?)(?:\s+#\s.*|"?[,;\t]{2,}|\s*)$`)

// NewFile finds the directives in text. name identifies the file in error messages.
func NewFile(name, text string) *File {
	f := &File{name: name, text: text}
	for i, line := range strings.Split(text, "\n") {
		switch m := markedComment.FindStringSubmatch(line); {
		case m == nil:
		case strings.EqualFold(m[1], "text"):
			f.introduction = strings.TrimSpace(f.introduction + " " + m[2])
			f.textLine = cmp.Or(f.textLine, i+1)
		default:
			f.abouts = append(f.abouts, aboutLine{i + 1, m[2]})
		}
	}
	return f
}

// Count returns the number of questions that the file asks.
func (f *File) Count() int { return max(len(f.abouts), 1) }

// ErrorAt returns an error in the given line, or in the whole file for line 0.
func (f *File) ErrorAt(line int, format string, args ...any) error {
	return &script.Error{File: f.name, Line: line, Want: fmt.Sprintf(format, args...)}
}

// Questions words and answers the file's questions.
func (f *File) Questions(ctx context.Context, code cluster.Code) (questions []SheetQuestion, err error) {
	// Logs come first, because a table with bars can resemble a history's diagram.
	sc, err := script.Parse(strings.NewReader(f.text), f.name)
	if err == nil {
		questions, err = f.logQuestions(ctx, code, sc)
	} else if history.Is(f.text) && (len(f.abouts) == 0 || isValidHistory(f.text)) {
		questions, err = f.historyQuestions()
	}
	for i := range questions {
		questions[i].IsOwn = true
		questions[i].setting = strings.TrimSpace(f.introduction + " " + questions[i].setting)
	}
	return questions, err
}

func isValidHistory(text string) bool {
	_, err := history.Read(text)
	return err == nil
}

// plainName matches a client's label that has no room for a remark: "Bob", "(a)", "Client 1" or "Process A".
var plainName = regexp.MustCompile(`^\(?[\pL\pM\pN_.'-]+( \pN+| \pL)?\)?$`)

func (f *File) historyQuestions() ([]SheetQuestion, error) {
	if len(f.abouts) > 0 {
		return nil, f.ErrorAt(f.abouts[0].line, "a history is a question by itself: remove this `# about:` line")
	}
	h, err := history.Read(f.text)
	if err != nil {
		return nil, f.ErrorAt(0, "%v", err)
	}
	if len(h.Clients) > maxFigureRows || len(h.Ops) > maxFigureColumns {
		return nil, f.ErrorAt(0, "a history on a sheet can have at most %d clients and %d operations", maxFigureRows, maxFigureColumns)
	}
	for _, o := range h.Ops {
		if !plainName.MatchString(o.Client) {
			return nil, f.ErrorAt(o.Line, "students would see the label %.40q: keep only a name like `Bob` or `Client 1`, "+
				"and move any remark behind a #, or into a `# text:` line. In a diagram, leave spaces in its place, so that the bars don't move", o.Client)
		}
	}
	h.ForPaper()
	a := h.Check()
	if !a.Decided() {
		return nil, f.ErrorAt(0, "the key would have no complete answer. %s", strings.TrimSpace(HistoryText(a)))
	}
	return []SheetQuestion{HistoryQuestion(a)}, nil
}

func (f *File) logQuestions(ctx context.Context, code cluster.Code, sc *script.Scenario) (questions []SheetQuestion, err error) {
	rows, err := sc.Figure()
	if err != nil {
		return nil, err
	}
	table := logTable(rows)
	if len(rows) > maxFigureRows || len(table[0])-1 > maxFigureColumns {
		return nil, f.ErrorAt(0, "logs on a sheet can have at most %d servers and %d entries", maxFigureRows, maxFigureColumns)
	}
	if len(f.abouts) == 0 {
		return nil, f.ErrorAt(1, "these logs have no question: add a line like `# about: possible` or `# about: electable:s2`")
	}

	logs := logExam{code: code, scenario: sc, rows: rows}
	for _, about := range f.abouts {
		q, err := logs.question(ctx, about.value)
		if _, inLogs := errors.AsType[*script.Error](err); inLogs {
			return nil, err
		}
		if err != nil {
			return nil, f.ErrorAt(about.line, "%v", err)
		}
		q.Table = table
		questions = append(questions, q)
	}
	return questions, nil
}
