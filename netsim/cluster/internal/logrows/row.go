package logrows

import (
	"regexp"
	"slices"
	"strings"
	"unicode/utf8"

	"raftarium/internal/plaintext/notation"
)

// row is a parsed line of a table.
type row struct {
	line notation.Line
	label
	entries []entry
	isList  bool // the log is in square brackets
	inCells bool // each entry has a cell of its own
	// beginsLikeRow means that the line has a server's number, or that a log follows its label. It's set on error too.
	beginsLikeRow bool
}

var (
	// logStart matches the start of an entry, a list or an empty log.
	logStart = regexp.MustCompile(`^[\s,;|*]*(\(? *\d|\[|-+($|[\s,;|])|(?i:\(?empty\)?$))`)
	// shortLabel matches the labels that need no colon, such as "S1", "Server 1", "(a)" and "1)", with any keywords.
	shortLabel = regexp.MustCompile(`^\s*(?:\pL_?\d+|(?i:server|node) \d+|\(\pL\)|\d+\))(?: *\(\pL[^()]*\))?(?: *=|$|[\s,;|\[])`)
)

// parseRow parses a row's cells. hasLabel means that a heading shows the first cell to be a label.
func parseRow(cells notation.Row, hasLabel bool) (r row, err error) {
	r.line = cells.Line
	var labelText string
	var pieces []piece
	if cells.Width == 1 {
		var log string
		labelText, log, err = cutLabel(cells.Cells[0])
		if err != nil {
			return r, err
		}
		indentation := len(cells.Text) - len(strings.TrimLeft(cells.Text, " "))
		pieces, r.isList = splitLog(log, indentation+utf8.RuneCountInString(strings.TrimSuffix(cells.Cells[0], log)))
		r.beginsLikeRow = logStart.MatchString(log)
	} else {
		logCells := cells.Cells
		if hasLabel || (logCells[0] != "" && !logStart.MatchString(logCells[0])) {
			labelText = logCells[0]
			logCells = logCells[1:]
			hasLabel = true
		}
		pieces = r.splitCells(logCells)
		r.beginsLikeRow = cells.Filled() > 1 || !hasLabel
	}

	if labelText != "" || (hasLabel && cells.Width > 1) {
		r.label, err = parseLabel(labelText)
		r.beginsLikeRow = r.beginsLikeRow || (r.style == numbered && r.Doubt == nil)
		if err != nil {
			return r, err
		}
	}
	err = r.readEntries(pieces)
	if r.Doubt != nil && (err != nil || len(pieces) == 0) {
		return r, r.Doubt // it comes first in the line
	}
	return r, err
}

// cutLabel splits a plain line into its label, which may be "", and its log.
func cutLabel(text string) (label, log string, err error) {
	if colon := notation.IndexOutside(text, func(r rune) bool { return r == ':' }); colon > 0 {
		return text[:colon], strings.TrimPrefix(text[colon+1:], "**"), nil
	}
	if match := shortLabel.FindString(text); match != "" {
		log = text[len(strings.TrimRight(match, " \t,;|[")):]
		if logStart.MatchString(log) || log == "" {
			return strings.TrimRight(match, " \t,;|[="), log, nil
		}
	}
	if logStart.MatchString(text) {
		return "", text, nil
	}
	return "", "", notation.Expected(notation.Fields(text)[0], "a label with its colon, like `S1:`")
}

// splitCells returns one piece for each cell. If only the first cell is filled, it may hold the whole log.
func (r *row) splitCells(cells []string) (pieces []piece) {
	if len(cells) == 1 {
		pieces, r.isList = splitLog(cells[0], 0)
		r.inCells = len(pieces) == 1
		for i := range pieces {
			pieces[i].spacesBefore = 0
		}
		return pieces
	}

	r.inCells = true
	for _, cell := range cells {
		fields := notation.Fields(cell)
		if len(fields) == 2 && strings.HasPrefix(fields[1], "(") { // "1 (x=2)"
			pieces = append(pieces, piece{text: fields[0]}, piece{text: fields[1]})
		} else {
			pieces = append(pieces, piece{text: cell})
		}
	}
	return pieces
}

