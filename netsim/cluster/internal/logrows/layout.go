package logrows

import (
	"cmp"
	"slices"
	"strings"

	"raftarium/raft"
)

// Every line is parsed as a row, even a sentence, whose first word becomes its label:
//
//	trimmed      name       kind         delimited   words()
//	S1: 1 2      s1         numbered     yes         1 2
//	Question 3   question   freeform     no          3
//	1 1 2                   unlabelled   no          1 1 2

// layout groups the input's lines by purpose:
//
//	Consider these three logs.     above
//	index  1 2 3                   heading
//	S1:    1 1 2                   logs
//	S2:    1 1                     logs
//	Which server can be elected?   below
type layout struct {
	above, below []row
	logs         []row
	heading      *row     // the row with the indexes, or nil
	warning      string   // the warning for an ambiguous first row, or ""
	unread       []Unread // the first row, if it's ambiguous or a heading with a remark
}

// findLayout classifies the rows. It fails if the table doesn't seem to have one row of terms per server.
func findLayout(rows []row) (layout, error) {
	above, table, below := trimText(rows)
	l := layout{logs: table, above: above, below: below}

	first := readFirstRow(table)
	if first.isHeading {
		l.heading = &table[0]
		l.logs = table[1:]
	}
	l.warning = first.warning(l.logs)
	isPlainPair := len(table) == 2 && table[0].kind == unlabelled // one log under a heading would be no cluster
	isAmbiguous := first.isGuess && !first.hasTellingLabel(&table[1]) && !isPlainPair
	if isAmbiguous || (first.isHeading && !first.row.isPlainHeading()) {
		l.unread = []Unread{first.row.unread(headingOrLog)}
	}

	if first.isHeading {
		return l, cmp.Or(first.checkFirstIndex(), checkUnlabelled(l.heading, l.logs), checkHeading(l.heading, &l.logs[0]))
	}
	if len(above) == 0 || len(table) == 0 {
		return l, nil
	}
	title := &above[len(above)-1]
	return l, cmp.Or(checkUnlabelled(title, table), checkTitle(title, &table[0]))
}

// delimitHostNames accepts the labels of CSV rows such as "node-a,1,2", provided that every log has such a label.
// Otherwise it returns rows unchanged, because among other labels, "mid-term,2" is more likely a title.
func delimitHostNames(rows []row) []row {
	hasHostName := func(r row) bool { return csvHostName.MatchString(strings.TrimSpace(r.text)) }
	if count(rows, hasHostName) < 2 {
		return rows
	}

	delimited := slices.Clone(rows)
	for i, r := range rows {
		delimited[i].delimited = r.delimited || hasHostName(r)
	}
	l, _ := findLayout(delimited) // Read reports the error
	if count(l.logs, hasHostName) < len(l.logs) {
		return rows
	}
	return delimited
}

// trimText cuts the titles and questions from both ends of rows. A row that is written
// like the others is a server, unless it has a title word of its own (see isTitle) or is like "Raft, 1".
func trimText(rows []row) (above, table, below []row) {
	logs := slices.DeleteFunc(slices.Clone(rows), func(r row) bool { return r.isCaption || r.hasTextCells() })
	logs = logs[:min(len(logs), 2*raft.MaxServers)] // each title is compared with all of these

	// If all labels are free-form, we can't tell a title from a log such as "Alice 3".
	hasUsualLabels := slices.ContainsFunc(rows, func(r row) bool { return r.kind != freeform && !r.isProse() })
	isText := func(r row) bool {
		_, isStatement := parseStatement(r.trimmed) // "S1 leads"
		if isStatement || r.isCaption || r.isProse() || r.isListOfServers() || r.isNumberedTitle() {
			return true
		}
		isPhrase := !r.delimited && hasLetter(r.cells) // "Raft logs"
		isTitle := r.isTitle() && (hasUsualLabels || isPhrase || hasTitleWord(r.name))
		return (isTitle || isTitleWithComma(r, logs)) && !sharesTitleWord(r, logs)
	}

	hasLabels := slices.ContainsFunc(rows, isLabelledLog)
	isTextAbove := func(r row) bool { return isText(r) || (hasLabels && isUnlabelledTitle(r)) }

	start, end := 0, len(rows)
	for start < end && isTextAbove(rows[start]) {
		start++
	}
	for start < end && isText(rows[end-1]) {
		end--
	}
	return rows[:start], rows[start:end:end], rows[end:]
}

