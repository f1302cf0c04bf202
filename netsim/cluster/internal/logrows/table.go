package logrows

import (
	"fmt"
	"slices"
	"strings"

	"raftarium/internal/plaintext/notation"
	"raftarium/raft"
)

// table applies the rules that concern several rows. [Read] calls its methods in order, and each may move rows to the
// unread lines.
type table struct {
	format notation.Format
	rows   []row
	empty  []notation.Row // blank lines, and rows of empty cells

	hasHeading bool // some line numbers the columns, if only a comment like "# 1 2 3"
	columns    int  // the last index in the heading, or 0 if there is no limit

	set LogSet
}

// refuse records an unread line that begins like a row.
func (t *table) refuse(line notation.Line, err error) {
	t.set.Unread = append(t.set.Unread, line.Unread(err))
	t.set.Incomplete = true
}

// refuseRows removes the rows for which check returns an error.
func (t *table) refuseRows(check func(i int, r *row) error) {
	var kept []row
	for i := range t.rows {
		if err := check(i, &t.rows[i]); err != nil {
			t.refuse(t.rows[i].line, err)
		} else {
			kept = append(kept, t.rows[i])
		}
	}
	t.rows = kept
}

func (t *table) refuseFirstRow(err error) {
	t.refuse(t.rows[0].line, err)
	t.rows = t.rows[1:]
}

func (t *table) remark(format string, args ...any) {
	t.set.Remarks = append(t.set.Remarks, fmt.Sprintf(format, args...))
}

func (t *table) count(matches func(row) bool) (n int) {
	for _, r := range t.rows {
		if matches(r) {
			n++
		}
	}
	return n
}

func (t *table) isUnlabelled() bool { return len(t.rows) > 0 && t.rows[0].style == unlabelled }

// cutTitle removes a first line like "Question 3". "Host 1:" above "Host 2: 1" is no title, and nor is "Crashed 2".
func (t *table) cutTitle(lines []notation.Line) []notation.Line {
	first := notation.FirstStatement(lines)
	if first < 0 {
		return lines
	}
	word := lines[first].TitleWord()
	isKeyword := oneOf(word, serverNouns+" index partition") || beginsWithKeyword(word)
	labelsRow := func(l notation.Line) bool { return strings.HasPrefix(l.Bare(), word+" ") && IsRow(l.Text) }
	if word == "" || isKeyword || slices.ContainsFunc(lines[first:], labelsRow) {
		return lines
	}
	t.set.Title = lines[first].Bare()
	return slices.Delete(slices.Clone(lines), first, first+1)
}

