package script

import (
	"errors"
	"fmt"
	"maps"
	"slices"
	"strings"

	"raftarium/internal/plaintext"
	"raftarium/internal/plaintext/notation"
	"raftarium/netsim/cluster/internal/logrows"
	"raftarium/netsim/cluster/script/internal/lex"
	"raftarium/netsim/cluster/script/internal/spelling"
	"raftarium/raft"
)

// A rows-only file contains just a row of terms for each server, like a table from an exam:
//
//	S1 (leader): 1 1 2
//	S2:          1 1
//
// It may also have the lines that complete such a table: the headers "term", "committed" and "servers", and the lines
// about faults in given_faults.go.
//
// This file detects that format and converts it to a scenario, using package logrows to parse the rows.

// maxRowsOnlyLines allows for table borders, an accompanying question and the header lines.
const maxRowsOnlyLines = 12 * MaxServers

// tableHeaders are the headers that a rows-only file may have.
var tableHeaders = []string{"term", "committed", "servers"}

// rowsOnlyFile is a parsed rows-only file.
type rowsOnlyFile struct {
	logrows.LogSet
	headers *Scenario // what the header lines say
	faults  faultLines
}

// tableLines sorts a text's lines by their readers.
type tableLines struct {
	rows, faults []notation.Line
	headers      string // the other lines are left blank, to preserve line numbers in errors
}

// splitRowsOnly takes the premises' lines out of a table. ok is false if text is too long for a table, or if it has a
// step or another setting.
func splitRowsOnly(text string) (t tableLines, ok bool) {
	if len(text) > logrows.MaxText || strings.Count(text, "\n") > maxRowsOnlyLines {
		return t, false
	}
	var headers strings.Builder
	for _, line := range notation.Lines(text) {
		bare := line.Bare()
		name := headerName(bare)
		words := strings.Fields(bare)
		hasHeadersForm := (len(words) == 2 || len(words) == 3) && resemblesHeader(words[0], strings.ToLower(words[1]))
		if name == "" && hasHeadersForm && slices.Contains(tableHeaders, words[0]) {
			name = words[0] // a mistyped header gets its own error
		}
		switch {
		case isFaultLine(bare):
			t.faults = append(t.faults, line)
		case slices.Contains(tableHeaders, name):
			headers.WriteString(bare)
		case name != "", beginsWithTime(bare), isDirective(line.Text):
			return t, false
		default:
			t.rows = append(t.rows, line)
		}
		headers.WriteByte('\n')
	}
	t.headers = headers.String()
	return t, true
}

// isDirective reports whether a line names the format or begins a future, unlike the prose "future leaders".
func isDirective(line string) bool {
	d := asDirective(line)
	return d != nil && (!d.beginsFuture() || strings.ContainsAny(line, "0123456789"))
}

// IsTableLine reports whether a line has a form that a table of logs may contain: a row of terms, a line about faults,
// or one of the headers "term", "committed" and "servers".
func IsTableLine(line string) bool {
	if name := headerName(line); name != "" {
		return slices.Contains(tableHeaders, name)
	}
	return isFaultLine(line) || (!startsLikeScenarioLine(line) && logrows.IsRow(line))
}

// IsScenarioLine reports whether a line is a valid header, or begins like a step.
func IsScenarioLine(line string) bool { return isHeader(line) || beginsWithTime(line) }

// beginsWithTime reports whether a line begins like a step, as "at 1s crsh s1" does.
func beginsWithTime(line string) bool {
	form, _ := standardForm(line, spelling.InFile)
	if form.Changed() {
		line = form.Text()
	}
	var parsed parsedLine
	parsed.isValid(line, startOfFile)
	return parsed.hasTime
}

// startsLikeScenarioLine reports whether a line is a step, or has the form of a mistyped step or header: it begins with
// a keyword that is in lower case or precedes a number. "For (a), give the votes" does not.
func startsLikeScenarioLine(line string) bool {
	if _, err := ParseStep(line); err == nil {
		return true
	}
	l := lex.New(line)
	first, second := l.Next(), l.Next().Lower()
	keyword := first.Lower()
	setting := lookup(headers, keyword) != nil && (keyword != "log" || lex.IsName(second))
	value := strings.TrimLeft(line[first.Offset+len(first.Text):], " \t=:")
	hasNumber := strings.IndexAny(value, "0123456789") == 0 || lex.IsName(second)
	return (keyword == "at" || setting) && (first.Text == keyword || hasNumber)
}

// parseRowsOnly parses a rows-only file. ok is false if text is a scenario. A text that has no line of either kind
// counts as a table, so that it gets the refusal for unread lines. err is about the header lines.
func parseRowsOnly(text string) (f rowsOnlyFile, ok bool, err error) {
	lines, ok := splitRowsOnly(text)
	if !ok {
		return f, false, nil
	}
	f.LogSet = logrows.Read(lines.rows)
	hasHeaders := strings.TrimSpace(lines.headers) != ""
	isBinary := len(f.Logs) == 0 && plaintext.CheckPrintable(text) != nil // the scenario's parser explains that
	if isBinary || isMistypedScenario(f.LogSet, hasHeaders) {
		return f, false, nil
	}

	// A scenario can have header lines and rows too, and its rows may skip servers. That reading comes first.
	if hasHeaders || len(f.Logs) == 1 {
		source, _ := scenarioSource("", text)
		if _, err := readLines(source, nil); err == nil {
			return f, false, nil
		}
	}

	// A run mustn't ignore a line that was meant as a step or a setting.
	f.Incomplete = f.Incomplete || slices.ContainsFunc(f.Unread, func(u UnreadLine) bool { return startsLikeScenarioLine(u.Text) })
	if !f.Incomplete { // otherwise a partition may name a server whose row is unread
		faults, unread := readFaultLines(lines.faults, f.Rows)
		f.faults = faults
		f.Unread = append(f.Unread, unread...)
	}
	f.Unread = notation.Sorted(f.Unread)
	f.headers, err = readLines(Source{Text: lines.headers}, nil)
	return f, true, err
}

