package exam

import (
	"context"
	"errors"
	"fmt"
	"math"
	"strings"
	"unicode/utf8"

	"raftarium/internal/plaintext"
	"raftarium/internal/teach/history"
	"raftarium/internal/teach/textkind"
	"raftarium/netsim/cluster"
	"raftarium/netsim/cluster/script"
)

// Limits on a question's figure. A larger one would be illegible on paper.
const (
	maxFigureRows    = 9  // servers or clients
	maxFigureColumns = 20 // entries per log, or operations per history
)

// Limits on a file's parts, which are (a) to (z), and on the characters in its text and in the wording of one part, which
// must fit on a page.
const (
	maxParts        = 26
	maxIntroduction = 1500
	maxWording      = 500
)

// textAdvice tells a teacher how to print a line that isn't notation.
const textAdvice = "Students don't see a plain # comment: to print a line on the sheet, begin it with `# text:`. " +
	"Write each part of the question like `# about: electable:s2`, and raftarium words it for you, unless a `# part:` line comes first."

// File is a teacher's question. It holds a history, or logs with a comment such as "# about: electable:b" for each
// part.
type File struct {
	name, text string
	directives
}

// NewFile finds the directives in text. name identifies the file in error messages.
func NewFile(name, text string) *File {
	return &File{name: name, text: text, directives: readDirectives(text)}
}

// ErrorAt returns an error in the given line, or in the whole file for line 0.
func (f *File) ErrorAt(line int, format string, args ...any) error {
	return &script.Error{File: f.name, Line: line, Want: fmt.Sprintf(format, args...)}
}

// Question words and answers the file's question.
func (f *File) Question(ctx context.Context, code cluster.Code) (q SheetQuestion, err error) {
	if err := f.checkText(); err != nil {
		return q, err
	}

	if textkind.Of(f.text) == textkind.History {
		q, err = f.historyQuestion()
	} else {
		q, err = f.logQuestion(ctx, code)
	}
	q.IsOwn = true
	q.Text = f.introduction()
	return q, err
}

// checkText rejects a file that can't be printed.
func (f *File) checkText() error {
	if line, err := plaintext.CheckLines(f.text); err != nil {
		return f.ErrorAt(line, "%v", err)
	}
	if len(f.abouts) > maxParts {
		return f.ErrorAt(f.abouts[maxParts].line, "a question can have at most %d parts: move the others to another file", maxParts)
	}
	if utf8.RuneCountInString(f.introduction()) > maxIntroduction {
		return f.ErrorAt(f.texts[0].line, "the `# text:` lines of a question can have at most %d characters", maxIntroduction)
	}
	for _, part := range f.parts {
		if part.value == "" || utf8.RuneCountInString(part.value) > maxWording {
			return f.ErrorAt(part.line, "a `# part:` line needs 1 to %d characters, like `# part: Can B become leader? (2 points)`", maxWording)
		}
	}
	return nil
}

// wordings returns the teacher's wording of each "# about:" line, or "" if it has none.
func (f *File) wordings() ([]string, error) {
	const unpaired = "this `# part:` line has no question of its own: put a line like `# about: electable:s2` below it"
	var wordings []string
	previous := 0
	for _, about := range f.abouts {
		switch parts := f.partsBetween(previous, about.line); len(parts) {
		case 0:
			wordings = append(wordings, "")
		case 1:
			wordings = append(wordings, parts[0].value)
		default:
			return nil, f.ErrorAt(parts[0].line, unpaired)
		}
		previous = about.line
	}
	if parts := f.partsBetween(previous, math.MaxInt); len(parts) > 0 {
		return nil, f.ErrorAt(parts[0].line, unpaired)
	}
	return wordings, nil
}

func (f *File) historyQuestion() (q SheetQuestion, err error) {
	if len(f.abouts) > 0 {
		return q, f.ErrorAt(f.abouts[0].line, "a history is a question by itself: remove this `# about:` line")
	}
	if len(f.parts) > 1 {
		return q, f.ErrorAt(f.parts[1].line, "a history is a question with one part: remove this `# part:` line")
	}
	h, err := history.Read(f.text)
	if err != nil {
		return q, f.ErrorAt(0, "%v", err)
	}
	if len(h.Clients) > maxFigureRows || len(h.Ops) > maxFigureColumns {
		return q, f.ErrorAt(0, "a history on a sheet can have at most %d clients and %d operations", maxFigureRows, maxFigureColumns)
	}

	h.ForPaper()
	a := h.Check()
	if h.Unread != nil {
		return q, f.ErrorAt(0, "%s %s\n%s", a.Verdict(), a.Reason, textAdvice)
	}
	if a.Refused {
		return q, f.ErrorAt(0, "%s %s", a.Verdict(), a.Reason)
	}
	orders, isJustified := history.Justifications(a, maxJustifiedValues)
	if !a.Decided() || !isJustified {
		return q, f.ErrorAt(0, "the key would have no complete answer, because the search reached its limit: use fewer overlapping operations. %s", a.Reason)
	}
	q = HistoryQuestion(a)
	q.SkippedTitle = h.Title
	q.Parts[0].Proof = append(orders, q.Parts[0].Proof...)
	if len(f.parts) > 0 {
		q.Parts[0].Wording = f.parts[0].value
	}
	return q, nil
}

func (f *File) logQuestion(ctx context.Context, code cluster.Code) (q SheetQuestion, err error) {
	sc, err := script.Parse(strings.NewReader(f.text), f.name)
	if err != nil {
		return q, err
	}
	premises := sc.Premises()
	rows, err := sc.Figure()
	if err != nil && premises.Unread != nil {
		return q, fmt.Errorf("%w\n%s", err, textAdvice)
	}
	if err != nil {
		return q, err
	}
	q.SkippedTitle = premises.Title
	q.Table = logTable(rows)
	if len(rows) > maxFigureRows || len(q.Table[0])-1 > maxFigureColumns {
		return q, f.ErrorAt(0, "logs on a sheet can have at most %d servers and %d entries", maxFigureRows, maxFigureColumns)
	}

	logs := newLogExam(code, sc, rows)
	for _, comment := range f.colonless {
		if _, err := logs.parse(comment.value); err == nil {
			return q, f.ErrorAt(comment.line, "found `# about %[1]s`, but a question needs a colon: write `# about: %[1]s`", comment.value)
		}
	}
	if len(f.abouts) == 0 {
		return q, f.ErrorAt(1, "these logs have no question: add a line like `# about: possible` or `# about: electable:s2`")
	}

	wordings, err := f.wordings()
	if err != nil {
		return q, err
	}
	for i, about := range f.abouts {
		part, err := logs.question(ctx, about.value)
		if _, inLogs := errors.AsType[*script.Error](err); inLogs {
			return q, err
		}
		if err != nil {
			return q, f.ErrorAt(about.line, "%v", err)
		}
		part.Wording = wordings[i]
		q.Parts = append(q.Parts, part)
	}
	return q, nil
}
