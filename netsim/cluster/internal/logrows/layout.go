package logrows

import (
	"cmp"
	"slices"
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
	heading *row   // the row with the indexes, or nil
	guess   string // a note on the first row if it could be a heading or a log, or ""
	around  []row  // the lines above the logs, and then those below them, from the last one upwards
}

// findLayout refuses a table that seems to have another form than one row of terms for each server.
func findLayout(rows []row) (layout, error) {
	above, table, below := trimText(rows)
	l := layout{logs: table, around: slices.Concat(above, below)}

	first := readFirstRow(table)
	if first.isHeading {
		l.heading = &table[0]
		l.logs = table[1:]
	}
	l.guess = first.note(l.logs)

	if first.isHeading {
		return l, cmp.Or(first.checkFirstIndex(), checkUnlabelled(l.heading, l.logs), checkHeading(l.heading, &l.logs[0]))
	}
	if len(above) == 0 || len(table) == 0 {
		return l, nil
	}
	title := &above[len(above)-1]
	return l, cmp.Or(checkUnlabelled(title, table), checkTitle(title, &table[0]))
}

// trimText cuts the titles and questions from both ends of rows. below is in reverse order.
func trimText(rows []row) (above, table, below []row) {
	// If the servers have free names, "Alice 3" is a log, and a title cannot be told from it.
	hasUsualLabels := slices.ContainsFunc(rows, func(r row) bool { return r.kind != other && !r.isProse() })
	isText := func(r row) bool {
		_, isStatement := parseStatement(r.typed) // "S1 leads"
		return isStatement || r.isProse() || r.isListOfServers() || (hasUsualLabels && r.isTitle())
	}

	start, end := 0, len(rows)
	for start < end && isText(rows[start]) {
		start++
	}
	for start < end && isText(rows[end-1]) {
		end--
		below = append(below, rows[end])
	}
	return rows[:start], rows[start:end], below
}

// checkUnlabelled refuses logs without labels if the servers may be named elsewhere: in the line head
// above them, or in their first column.
func checkUnlabelled(head *row, logs []row) error {
	if logs[0].kind != unlabelled {
		return nil
	}

	namesServer := func(word string) bool { // "s1" or "a"
		k := newRow(word).kind
		return hasLetter(word) && k != role && k != other
	}
	if words := head.words(); len(words) > 0 && every(words, namesServer) {
		return head.fail("the servers are in columns: write a row for each server, like `S1: 1 1 2`")
	}

	if mayNumberServers(logs) {
		return logs[0].fail("the first column can be terms or the numbers of the servers: write labels like `S1:`")
	}
	return nil
}

// mayNumberServers reports whether there are several unlabelled rows, and their first column counts 1, 2, 3 and so on.
func mayNumberServers(logs []row) bool {
	firstColumn := make([]string, len(logs))
	for i, r := range logs {
		if words := r.words(); len(words) > 0 {
			firstColumn[i] = words[0]
		}
	}
	return len(logs) > 1 && logs[0].kind == unlabelled && countsUp(firstColumn)
}