func (r *row) readEntries(pieces []piece) (err error) {
	if r.entries, err = parseEntries(pieces); err != nil {
		return err
	}
	for _, e := range r.entries {
		r.Commands = append(r.Commands, e.command)
	}

	endsAtColon := len(pieces) == 0 && !r.isList && !r.inCells
	switch {
	case r.saysEmpty && len(r.entries) > 0:
		return notation.Expected(r.entries[0].text, "an empty log, as the label says")
	case endsAtColon && !r.saysEmpty && r.style != numbered && strings.HasSuffix(r.line.Bare(), ":"): // "Logs:"
		return notation.Expected("", wantTerm+", or - for an empty log")
	}
	return nil
}

// countsUp reports whether the row's entries are 1, 2, 3 and so on, like the indexes in a heading.
func (r *row) countsUp() bool {
	var texts []string
	for _, e := range r.entries {
		texts = append(texts, e.text+e.command)
	}
	return !r.isList && countsUp(texts)
}

// heading is a row that names the columns.
type heading struct {
	indexes []string // none if it has only words, as in "Server,Log"
}

// columnWords may name the column of the labels, or the columns of the entries.
const columnWords = "server servers node nodes log logs id index indexes indices idx entry entries terms"

func namesColumns(text string) bool {
	isOther := func(word string) bool { return !oneOf(word, columnWords) }
	return !strings.ContainsAny(text, digits+"()") && !slices.ContainsFunc(letterRuns(text), isOther)
}

// parseHeading accepts a row that has only columnWords, or that has them in its corner and then numbers. The numbers
// may not count from 1, unless the row could also be a server's.
func parseHeading(cells notation.Row) (h heading, ok bool) {
	text := strings.ReplaceAll(strings.Join(cells.Cells, ","), "**", "")
	first := strings.IndexAny(text, digits)
	if first < 0 {
		return h, namesColumns(text) && len(letterRuns(text)) > 1
	}

	corner := text[:first]
	h.indexes = splitWords(text[first:])
	hasCorner := hasLetter(corner) || strings.HasPrefix(corner, ",") || strings.HasPrefix(corner, "#")
	cornerIsWhole := cells.Width == 1 || strings.HasSuffix(corner, ",") // unlike "Server 1,2,3"
	hasOnlyNumbers := !slices.ContainsFunc(h.indexes, func(index string) bool { return !isNumber(index) })
	mayBeRow := cells.Width == 1 && shortLabel.MatchString(text) // "Server 2 1 1"
	return h, hasCorner && cornerIsWhole && namesColumns(corner) && hasOnlyNumbers && (countsUp(h.indexes) || !mayBeRow)
}

// unknownColumn returns the first name that doesn't fit in a row that begins like a heading, such as the "Term" of
// "Server,Term,Log", or "". A plain line must end like one too.
func unknownColumn(cells notation.Row) string {
	names := cells.Cells
	if cells.Width == 1 {
		names = strings.Fields(names[0])
	}
	isOther := func(name string) bool { return !isNumber(name) && !namesColumns(name) }
	first := slices.IndexFunc(names, isOther)
	if first < 1 || !hasLetter(names[0]) || (cells.Width == 1 && isOther(names[len(names)-1])) {
		return ""
	}
	return names[first]
}

var (
	// nestedList matches the start of "[[1,1],[1]]", which may have line breaks.
	nestedList = regexp.MustCompile(`^\s*\[\s*(\[|$)`)
	innerList  = regexp.MustCompile(`\[[^\[\]]*\]`)
)

func isList(text string) bool { return nestedList.MatchString(text) }

// splitLists makes a row of each inner list in a list of lists.
func splitLists(rows []notation.Row) (split []notation.Row) {
	for _, r := range rows {
		if strings.Trim(innerList.ReplaceAllString(r.Text, ""), "[], \t") != "" {
			split = append(split, r)
			continue
		}
		for _, list := range innerList.FindAllString(r.Text, -1) {
			split = append(split, notation.Row{Line: r.Line, Cells: []string{list}, Width: 1})
		}
	}
	return split
}
