package cli

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"regexp"
	"strings"

	"raftarium/internal/plaintext"
	"raftarium/internal/teach/history"
	"raftarium/netsim/cluster/script"
)

// This file reads a teacher's own questions for a practice sheet. A file holds a history, or logs with a comment such
// as "# about: electable:b" for each question.

// Limits on a teacher's own questions. Larger figures would be illegible on paper.
const (
	maxOwnQuestions  = 100 // and so at most as many files
	maxFigureRows    = 9   // servers or clients
	maxFigureColumns = 20  // entries per log, or operations per history
)

// readOwnQuestions returns the questions in the named files, in order.
func readOwnQuestions(ctx context.Context, p Program, s Streams, names []string) (questions []sheetQuestion, err error) {
	if len(names) > maxOwnQuestions {
		return nil, usageErrorf("found %d files, but a sheet can have at most %d", len(names), maxOwnQuestions)
	}
	for _, name := range names {
		text, name, err := (&historyOptions{file: name}).text(s)
		if err != nil {
			return nil, err
		}
		file := newQuestionFile(name, plaintext.Text([]byte(text)))
		if len(text) > history.MaxText {
			return nil, usageError{file.errorAt(0, "the file is too large: a question can have at most %d KB", history.MaxText>>10)}
		}
		if len(questions)+max(len(file.abouts), 1) > maxOwnQuestions {
			return nil, usageError{file.errorAt(0, "a sheet can have at most %d questions from files", maxOwnQuestions)}
		}

		more, err := file.questions(ctx, p)
		if ctx.Err() != nil {
			return nil, fmt.Errorf("interrupted in %s", script.Visible(name))
		}
		if err != nil {
			return nil, usageError{err}
		}
		questions = append(questions, more...)
	}
	return questions, nil
}

// questionFile is a teacher's file.
type questionFile struct {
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

func newQuestionFile(name, text string) *questionFile {
	f := &questionFile{name: name, text: text}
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

// errorAt returns an error in the given line, or in the whole file for line 0.
func (f *questionFile) errorAt(line int, format string, args ...any) error {
	return &script.Error{File: f.name, Line: line, Want: fmt.Sprintf(format, args...)}
}

func (f *questionFile) questions(ctx context.Context, p Program) (questions []sheetQuestion, err error) {
	// Logs come first, because a table with bars can resemble a history's diagram.
	sc, err := script.Parse(strings.NewReader(f.text), f.name)
	if err == nil {
		questions, err = f.logQuestions(ctx, p, sc)
	} else if history.Is(f.text) && (len(f.abouts) == 0 || isValidHistory(f.text)) {
		questions, err = f.historyQuestions()
	}
	for i := range questions {
		questions[i].isOwn = true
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

func (f *questionFile) historyQuestions() ([]sheetQuestion, error) {
	if len(f.abouts) > 0 {
		return nil, f.errorAt(f.abouts[0].line, "a history is a question by itself: remove this `# about:` line")
	}
	h, err := history.Read(f.text)
	if err != nil {
		return nil, f.errorAt(0, "%v", err)
	}
	if len(h.Clients) > maxFigureRows || len(h.Ops) > maxFigureColumns {
		return nil, f.errorAt(0, "a history on a sheet can have at most %d clients and %d operations", maxFigureRows, maxFigureColumns)
	}
	for _, o := range h.Ops {
		if !plainName.MatchString(o.Client) {
			return nil, f.errorAt(o.Line, "students would see the label %.40q: keep only a name like `Bob` or `Client 1`, "+
				"and move any remark behind a #, or into a `# text:` line. In a diagram, leave spaces in its place, so that the bars don't move", o.Client)
		}
	}
	h.ForPaper()
	a := h.Check()
	if !a.Decided() {
		return nil, f.errorAt(0, "the key would have no complete answer. %s", strings.TrimSpace(historyText(a)))
	}
	return []sheetQuestion{historyQuestion(a)}, nil
}

func (f *questionFile) logQuestions(ctx context.Context, p Program, sc *script.Scenario) (questions []sheetQuestion, err error) {
	rows, err := sc.Figure()
	if err != nil {
		return nil, err
	}
	table := logTable(rows)
	if len(rows) > maxFigureRows || len(table[0])-1 > maxFigureColumns {
		return nil, f.errorAt(0, "logs on a sheet can have at most %d servers and %d entries", maxFigureRows, maxFigureColumns)
	}
	if err := script.CheckCaption(f.introduction, sc.Config.Given, rows); err != nil {
		return nil, f.errorAt(f.textLine, "%v", err)
	}
	if len(f.abouts) == 0 {
		return nil, f.errorAt(1, "these logs have no question: add a line like `# about: possible` or `# about: electable:s2`")
	}

	exam := logExam{code: p.Code, scenario: sc, rows: rows}
	for _, about := range f.abouts {
		q, err := exam.question(ctx, about.value)
		if _, inLogs := errors.AsType[*script.Error](err); inLogs {
			return nil, err
		}
		if err != nil {
			return nil, f.errorAt(about.line, "%v", err)
		}
		q.table = table
		questions = append(questions, q)
	}
	return questions, nil
}