// isMistypedScenario reports whether a text is better left to the scenario's parser, because it has no table to speak of,
// and its lines begin like a scenario's.
func isMistypedScenario(table logrows.LogSet, hasHeaders bool) bool {
	if len(table.Logs) > 1 {
		return false
	}
	if len(table.Logs) == 1 { // "servrs: 3"
		return len(table.Unread) == 0 && resemblesKeyword(table.Rows[0].Name)
	}
	startsLike := func(u UnreadLine) bool { return startsLikeScenarioLine(u.Text) }
	isForeign := func(u UnreadLine) bool {
		words := lex.New(u.Text)
		return !resemblesKeyword(words.Next().Lower())
	}
	return (hasHeaders && !table.Incomplete) || slices.ContainsFunc(table.Unread, startsLike) || !slices.ContainsFunc(table.Unread, isForeign)
}

// resemblesKeyword reports whether a word is a time, or nearly the name of a setting or an action.
func resemblesKeyword(word string) bool {
	word = strings.ToLower(word)
	return isTime(word) || lookup(verbs, word) != nil || suggestName(word, headers) != "" || suggestName(word, verbs) != ""
}

// refusal returns the error for a table that can't start a run, or nil. Without any row, the text may be of any kind.
func (f rowsOnlyFile) refusal() *notation.Refusal {
	switch {
	case len(f.Logs) == 0:
		return &notation.Refusal{Unread: f.Unread, Examples: []notation.Example{notation.LogsExample, notation.HistoryExample, notation.ScenarioExample}}
	case f.Incomplete:
		return logsRefusal(f.Unread)
	}
	return nil
}

func logsRefusal(unread []UnreadLine) *notation.Refusal {
	return &notation.Refusal{Unread: unread, Examples: []notation.Example{notation.LogsExample}}
}

// remarks returns the notes on how the table was interpreted.
func (f rowsOnlyFile) remarks() []string {
	if f.headers == nil || f.headers.Set["servers"] {
		return f.Remarks
	}
	return slices.Concat(f.Remarks, sizeRemarks(len(f.Logs)))
}

// sizeRemarks warns about an even number of rows. Most clusters have an odd size, so a row may be missing, which could
// change the majority.
func sizeRemarks(rows int) []string {
	if rows%2 == 1 {
		return nil
	}
	return []string{fmt.Sprintf("This assumes a cluster of %d servers, one for each row. If it has more, add their rows.", rows)}
}

// readRowsOnlyFile converts a rows-only file to a scenario with one server per row. For any other file, it returns nil,
// nil.
func readRowsOnlyFile(s Source) (*Scenario, error) {
	f, ok, err := parseRowsOnly(s.Text)
	if !ok {
		return nil, nil
	}
	if inHeaders, ok := errors.AsType[*Errors](err); ok {
		for _, e := range inHeaders.List {
			e.File = s.Name
		}
		return nil, inHeaders
	}
	if refusal := f.refusal(); refusal != nil {
		return nil, &Errors{List: []*Error{{File: s.Name, Line: refusal.Unread[0].Line, Column: 1, Want: refusal.Error(), refusal: refusal}}}
	}
	if f.Only > 1 {
		return nil, &Errors{List: []*Error{{File: s.Name, Line: 1, Column: 1, Want: logrows.MissingRow(1).Error()}}}
	}

	sc := f.headers
	sc.Source = s
	sc.Source.Text = strings.ToValidUTF8(s.Text, "\ufffd")
	given := &sc.Config.Given
	given.Logs = f.Logs
	for _, id := range slices.Sorted(maps.Keys(f.Terms)) {
		if term, stated := given.Terms[id]; stated && term != f.Terms[id] {
			conflict := errorAt(id.String(), "S%d's row already says term %d: state each server's term only once", id, f.Terms[id])
			conflict.header = "term"
			s.locateInHeader(conflict)
			return nil, &Errors{List: []*Error{conflict}}
		}
	}
	if given.Terms == nil {
		given.Terms = f.Terms
	} else {
		maps.Copy(given.Terms, f.Terms)
	}

	if !sc.Set["servers"] {
		sc.Config.Servers = len(f.Logs)
	}
	maps.Copy(sc.Set, map[string]bool{"servers": true, "log": true, "term": given.Terms != nil})
	if len(f.Down) > 0 {
		sc.Steps = []Step{{Action: crashOf(f.Down)}}
	}
	if f.faults.partition != nil {
		sc.Steps = append(sc.Steps, Step{Action: partitionOf(f.faults.partition)})
	}
	return sc, nil
}

func crashOf(servers []raft.ID) Action { return Crash{Target{IDs: servers}} }

// resemblesHeader guesses whether a line is a header from its first two words. Table headings such as "log index 1 2 3"
// and "term 1 1 2" start the same way, so the second word decides. The test is deliberately loose, so that mistakes
// like "servers -1" get the parser's error.
func resemblesHeader(name, value string) bool {
	switch name {
	case "servers", "committed":
		startsLikeNumber := value[0] <= '9' // digits and signs come before all letters
		return startsLikeNumber && len(value) <= len("999")
	case "log", "term":
		word := strings.TrimRight(value, "0123456789,:=[]-")
		return word == "s" || word == "server" // as in "s1" or "server 1", but not "slot"
	}
	return false
}