// readRows splits the lines, and parses each row by itself.
func (t *table) readRows(lines []notation.Line) {
	lines = folded(lines)
	t.format = notation.FormatOf(lines)
	hasLists := t.format != notation.LaTeX && slices.ContainsFunc(lines, func(l notation.Line) bool { return isList(l.Text) })
	if hasLists {
		t.format = notation.Plain
	}
	rows := t.format.Split(lines)
	if hasLists {
		rows = splitLists(rows)
	}

	for _, cells := range rows {
		if cells.IsEmpty() {
			t.empty = append(t.empty, cells)
		}
	}
	rows = t.cutLoneCell(slices.DeleteFunc(rows, notation.Row.IsEmpty))
	for _, cells := range rows {
		t.readRow(cells)
	}

	for _, line := range lines {
		indexes, _, _ := strings.Cut(line.Comment, `\`) // the end of a row in LaTeX
		isAbove := len(t.rows) > 0 && line.Number < t.rows[0].line.Number
		if words := splitWords(indexes); isAbove && line.IsComment() && len(words) > 1 && countsUp(words) {
			t.hasHeading = true
		}
	}
}

// cutLoneCell removes a spreadsheet's title above the heading.
func (t *table) cutLoneCell(rows []notation.Row) []notation.Row {
	if len(rows) < 2 || !rows[0].IsLoneCell() || t.set.Title != "" {
		return rows
	}
	_, isHeading := parseHeading(rows[0])
	if _, isAboveHeading := parseHeading(rows[1]); isHeading || !isAboveHeading {
		return rows
	}
	t.set.Title = rows[0].Cells[len(rows[0].Cells)-1]
	return rows[1:]
}

func (t *table) readRow(cells notation.Row) {
	if cells.Err != nil {
		t.set.Unread = append(t.set.Unread, cells.Unread(cells.Err))
		t.set.Incomplete = t.set.Incomplete || t.format != notation.LaTeX
		return
	}
	if h, ok := parseHeading(cells); ok && len(t.rows) == 0 && t.columns == 0 {
		t.readHeading(cells.Line, h)
		return
	}

	r, err := parseRow(cells, t.hasHeading)
	switch column := unknownColumn(cells); {
	case err != nil && len(t.rows) == 0 && column != "":
		t.refuse(r.line, notation.Expected(column, "an index, or `Log` above whole logs"))
	case err == nil && len(t.rows) == raft.MaxServers+1: // the first row may still turn out to be a heading
		t.refuse(r.line, errTooManyRows)
	case err == nil:
		t.rows = append(t.rows, r)
	case r.beginsLikeRow:
		t.refuse(r.line, err)
	default:
		t.set.Unread = append(t.set.Unread, r.line.Unread(err))
	}
}

var errTooManyRows = fmt.Errorf("a table can have at most %d servers", raft.MaxServers)

func (t *table) readHeading(line notation.Line, h heading) {
	t.hasHeading = true
	for i, index := range h.indexes {
		if want := fmt.Sprint(i + 1); index != want {
			t.refuse(line, notation.Expected(index, "the index "+want))
			return
		}
	}
	t.columns = len(h.indexes)
}

// checkLabelling requires that all rows have a label, or none. Above labelled rows, "1 2 3" is a heading with an empty
// corner.
func (t *table) checkLabelling() {
	isLabelled := func(r row) bool { return r.style != unlabelled && r.Doubt == nil }
	if t.isUnlabelled() && len(t.rows) > 1 && t.rows[1].style != unlabelled && t.rows[0].countsUp() && t.columns == 0 {
		t.hasHeading = true
		t.columns = len(t.rows[0].entries)
		t.rows = t.rows[1:]
	}

	hasLabels := t.count(isLabelled) >= t.count(func(r row) bool { return r.style == unlabelled })
	t.refuseRows(func(_ int, r *row) error {
		firstWord := splitWords(r.line.Text + " -")[0]
		switch {
		case hasLabels && r.style == unlabelled:
			return notation.Expected(firstWord, wantLabel+", as in the other rows")
		case !hasLabels && r.style != unlabelled:
			return notation.Expected(r.Name, wantTerm+", because the other rows have no labels")
		case t.columns > 0 && len(r.entries) > t.columns:
			return notation.Expected(r.entries[t.columns].text, fmt.Sprint("the end of the row, because the heading ends at index ", t.columns))
		}
		return nil
	})
}

// placeEmptyRows handles the empty rows in a table without labels, where a spreadsheet has no other way to show an
// empty log, and dropping one could change the majority. A row of empty cells between two logs is a server. One above
// or below them may come from a careless selection, and a blank line from spacing, so both have two readings, unless
// the whole table is double-spaced.
func (t *table) placeEmptyRows() {
	if !t.isUnlabelled() {
		return
	}
	isDoubleSpaced := true
	for i, r := range t.rows[1:] {
		isDoubleSpaced = isDoubleSpaced && r.line.Number == t.rows[i].line.Number+2
	}

	first, last := t.rows[0].line.Number, t.rows[len(t.rows)-1].line.Number
	servers := 0
	for _, e := range t.empty {
		hasCells := e.Width > 1
		isBetween := e.Number > first && e.Number < last
		switch {
		case hasCells && isBetween && len(t.rows) <= raft.MaxServers:
			at := slices.IndexFunc(t.rows, func(r row) bool { return r.line.Number > e.Number })
			t.rows = slices.Insert(t.rows, at, row{line: e.Line})
			if servers++; servers == 1 {
				t.remark("A row of empty cells, as in line %d, is a server with an empty log.", e.Number)
			}
		case hasCells || (isBetween && !isDoubleSpaced):
			const choice = "a server with an empty log: write `-` for such a log, or delete the line"
			t.set.Unread = append(t.set.Unread, e.Unread(notation.TwoReadings("", choice)))
		}
	}
}

// checkFirstRow refuses a first row that could be a heading, and a first column that could number the servers.
func (t *table) checkFirstRow() {
	if len(t.rows) < 2 {
		return
	}
	first := t.rows[0]
	isBare := first.style == named && !first.hasKeywords && first.suffix == "" && !strings.ContainsAny(first.Name, digits+"-_.")
	isAboveCluster := first.style == unlabelled && len(t.rows) > 2 // one log below a heading would be no cluster
	spansColumns := t.count(func(r row) bool { return len(r.entries) > len(first.entries) }) == 0
	if (isBare || isAboveCluster) && !t.hasHeading && len(first.entries) > 1 && first.countsUp() && spansColumns {
		t.refuseFirstRow(notation.TwoReadings("", "a heading or a server's log: "+
			"write a heading like `index: 1 2 3`, and label each server like `S1: 1 2 3`"))
		return
	}

	for i, r := range t.rows {
		mayBeNumber := len(r.entries) > 0 && r.entries[0].text == fmt.Sprint(i+1)
		if r.style != unlabelled || !mayBeNumber || (r.isList && len(r.entries) != 2) {
			return
		}
	}
	if t.count(func(r row) bool { return len(r.entries) > 1 }) > 0 {
		t.refuseFirstRow(notation.TwoReadings("1", "a term, or the first of the numbers 1, 2 and so on that count the rows: "+
			"label each row, like `S1: 1 1 2`"))
	}
}

// checkLayout refuses the rows whose spacing or brackets give them a second reading.
func (t *table) checkLayout() {
	isSpelledOut := t.count(func(r row) bool { return len(r.entries) > 1 || r.isList || r.inCells }) > 0
	hasBareLog := t.count(func(r row) bool { return len(r.entries) > 0 && !r.isList }) > 0
	later := t.latestEntriesByColumn()

	t.refuseRows(func(_ int, r *row) error {
		for i, e := range r.entries {
			// There is room for an entry before e, and e stands below an entry with a higher index.
			if other := later[e.column]; other.index > i && e.spacesBefore >= other.spacesBefore+len("1 ") {
				return fmt.Errorf("index %d is empty, but %w: align the terms, like `S1: 1 1 2`", i+1, ErrHole)
			}
		}
		if len(r.entries) == 0 {
			return nil
		}

		first := r.entries[0]
		hasTwoDigits := len(r.entries) == 1 && first.left > 9
		hasOneTerm := strings.Trim(first.text[1:], "0") == "" || int(r.Term) >= first.left // "10", or "S1 (term 12): 12"
		mayBeSeveral := hasTwoDigits && isNumber(first.text) && !hasOneTerm
		switch {
		case mayBeSeveral && !isSpelledOut:
			return notation.TwoReadings(first.text, "one term or several: write `S1: 1 2`, or `S1: [12]`")
		case r.isList && hasBareLog && !hasTwoDigits:
			return notation.TwoReadings(first.text, marks)
		}
		return nil
	})
}

// alignedEntry is an entry's index from 0, and the number of spaces before it.
type alignedEntry struct{ index, spacesBefore int }

// latestEntriesByColumn returns the entry with the highest index that begins in each column of the text.
func (t *table) latestEntriesByColumn() map[int]alignedEntry {
	latest := map[int]alignedEntry{}
	for _, r := range t.rows {
		for i, e := range r.entries {
			if e.spacesBefore > 0 && i > latest[e.column].index {
				latest[e.column] = alignedEntry{i, e.spacesBefore}
			}
		}
	}
	return latest
}

// readTerms reads all rows in one spelling, which is the first that fits most of them.
func (t *table) readTerms() {
	fitting := func(s spelling) int {
		return t.count(func(r row) bool {
			_, err := s.read(r.entries)
			return err == nil && len(r.entries) > 0
		})
	}
	withEntries := slices.IndexFunc(t.rows, func(r row) bool { return len(r.entries) > 0 })
	if withEntries < 0 {
		return
	}
	candidates := slices.DeleteFunc(slices.Clone(spellings), func(s spelling) bool { return s.form != t.rows[withEntries].entries[0].form })
	best := slices.MaxFunc(candidates, func(a, b spelling) int { return fitting(a) - fitting(b) })
	rivals := slices.DeleteFunc(candidates, func(s spelling) bool { return fitting(s) < fitting(best) })

	t.refuseRows(func(_ int, r *row) (err error) {
		if r.Log, err = best.read(r.entries); err != nil {
			return err
		}
		for _, rival := range rivals {
			if other, err := rival.read(r.entries); err == nil && !slices.Equal(other, r.Log) {
				return notation.TwoReadings("", best.name+" or "+rival.name+": write only the terms, like `S1: 1 1 2`")
			}
		}
		return nil
	})
	if best.form == dotted {
		t.remark("Each entry is read as %s.", best.name)
	}
}

// checkLabelStyles doubts a row that is labelled unlike the others, because "Timeout: 5" and "Leader: 2" could be
// remarks. Stored files have such a first row as their title, as in "Homework, 3", so a run leaves that one out.
func (t *table) checkLabelStyles() {
	hasNumbers := t.count(func(r row) bool { return r.style == numbered }) > 0
	hasLetters := t.count(func(r row) bool { return r.style == lettered }) > 0
	for i := range t.rows {
		r := &t.rows[i]
		isOddName := r.style == named && !r.hasKeywords && (hasNumbers || hasLetters)
		mayBeValue := r.style == role && hasNumbers && len(r.entries) == 1 && !r.HasTerm
		if r.Doubt == nil && (isOddName || mayBeValue) {
			r.Doubt = notation.TwoReadings(r.Name, "a server or a remark: label all rows in one style, like `S1:`, or begin a remark with #")
		}
	}

	if len(t.rows) > 1 && hasNumbers {
		if first := t.rows[0]; first.style == named && first.Doubt != nil && len(first.entries) == 1 && t.rows[1].ID == 1 {
			t.set.Unread = append(t.set.Unread, first.line.Unread(first.Doubt))
			t.rows = t.rows[1:]
		}
	}
}

// numberServers sorts the rows by server. A numbered label keeps its number, and the other rows take the unused
// numbers from the top: given "Old leader", "S1" and "S2", the old leader becomes S3.
func (t *table) numberServers() {
	t.refuseRows(func(i int, r *row) error {
		if i >= raft.MaxServers {
			return errTooManyRows
		}
		return t.checkUnique(r, t.rows[:i])
	})
	if len(t.rows) == 1 {
		t.set.Only = t.rows[0].ID
	}

	next := raft.ID(1)
	for i := range t.rows {
		if t.rows[i].style == numbered {
			continue
		}
		for t.count(func(r row) bool { return r.ID == next }) > 0 {
			next++
		}
		t.rows[i].ID = next
	}
	slices.SortFunc(t.rows, func(a, b row) int { return int(a.ID) - int(b.ID) })

	if t.set.Incomplete { // an unread line may be the missing server
		return
	}
	for i, r := range t.rows {
		isLone := len(t.rows) == 1 && r.ID <= raft.MaxServers
		if missing := raft.ID(i + 1); r.ID != missing && !isLone {
			t.refuse(r.line, MissingRow(missing))
			return
		}
	}
}

// MissingRow returns the error for a table that skips a server.
func MissingRow(id raft.ID) error {
	return fmt.Errorf("server %d has no row: if its log is empty, write a row like `S%[1]d: -`", id)
}

func (t *table) checkUnique(r *row, earlier []row) error {
	for _, other := range earlier {
		isSameServer := r.style == numbered && r.ID == other.ID
		isSameName := (r.style == named || r.style == lettered) && strings.EqualFold(r.Name, other.Name)
		if isSameServer || isSameName {
			return notation.Expected(r.Name, fmt.Sprint("another label than in line ", other.line.Number))
		}
		if t.format == notation.Commas && isNumber(r.suffix) && r.suffix == other.suffix { // "Ann 1, 1" and "Bob 1, 2"
			return notation.TwoReadings(r.suffix, "a term or part of the label: end the label with a colon, like `Ann: 1, 1`")
		}
	}
	return nil
}

func (t *table) applyStatements(statements []statement) {
	if t.set.Incomplete { // an unread line may be the statement's server
		return
	}
	for _, s := range statements {
		err := notation.Expected(s.Name, "a server whose row is labelled with that number")
		if i := slices.IndexFunc(t.rows, func(r row) bool { return r.style == numbered && r.ID == s.ID }); i >= 0 {
			err = s.applyTo(&t.rows[i].Row)
		}
		if err != nil {
			t.set.Unread = append(t.set.Unread, s.line.Unread(err))
		} else {
			t.remark("Line %d is read as part of S%d's label.", s.line.Number, s.ID)
		}
	}
}

// result completes the set of logs, with the remarks that a run or an answer shows.
func (t *table) result() LogSet {
	var numbering []string
	for _, r := range t.rows {
		if r.style != unlabelled && r.style != numbered && len(t.rows) > 1 {
			numbering = append(numbering, fmt.Sprintf("%s is S%d", r.Name, r.ID))
		}
	}
	if numbering != nil {
		t.remark("%s.", strings.Join(numbering, ", "))
	}

	if ignored := t.ignoredText(); ignored != "" {
		t.remark("Ignored: %s.", ignored)
	}
	for _, r := range t.rows {
		r.Line = r.line.Number
		t.set.add(r.Row)
		if r.Doubt != nil {
			t.set.Unread = append(t.set.Unread, r.line.Unread(r.Doubt))
			t.remark("The label in line %d isn't notation, but a run takes the row as a server's log.", r.line.Number)
		}
	}
	return t.set
}

// ignoredText quotes the title and the first few unread lines, or returns "".
func (t *table) ignoredText() string {
	const maxQuoted = 5
	var quoted []string
	if t.set.Title != "" {
		quoted = append(quoted, notation.Quote(t.set.Title))
	}
	for _, u := range notation.Sorted(slices.Clone(t.set.Unread)) {
		if u.Text == "" {
			quoted = append(quoted, fmt.Sprint("the empty line ", u.Line))
		} else {
			quoted = append(quoted, notation.Quote(u.Text))
		}
	}
	if more := len(quoted) - maxQuoted; more > 0 {
		return fmt.Sprintf("%s and %d more", strings.Join(quoted[:maxQuoted], ", "), more)
	}
	return strings.Join(quoted, ", ")
}
