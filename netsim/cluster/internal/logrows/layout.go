package logrows

import (
	"cmp"
	"slices"
	"strings"
)

// Each line is a row, even a sentence, whose first word then counts as its label:
//
//	typed        name       kind         punctuated   words()
//	S1: 1 2      s1         numbered     yes          1 2
//	Question 3   question   other        no           3
//	1 1 2                   unlabelled   no           1 1 2

// layout divides the lines of a text by their purpose:
//
//	Consider these three logs.     around
//	index  1 2 3                   heading
//	S1:    1 1 2                   logs
//	S2:    1 1                     logs
//	Which server can be elected?   around
type layout struct {
	logs    []row
	heading *row  // the row with the indexes, or nil
	around  []row // the lines above the logs, and then those below them, from the last one upwards
}

// findLayout refuses a table that seems to have another form than one row of terms for each server.
func findLayout(rows []row) (layout, error) {
	above, table, below := trimText(rows)
	l := layout{logs: table, around: slices.Concat(above, below)}

	if isHeading(table) {
		l.heading = &table[0]
		l.logs = table[1:]
		return l, cmp.Or(checkUnlabelled(l.heading, l.logs), checkHeading(l.heading, &l.logs[0]))
	}
	if err := checkFirstIndex(table); err != nil {
		return l, err
	}
	if len(above) == 0 || len(table) == 0 {
		return l, nil
	}
	title := &above[len(above)-1]
	return l, cmp.Or(checkUnlabelled(title, table), checkTitle(title, &table[0]))
}

// trimText cuts the titles and questions from both ends of rows. below is in reverse order.
func trimText(rows []row) (above, table, below []row) {
	hasUsualLabels := slices.ContainsFunc(rows, func(r row) bool { return r.kind != other && !r.isProse() })
	start, end := 0, len(rows)
	for start < end && rows[start].isText(hasUsualLabels) {
		start++
	}
	for start < end && rows[end-1].isText(hasUsualLabels) {
		end--
		below = append(below, rows[end])
	}
	return rows[:start], rows[start:end], below
}

// isText reports whether a row is no part of the table. The first case that fits decides. hasUsualLabels is false
// if the servers have free names, so that "Alice 3" is a log.
func (r *row) isText(hasUsualLabels bool) bool {
	words := r.words()
	_, isStatement := parseStatement(r.typed)
	listsServers := r.kind == numbered && len(words) > 0 && highestServer(words[0]) > 0
	switch {
	case isStatement, listsServers && !strings.Contains(r.text, ":"): // a fact about a server, or "S1 S2 S3"
		return true
	case r.punctuated && r.numeric(1) && !hasAny(r.name, "commit", "question", "points"): // "Others: 1"
		return false
	case r.kind == other && hasUsualLabels: // "Question 3" or "Raft logs", but not "index 1 2"
		return len(words) < 2 || slices.ContainsFunc(words, hasLetter)
	}
	return r.isProse()
}

// isProse reports whether a row is like "Which server can win?". Its first word counts as a label.
func (r *row) isProse() bool {
	const minWords = 3 // after the label
	textWords := slices.DeleteFunc(r.words(), func(w string) bool { return !hasLetter(w) })
	hasServerLabel := r.kind == numbered && r.punctuated
	return len(textWords) >= minWords && hasLetter(r.words()[0]) && !hasServerLabel
}

// checkUnlabelled refuses logs without labels if the servers may be named elsewhere: in the line head
// above them, or in their first column.
func checkUnlabelled(head *row, logs []row) error {
	if logs[0].kind != unlabelled {
		return nil
	}

	namesNoServer := func(word string) bool {
		k := newRow(word).kind
		return !hasLetter(word) || k == role || k == other
	}
	if words := head.words(); len(words) > 0 && !slices.ContainsFunc(words, namesNoServer) {
		return head.fail("the servers are in columns: write a row for each server, like `S1: 1 1 2`")
	}

	firstColumn := make([]string, len(logs))
	for i, r := range logs {
		if words := r.words(); len(words) > 0 {
			firstColumn[i] = words[0]
		}
	}
	if len(logs) > 1 && countsUp(firstColumn) {
		return logs[0].fail("the first column can be terms or the numbers of the servers: write labels like `S1:`")
	}
	return nil
}

// split returns the rows of a text and its empty lines. It drops comments and the rules of tables.
func split(text string) (rows, empty []row, err error) {
	oneLine := strings.Join(strings.Fields(strings.Map(normalize, text)), " ")
	if inner, ok := strings.CutPrefix(oneLine, "["); ok && strings.HasPrefix(strings.TrimSpace(inner), "[") {
		rows, err = nestedListRows(strings.TrimSuffix(inner, "]"))
		return rows, nil, err
	}

	for i, line := range slices.Collect(strings.Lines(text)) {
		r := newRow(line)
		r.line = i + 1
		onlyComment := r.typed == "" && !isEmpty(line) // r.typed lacks the comment
		switch {
		case onlyComment, strings.HasPrefix(r.typed, "```"): // dropped, like the fence of a Markdown block
		case isEmpty(r.typed):
			empty = append(empty, r)
		case isTableRule(r.typed, len(rows)): // "|---|---|" marks the first row as a possible heading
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
