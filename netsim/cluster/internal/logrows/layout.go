package logrows

import (
	"cmp"
	"slices"
	"strings"
)

// Every line is parsed as a row, even a sentence, whose first word becomes its label:
//
//	trimmed      name       kind         delimited   words()
//	S1: 1 2      s1         numbered     yes         1 2
//	Question 3   question   freeform     no          3
//	1 1 2                   unlabelled   no          1 1 2

// layout groups the input's lines by purpose:
//
//	Consider these three logs.     surrounding
//	index  1 2 3                   heading
//	S1:    1 1 2                   logs
//	S2:    1 1                     logs
//	Which server can be elected?   surrounding
type layout struct {
	logs        []row
	heading     *row   // the row with the indexes, or nil
	warning     string // the warning for an ambiguous first row, or ""
	surrounding []row  // the lines above the table, then those below it in reverse order
}

// findLayout classifies the rows. It fails if the table doesn't seem to have one row of terms per server.
func findLayout(rows []row) (layout, error) {
	above, table, below := trimText(rows)
	l := layout{logs: table, surrounding: slices.Concat(above, below)}

	first := readFirstRow(table)
	if first.isHeading {
		l.heading = &table[0]
		l.logs = table[1:]
	}
	l.warning = first.warning(l.logs)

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
	// If all labels are free-form, we can't tell a title from a log such as "Alice 3".
	hasUsualLabels := slices.ContainsFunc(rows, func(r row) bool { return r.kind != freeform && !r.isProse() })
	isText := func(r row) bool {
		if _, isStatement := parseStatement(r.trimmed); isStatement { // "S1 leads"
			return true
		}
		if r.isCaption || r.isProse() || r.isListOfServers() || r.isNumberedTitle() || isTitleWithComma(r, rows) {
			return true
		}
		isPhrase := !r.delimited && hasLetter(r.cells) // "Raft logs"
		return r.isTitle() && (hasUsualLabels || isPhrase || hasTitleWord(r.name))
	}

	hasLabels := slices.ContainsFunc(rows, isLabelledLog)
	isTextAbove := func(r row) bool { return isText(r) || (hasLabels && isUnlabelledTitle(r)) }

	start, end := 0, len(rows)
	for start < end && isTextAbove(rows[start]) {
		start++
	}
	for start < end && isText(rows[end-1]) {
		end--
		below = append(below, rows[end])
	}
	return rows[:start], rows[start:end], below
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

// isTitleWithComma reports whether r is like "Übung, 3". In a CSV file, that could also be a name and a short log. It's
// a title if no other row is CSV, or if the rows with usual labels seem to be the whole cluster. With several numbers,
// both must hold.
func isTitleWithComma(r row, rows []row) bool {
	namesOther := describesServer(r.name) || r.hasAbbreviatedRole() || namesColumns(r.name) || namesIndexes(r.name)
	if r.kind != freeform || !r.hasCSVLabel() || !r.isNumeric() || namesOther {
		return false
	}

	hasOtherCSV := slices.ContainsFunc(rows, func(other row) bool {
		afterLabel := strings.TrimLeft(strings.TrimPrefix(strings.TrimSpace(other.text), other.name), " ")
		return other.line != r.line && other.name != "" && strings.IndexAny(afterLabel, ",;") == 0 && !hasLetter(afterLabel)
	})
	servers := lowestUnusedNumber(rows) - 1
	hasGap := slices.ContainsFunc(rows, func(other row) bool { return other.kind == numbered && other.number > servers })
	usual := slices.DeleteFunc(slices.Clone(rows), func(other row) bool { return other.kind == freeform })
	isWholeCluster := servers > 1 || (len(usual) > 1 && hasOddSize(usual))
	if len(r.words()) > 1 {
		return !hasOtherCSV && servers > 1 && hasOddSize(usual) && !hasGap
	}
	return !hasOtherCSV || (isWholeCluster && !hasGap)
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
