package shell

import (
	"errors"
	"fmt"
	"slices"
	"strconv"
	"strings"
	"unicode"

	"raftarium/netsim/cluster/script"
	"raftarium/raft"
	"raftarium/viz/ui"
)

// Paste takes a text from the clipboard: into the open field, as a history, or else as logs into the editor.
type Paste struct{ Text string }

func (i Paste) apply(m *model) {
	if m.dialogHasField() {
		edit{printable(m.field.Text+i.Text[:min(len(i.Text), maxPaste)], maxField)}.apply(m)
		return
	}
	editing := m.dialog == dialogLogs
	if !editing && (m.dialog != noDialog || m.presenting) {
		return
	}
	if !editing && isHistory(i.Text) {
		openHistory{text: i.Text}.apply(m)
		return
	}
	switch g, err := pastedLogs(i.Text); {
	case err != nil:
		m.refusePaste(err)
	case editing && len(g.Logs) == 1: // one row replaces the log under the cursor
		e := &m.editor
		e.Logs = slices.Replace(e.Logs, e.row, min(e.row+1, len(e.Logs)), g.Logs[0])
		moveCursor{e.row, len(g.Logs[0])}.apply(m)
	default:
		m.openEditor(g, len(g.Logs))
		moveCursor{len(g.Logs), 0}.apply(m)
	}
}

// pasteKey handles Ctrl+V for a host that can read the clipboard. A page sends [Paste] instead.
func (s *Shell) pasteKey(in *ui.Input) {
	host, ok := s.host.(interface{ Clipboard() (string, error) })
	if !ok || !slices.Contains(in.Keys, ui.Key{Name: "V", Ctrl: true}) {
		return
	}
	text, err := host.Clipboard()
	if err != nil {
		s.refusePaste(err)
		s.dirty = true
		return
	}
	s.Apply(Paste{text})
}

func (m *model) refusePaste(err error) {
	if text := "Not pasted: " + err.Error() + "."; m.dialog == dialogLogs {
		m.editor.problem = text
	} else {
		m.say(text, true)
	}
}

// maxPaste is the size limit of pasted logs, in bytes.
const maxPaste = 64 << 10

var errNoRows = errors.New("logs are 1 to 25 rows of terms, like `S1: 1 1 2`")

// pastedLogs reads the header lines of a scenario, or a row of terms for each server. The result has
// one log for each server.
func pastedLogs(text string) (g script.Given, err error) {
	if len(text) > maxPaste || !strings.ContainsAny(text, "123456789") {
		return g, errNoRows
	}
	sc, err := script.Parse(strings.NewReader(text), "")
	if err == nil && len(sc.Config.Given.Logs) > 0 {
		for g = sc.Config.Given; sc.Set["servers"] && len(g.Logs) < sc.Config.Servers; {
			g.Logs = append(g.Logs, nil)
		}
		return g, nil
	}
	if first, ok := errors.AsType[*script.Error](err); ok && strings.Contains(text, "log s") {
		return g, fmt.Errorf("line %w", first)
	}
	rows := pastedRows(text)
	if len(rows) == 0 || len(rows) > script.MaxServers {
		return g, errNoRows
	}
	// Without any separator, each digit is an entry.
	compact := !slices.ContainsFunc(rows, func(row []string) bool { return len(row) > 1 })
	g.Logs = make([][]raft.Term, len(rows))
	for i, row := range rows {
		if compact && len(row) == 1 {
			row = strings.Split(row[0], "")
		}
		if len(row) > script.MaxGivenEntries {
			return g, fmt.Errorf("row %d has more than %d entries", i+1, script.MaxGivenEntries)
		}
		for _, word := range row {
			term, err := strconv.Atoi(word)
			if err != nil || term < 1 || term > script.MaxGivenTerm {
				return g, fmt.Errorf("row %d has %q, but terms are numbers from 1 to %d, like `S1: 1 1 2`", i+1, printable(word, 20), script.MaxGivenTerm)
			}
			g.Logs[i] = append(g.Logs[i], raft.Term(term))
		}
	}
	return g, nil
}

// pastedRows splits a text into rows of words. It omits a row's label, such as "Server 1:" or "(a)",
// the row of indexes, and the lines of a table. A dash is an empty cell.
func pastedRows(text string) (rows [][]string) {
	var labels []string
	separates := func(r rune) bool { return unicode.IsSpace(r) || strings.ContainsRune(",;|[]()=", r) }
	for line := range strings.Lines(strings.ToLower(text)) {
		if strings.TrimSpace(line) == "" || strings.Contains(line, "index") || strings.Contains(line, "---") {
			continue
		}
		label := line[:strings.IndexByte(line, ':')+1]
		words := strings.FieldsFunc(line[len(label):], separates)
		if label == "" && len(words) > 0 && strings.IndexFunc(words[0], unicode.IsLetter) == 0 {
			label, words = words[0], words[1:]
		}
		for len(words) > 0 && strings.Trim(words[len(words)-1], "-–") == "" {
			words = words[:len(words)-1]
		}
		rows, labels = append(rows, words), append(labels, label)
	}
	// A table may have its indexes below an empty corner, or below the heading of the labels.
	if len(rows) > 1 && labels[1] != "" && slices.Contains([]string{"", "server", "log"}, labels[0]) && areIndexes(rows[0]) {
		return rows[1:]
	}
	return rows
}

// areIndexes reports whether words count from 1.
func areIndexes(words []string) bool {
	for i, word := range words {
		if word != strconv.Itoa(i+1) {
			return false
		}
	}
	return true
}
