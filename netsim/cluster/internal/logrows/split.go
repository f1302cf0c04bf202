package logrows

import "strings"

// split returns the rows of a text and its empty lines. It drops comments and the rules of tables.
func split(text string) (rows, empty []row, err error) {
	oneLine := strings.Join(strings.Fields(strings.Map(normalize, text)), " ")
	if inner, ok := strings.CutPrefix(oneLine, "["); ok && strings.HasPrefix(strings.TrimSpace(inner), "[") {
		rows, err = nestedListRows(strings.TrimSuffix(inner, "]"))
		return rows, nil, err
	}

	lineNumber := 0
	for line := range strings.Lines(text) {
		lineNumber++
		r := newRow(line)
		r.line = lineNumber
		switch {
		case r.typed == "" && !isEmpty(line), strings.HasPrefix(r.typed, "```"): // a comment or a fence
		case isEmpty(r.typed):
			empty = append(empty, r)
		case isTableRule(r.typed, len(rows)):
			if len(rows) == 1 && strings.ContainsAny(r.typed, "|│") {
				rows[0].aboveTableRule = true
			}
		default:
			rows = append(rows, r)
		}
	}
	return rows, empty, nil
}

// nestedListRows returns the rows of a list of lists, without its outer brackets.
func nestedListRows(text string) (rows []row, err error) {
	var firsts []string
	for text = strings.Trim(text, " ,"); text != ""; text = strings.Trim(text, " ,") {
		cells, rest, closed := strings.Cut(text, "]")
		r := row{line: 1, cells: cells}
		if !closed || strings.LastIndex(cells, "[") != 0 {
			return nil, r.fail("a list of logs is like `[[1,1,2],[1,1],[1]]`")
		}
		if words := r.words(); len(words) == 2 {
			firsts = append(firsts, words[0])
		}
		rows, text = append(rows, r), rest
	}
	// [[1,1],[2,1],[3,2]] could also be a single log, with an index before each term.
	if len(rows) > 1 && len(firsts) == len(rows) && countsUp(firsts) {
		return nil, rows[0].fail("these can be logs, or pairs of index and term: write a row of terms for each server, like `S1: 1 1 2`")
	}
	return rows, nil
}