// setTextAside marks the lines that lack the form of a row, and moves those inside the table below it. A line above the
// table stays there, because it may name the columns.
func setTextAside(lines []row) []row {
	var rows, moved []row
	inTable := false
	for i, r := range lines {
		r.isCaption = r.isCaption || !r.hasRowForm() || (i == 0 && r.isWordAndNumber(lines))
		inTable = inTable || !r.isCaption
		if r.isCaption && inTable {
			moved = append(moved, r)
		} else {
			rows = append(rows, r)
		}
	}
	return append(rows, moved...)
}

func isLabelledLog(r row) bool {
	return r.kind != unlabelled && r.isNumeric() && !r.isTitle() && !isNonServerLabel(r.name)
}

// isUnlabelledTitle reports whether r is like ",Log index,," or "6.824, Spring 2020". Such a line has no label because it
// doesn't begin with a letter, so it can't be a log in a table that has labels.
func isUnlabelledTitle(r row) bool {
	if r.kind != unlabelled || !hasLetter(r.cells) {
		return false
	}
	_, beginsWithTerm := parseNumber(r.words()[0])
	mayBeMeantAsLog := beginsWithTerm || r.saysEmpty() || anyInList(tokens(r.cells), serverNouns)
	return !mayBeMeantAsLog
}

// sharesTitleWord reports whether r is like "lab3: 1" beside "lab1: 1 2". A label of several words needs most of the
// rows, because "Question 1: 5" and "Question 2: 3" may both follow a table.
func sharesTitleWord(r row, rows []row) bool {
	word := findTitleWord(r.name)
	others := count(rows, func(o row) bool {
		return o.separator == r.separator && o.name != r.name && findTitleWord(o.name) == word
	})
	if word == "" || others == 0 || r.hasTextCells() || numbersQuestions(word, rows) {
		return false
	}

	isHostName := r.delimited && !strings.Contains(r.name, " ")
	fillsTable := 2*others+1 >= len(rows)
	return isHostName || fillsTable
}

// numbersQuestions reports whether the rows with the given title word are a list such as "Task 1: 5" and "Task 2: 3".
// None of them may have a longer log, and the other rows must make a table without them.
func numbersQuestions(word string, rows []row) bool {
	otherLogs := 0
	for _, r := range rows {
		name, number := cutDigits(r.name)
		mayBeHostName := !strings.Contains(name, " ") && word != "question" // "task1"
		switch {
		case r.delimited && findTitleWord(r.name) == word:
			if number == "" || mayBeHostName || !r.isTitle() {
				return false
			}
		case !r.isTitle() && !isNonServerLabel(r.name):
			otherLogs++
		}
	}
	return otherLogs > 1
}

// isTitleWithComma reports whether r is like "Raft, 1". Among rows that are written the same way, it must have one number
// and be a fact, or above a heading or a whole cluster. Among other rows, one number or a whole cluster is enough.
func isTitleWithComma(r row, rows []row) bool {
	namesOther := describesServer(r.name) || r.hasAbbreviatedRole() || namesColumns(r.name) || namesIndexes(r.name)
	if r.kind != freeform || !r.hasCSVLabel() || !r.isNumeric() || namesOther {
		return false
	}

	rest := slices.DeleteFunc(slices.Clone(rows), func(o row) bool { return o.line == r.line || o.isTitle() })
	isFirst := len(rest) > 0 && r.line <= rest[0].line
	first := readFirstRow(rest)
	if first.isHeading {
		rest = rest[1:]
	}
	usual := count(rest, func(o row) bool {
		return o.kind == role || o.kind == lettered || (o.kind == numbered && o.number <= len(rest))
	})
	isWholeCluster := usual == len(rest) && usual > 1 && hasOddSize(rest)
	if alike := count(rest, func(o row) bool { return o.separator == r.separator }); 2*alike < len(rest) {
		return len(r.words()) == 1 || isWholeCluster
	}
	isFact := usual > 0 && isNonServerLabel(r.name) && (namesVariable(r.name) || inList(r.name, "majority quorum"))
	hasHeading := first.isHeading && (usual > 0 || !first.isGuess)
	isAboveTable := isFirst && (isWholeCluster || hasHeading)
	return len(r.words()) == 1 && (isFact || isAboveTable)
}

// checkUnlabelled rejects unlabelled logs if the servers seem to be identified in head or in the first column.
func checkUnlabelled(head *row, logs []row) error {
	if logs[0].kind != unlabelled {
		return nil
	}

	namesServer := func(word string) bool { // "s1" or "a"
		k := newRow(word).kind
		return hasLetter(word) && k != role && k != freeform
	}
	if words := head.words(); len(words) > 0 && every(words, namesServer) {
		return head.errorf("the servers are in columns: write a row for each server, like `S1: 1 1 2`")
	}

	if mayNumberServers(logs) {
		return logs[0].errorf("the first column could hold terms or server numbers: write labels like `S1:`")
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
