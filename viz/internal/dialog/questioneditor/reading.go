package questioneditor

import (
	"errors"
	"fmt"
	"strings"

	"raftarium/internal/plaintext"
	"raftarium/internal/plaintext/notation"
	"raftarium/internal/teach/exam"
	"raftarium/internal/teach/history"
	"raftarium/internal/teach/textkind"
	"raftarium/netsim/cluster/script"
	"raftarium/viz/internal/widget"
)

// reading is what a text says. It has logs, a history or neither. If lines are unread, those come from the other lines.
type reading struct {
	text string
	kind textkind.Kind

	logs     *script.Scenario
	premises script.Premises // of logs
	history  *history.History

	unread []notation.Unread
	// isRefusal means that the reader of logs or histories has listed those lines, and not the parser of scenarios.
	isRefusal bool
	problem   string // a mistake that isn't in one line, or ""
}

// read reads a decoded text with the same readers as the commands.
func read(text string) reading {
	if len(text) > widget.MultilineBytes {
		return reading{text: text, problem: fmt.Sprintf("A question can have at most %d kB.", widget.MultilineBytes>>10)}
	}
	kind := textkind.Of(text)
	r := readAs(kind, text)
	if r.unread != nil && r.logs == nil && r.history == nil { // keep the picture while a line is half typed
		rest := readAs(kind, commentedOut(text, r.unread))
		r.logs = rest.logs
		r.premises = rest.premises
		r.history = rest.history
	}
	return r
}

const notAQuestion = "The editor takes logs, with crashes and a partition at 0s, or a history. " +
	"To open a scenario or a recording, close the editor and paste it again."

func readAs(kind textkind.Kind, text string) reading {
	r := reading{text: text, kind: kind}
	var err error
	switch {
	case plaintext.FirstStatement(text) == "":
	case kind == textkind.Recording:
		r.problem = notAQuestion
	case kind == textkind.History:
		if r.history, err = history.Read(text); err == nil {
			r.unread = r.history.Unread
		}
	default:
		err = r.readLogs()
	}

	if refusal, ok := errors.AsType[*notation.Refusal](err); ok {
		r.unread = refusal.Unread
		r.isRefusal = true
	} else if mistakes, ok := errors.AsType[*script.Errors](err); ok {
		r.unread = linesOf(mistakes, text)
	}
	if err != nil && r.unread == nil {
		r.problem = err.Error()
	}
	return r
}

func (r *reading) readLogs() error {
	sc, err := script.Parse(strings.NewReader(r.text), "")
	switch {
	case err != nil:
		return err
	case exam.HasActions(sc):
		r.problem = notAQuestion
	case len(sc.Config.Given.Logs) == 0:
		r.problem = "Add a row for each server, like `S1: 1 1 2`."
	case len(sc.Config.Given.Logs) > sc.Config.Servers:
		return sc.Check(nil)
	default:
		r.logs = sc
		r.premises = sc.Premises()
		r.unread = r.premises.Unread
	}
	return nil
}

// linesOf returns the lines of text that have the parser's errors, or nil if those name none.
func linesOf(mistakes *script.Errors, text string) (unread []notation.Unread) {
	lines := notation.Lines(text)
	for _, e := range mistakes.List {
		if e.Line >= 1 && e.Line <= len(lines) {
			unread = append(unread, lines[e.Line-1].Unread(errors.New(e.Message())))
		}
	}
	return notation.Sorted(unread)
}

// commentedOut returns text with a # before each of the given lines.
func commentedOut(text string, unread []notation.Unread) string {
	lines := strings.Split(text, "\n")
	for _, u := range unread {
		lines[u.Line-1] = "# " + lines[u.Line-1]
	}
	return strings.Join(lines, "\n")
}

// IsTableWithUnreadLines reports whether text is read as a table of logs, and not as a scenario, but has unread lines.
func IsTableWithUnreadLines(text string) bool {
	if kind := textkind.Of(text); kind != textkind.Logs && kind != textkind.Unknown {
		return false
	}
	r := read(plaintext.Text([]byte(text)))
	return r.unread != nil && (r.logs != nil || r.isRefusal)
}

// size returns the number of entries or operations.
func (r *reading) size() (n int) {
	if r.history != nil {
		return len(r.history.Ops)
	}
	if r.logs != nil {
		for _, log := range r.logs.Config.Given.Logs {
			n += len(log)
		}
	}
	return n
}

// examples returns an example of each kind of question that the text may be meant as.
func (r *reading) examples() []notation.Example {
	switch r.kind {
	case textkind.History:
		return []notation.Example{notation.HistoryExample}
	case textkind.Unknown:
		return []notation.Example{notation.LogsExample, notation.HistoryExample}
	}
	return []notation.Example{notation.LogsExample}
}

// isWholeTable reports whether a table of the logs would say all that the text does.
func (r *reading) isWholeTable() bool {
	return r.logs != nil && r.unread == nil && r.premises.Check(script.AboutElections) == nil
}
