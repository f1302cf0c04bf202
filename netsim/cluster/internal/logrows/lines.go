package logrows

import (
	"fmt"
	"regexp"
	"slices"
	"strings"
)

// Empty lines and horizontal rules are usually just formatting, but ",," between two spreadsheet rows is a server with
// an empty log.

// splitRows returns the text's rows and, separately, its empty lines. It drops comments and horizontal rules.
func splitRows(text string) (rows, empty []row, err error) {
	if beginsEnvironment.MatchString(text) {
		rows, err = latexRows(text)
		return rows, nil, err
	}
	var lines []string
	for line := range strings.Lines(text) {
		content, _, _ := strings.Cut(line, "#")
		lines = append(lines, strings.Map(normalize, content))
	}
	plain := strings.Join(lines, "\n")
	at := beginsNestedList.FindStringIndex(plain)
	if at == nil {
		rows, empty = lineRows(text)
		return rows, empty, nil
	}

	// Lines with words and without brackets are text, wherever they are.
	linesAbove := strings.Count(plain[:at[0]], "\n")
	typed := strings.Split(text, "\n")
	var list []string
	for i := linesAbove; i < len(lines); i++ {
		if !hasLetter(lines[i]) || strings.ContainsAny(lines[i], "[]") {
			list = append(list, strings.Fields(lines[i])...)
			typed[i] = ""
		}
	}
	rows, err = nestedListRows(strings.TrimSuffix(strings.Join(list, " ")[1:], "]"), linesAbove+1)
	others, _ := lineRows(strings.Join(typed, "\n"))
	above := count(others, func(r row) bool { return r.line <= linesAbove })
	return slices.Concat(others[:above], rows, others[above:]), nil, err
}

// lineRows is splitRows for a text with one row in each line.
func lineRows(text string) (rows, empty []row) {
	hasHashHeading := false
	titles := 0 // the rows above the first one with a bar, which can't belong to a Markdown table
	for i, line := range slices.Collect(strings.Lines(text)) {
		r := newRow(line)
		r.line = i + 1
		r.belowHashHeading = hasHashHeading
		if titles == len(rows)-1 && !strings.Contains(rows[titles].text, "|") {
			titles++
		}
		tableRows := len(rows) - titles
		onlyComment := r.trimmed == "" && !isEmpty(line) // r.trimmed excludes the comment
		switch {
		case onlyComment, strings.HasPrefix(r.trimmed, "```"): // skip comments and Markdown fences
			_, comment, _ := strings.Cut(line, "#")
			numbers := splitWords(comment)
			hasHashHeading = hasHashHeading || (len(numbers) > 1 && countsUp(numbers)) // "#1" may number a question
		case isEmpty(r.trimmed):
			empty = append(empty, r)
		case isTableRule(r.trimmed, tableRows): // "|---|---|" marks the first row as a possible heading
			if tableRows == 1 && strings.ContainsAny(r.trimmed, "|│") {
				rows[len(rows)-1].aboveTableRule = true
			}
		default:
			rows = append(rows, r)
		}
	}
	return rows, empty
}

var beginsNestedList = regexp.MustCompile(`(?m)^[ \t]*\[\s*\[`)

// nestedListRows parses a list of lists whose outer brackets have been removed. It begins in the given line.
func nestedListRows(text string, line int) (rows []row, err error) {
	var firsts []string
	for text = strings.Trim(text, " ,"); text != ""; text = strings.Trim(text, " ,") {
		cells, rest, closed := strings.Cut(text, "]")
		r := row{line: line, cells: cells}
		if !closed || strings.LastIndex(cells, "[") != 0 {
			return nil, r.errorf("write a list of logs like `[[1,1,2],[1,1],[1]]`")
		}
		if words := r.words(); len(words) == 2 {
			firsts = append(firsts, words[0])
		}
		rows, text = append(rows, r), rest
	}
	// [[1,1],[2,1],[3,2]] could also be a single log, with an index before each term.
	if len(rows) > 1 && len(firsts) == len(rows) && countsUp(firsts) {
		return nil, rows[0].errorf("these could be logs, or pairs of index and term: write a row of terms for each server, like `S1: 1 1 2`")
	}
	return rows, nil
}

// csvDelimiters separate the cells of a saved or copied spreadsheet.
const csvDelimiters = ",;\t"

// isEmpty reports whether a line contains only spaces and csvDelimiters.
func isEmpty(line string) bool {
	return strings.Trim(strings.Map(normalize, line), " "+csvDelimiters) == ""
}

// placeEmptyRows inserts the empty lines that represent empty logs into rows, and returns warnings about its choices.
//
// This applies only to unlabelled rows, where a spreadsheet has no other way to show an empty log and dropping it could
// change the majority. Empty rows above or below the logs may come from a careless selection, and blank lines from
// double spacing, so neither counts. Both are unread, unless the whole table is double-spaced.
func placeEmptyRows(rows, empty []row) (all []row, remarks []string, unread []Unread) {
	if len(rows) < 2 || rows[0].kind != unlabelled {
		return rows, nil, nil
	}
	isDoubleSpaced := true
	for i, r := range rows[1:] {
		isDoubleSpaced = isDoubleSpaced && r.line == rows[i].line+2
	}
	first, last := rows[0], rows[len(rows)-1]
	isSheet := slices.ContainsFunc(rows, func(r row) bool { return strings.ContainsAny(r.raw, csvDelimiters) })
	var servers, gaps []int
	for _, e := range empty {
		hasCells := strings.ContainsAny(e.raw, csvDelimiters) && isSheet
		between := e.line > first.line && e.line < last.line
		switch {
		case hasCells && between:
			servers = append(servers, e.line)
			at := slices.IndexFunc(rows, func(r row) bool { return r.line > e.line })
			rows = slices.Insert(rows, at, row{line: e.line})
		case hasCells || between:
			gaps = append(gaps, e.line)
			if hasCells || !isDoubleSpaced {
				unread = append(unread, e.unread("this could be a server with an empty log: write `-` for such a log, or delete the line"))
			}
		}
	}
	if servers != nil {
		remarks = append(remarks, fmt.Sprintf("A row of empty cells, as in line %d, is a server with an empty log.", servers[0]))
	}
	if gaps != nil {
		remarks = append(remarks, fmt.Sprintf("Line %d is empty, so it doesn't count as a server. Write `-` for an empty log.", gaps[0]))
	}
	return rows, remarks, unread
}

// isTableRule reports whether a line is a horizontal rule. A row of dashes can also be an empty log, so short dashes
// between bars count only below the first row, where Markdown has its rule.
func isTableRule(line string, rowsAbove int) bool {
	line = strings.Map(normalize, line)
	if strings.Trim(line, "-=+|: \t┌┬┐├┼┤└┴┘") != "" {
		return false
	}
	hasCorners := strings.ContainsAny(line, "+┌┬┐├┼┤└┴┘")
	markdown := rowsAbove == 1 && strings.Contains(line, "|") && containsAny(line, "--", "|-", ":-", "-:")
	return containsAny(line, "---", "===") || hasCorners || markdown
}
