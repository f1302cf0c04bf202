package logeditor

import (
	"fmt"
	"regexp"
	"strings"
	"unicode/utf8"

	"raftarium/netsim/cluster/script"
	"raftarium/raft"
)

// typing is the text that the user has typed since the cursor last moved by other means. After each key, the editor
// pastes the whole text over the draft that it began with, so typed and pasted logs can't be read differently.
//
// For example, "11" replaces the log at the cursor. "11\n-" is a table, and so it replaces the draft with two servers.
// The zero value means that the user isn't typing rows.
type typing struct {
	text   string
	row    int   // the cursor's row at the first key
	before draft // the draft at the first key
	// committed is the commit index that the user has marked since, or nil. It overrides the text's.
	committed *raft.Index
	err       error // why text can't be read yet, or nil; until it can, the cursor stays, so that no text is lost
}

func (t *typing) isActive() bool { return t.text != "" }

// line returns the last line, which is the one being typed.
func (t *typing) line() string { return t.text[strings.LastIndex(t.text, "\n")+1:] }

func (t *typing) lineIsBlank() bool { return strings.TrimSpace(t.line()) == "" }

// takesEnter reports whether Enter adds a line to the text. Only a text that begins in the first row can be a whole
// question, and a blank line ends it. A later line may complete a text that can't be read yet, such as a title, but it
// can't correct a mistake in a row.
func (t *typing) takesEnter() bool {
	if t.err == nil || t.lineIsBlank() {
		return t.row == 0 && !t.lineIsBlank()
	}
	_, err := (&typing{text: t.line()}).read()
	_, errAboveRow := script.ReadLogs(t.line() + "\nS1: 1") // nil for a heading
	return err == nil || errAboveRow == nil || !resemblesRow.MatchString(t.line())
}

var resemblesRow = regexp.MustCompile(`^ *\d|:.*\d`)

var endsInTerms = regexp.MustCompile(`(^|:) *\d[\d ,]*$`)

// isAfterEntry reports whether the line ends in a log's entries, rather than in its label.
func (t *typing) isAfterEntry() bool { return endsInTerms.MatchString(t.line()) }

// note quotes what the grid doesn't show: all of a text that can't be read, or a line with more than terms. It returns ""
// if there is nothing to quote.
func (t *typing) note() string {
	switch {
	case t.err != nil:
		return "You typed “" + strings.ReplaceAll(strings.TrimSpace(t.text), "\n", "”, “") + "”. Complete it, or delete back to the mistake."
	case strings.Trim(t.line(), "0123456789 ,") != "":
		return "You typed “" + t.line() + "”."
	}
	return ""
}

func (t *typing) removeLastCharacter() {
	_, size := utf8.DecodeLastRuneInString(t.text)
	t.text = t.text[:len(t.text)-size]
}

var (
	onlyEmptyLogs = regexp.MustCompile(`^(\s*-)+\s*$`)
	onlyDigits    = regexp.MustCompile(`^[\d\n-]+$`)
	plainTerms    = regexp.MustCompile(`^ *(-|\d[\d ,]*) *$`)
	termWithZeros = regexp.MustCompile(`[1-9]0*`)
)

// read parses the text like a paste. It also accepts three things that a paste refuses or leaves unread: a table without
// any entry, which is how a question may begin; "110" for the terms 1 and 10, because the keypad has no space; and plain
// terms that could be a heading or server numbers, because the grid already shows them as a server's log.
func (t *typing) read() (script.PastedLogs, error) {
	logs, err := script.ReadLogs(t.text)
	if err == nil && logs.Premises.Unread == nil {
		return logs, nil
	}
	if rows := len(strings.Fields(t.text)); onlyEmptyLogs.MatchString(t.text) && rows <= script.MaxServers {
		return script.PastedLogs{Given: script.Given{Logs: make([][]raft.Term, rows)}}, nil
	}

	fromKeypad := onlyDigits.MatchString(t.text)
	lines := strings.Split(t.text, "\n")
	for i, line := range lines {
		if !plainTerms.MatchString(line) {
			continue
		}
		if fromKeypad && line != "-" {
			line = "[" + termWithZeros.ReplaceAllString(line, " $0") + "]"
		}
		lines[i] = fmt.Sprintf("S%d: %s", t.row+i+1, line)
	}
	if labelled, err := script.ReadLogs(strings.Join(lines, "\n")); err == nil && labelled.Premises.Unread == nil {
		return labelled, nil
	}
	return logs, err // this error quotes only what the user typed
}

// parts returns what the text inserts into the draft, in order. That is the whole text, unless it isn't a table but
// corrects some rows of an existing one, as "S2: 1 2\nS4: 1" does.
func (t *typing) parts() ([]script.PastedLogs, error) {
	whole, tableErr := t.read()
	if tableErr == nil || !hasEntries(t.before.Logs) {
		return []script.PastedLogs{whole}, tableErr
	}

	var rows []script.PastedLogs
	for line := range strings.Lines(strings.TrimSpace(t.text)) {
		row, err := script.ReadLogs(line)
		if err != nil || row.Only == raft.None {
			return nil, tableErr
		}
		rows = append(rows, row)
	}
	return rows, nil
}
