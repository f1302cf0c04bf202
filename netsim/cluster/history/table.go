package history

import (
	"fmt"
	"slices"
	"strings"
)

// This file reads a history that is written as a table. Each row has a client, a start, an end and an
// operation, as in "c1 0 4 put x 1". The end "-" means that no reply came.

// cells is like split, for a row of a table. It joins a name such as "Client 1", and removes the quotes
// that a spreadsheet puts around a row or its cells.
func cells(line string) (words []word, closed bool) {
	words, closed = split(line)
	if !closed {
		return words, false
	}
	words = joinClientName(words)
	const operationColumn = 3
	firstQuoted := 0
	switch {
	case len(words) > operationColumn && words[operationColumn].quoted && !words[0].is(initialWords):
		firstQuoted = operationColumn
	case len(words) == 0 || slices.ContainsFunc(words, func(w word) bool { return !w.quoted }):
		return words, true
	}
	// If the verb has a cell of its own, each later cell is one key or value, whatever it contains.
	_, verbAlone := verbs[strings.ToLower(words[firstQuoted].text)]
	out := slices.Clone(words[:firstQuoted])
	for i, w := range words[firstQuoted:] {
		if i > 0 && verbAlone && w.text != "" && w.text != "?" {
			out = append(out, w)
			continue
		}
		inner, innerClosed := split(w.text)
		out = append(out, inner...)
		closed = closed && innerClosed
	}
	return joinClientName(out), closed
}

// joinClientName makes one word of "Client 1" or "Process A", if a start and an end follow.
func joinClientName(words []word) []word {
	if len(words) < 5 || !words[0].is(clientWords) || !isTime(words[2]) || !isEnd(words[3]) {
		return words
	}
	return append([]word{{text: words[0].text + " " + words[1].text}}, words[2:]...)
}

func isTime(w word) bool {
	_, ok := parseTime(w)
	return ok
}

func isEnd(w word) bool { return isTime(w) || oneOf(w.text, neverWords) }

// isTableRow reports whether words begin like CLIENT START END. A row with one wrong time counts too if a
// verb follows, so that its error names this time.
func isTableRow(words []word) bool {
	isTitle := len(words) > 3 && words[3].is("point points pts mark marks") // "Question 3 (5 points)"
	if len(words) < 3 || isTitle {
		return false
	}
	if isTime(words[1]) && isEnd(words[2]) {
		return true
	}
	hasVerb := len(words) > 4 && isVerb(words[3]) && len(words[3].text) > 2
	return hasVerb && (isTime(words[1]) || isTime(words[2]))
}

// isHalfOpen reports whether the first brackets of a row are like [0,2) or (0,2].
func isHalfOpen(line string) bool {
	from, to := strings.IndexAny(line, "[("), strings.IndexAny(line, "])")
	if from < 0 || to < from {
		return false
	}
	mixedBrackets := (line[from] == '[') != (line[to] == ']')
	return mixedBrackets && strings.Trim(line[from+1:to], "0123456789.,; ") == ""
}

// checkTimeFormat refuses clock times and decimal commas. Colons and commas separate words, so such a time
// leaves a number or the end in the place of the operation.
func checkTimeFormat(line string, words []word) error {
	if len(words) < 4 || !isEnd(words[3]) {
		return nil
	}
	commasSeparate := strings.Contains(line, words[1].text+","+words[2].text+","+words[3].text)
	for i := 1; i <= 2; i++ {
		clock := words[i].text + ":" + words[i+1].text
		decimal := words[i].text + "," + words[i+1].text
		isInterval := strings.Contains(line, "["+decimal+"]") || strings.Contains(line, "("+decimal+")")
		switch {
		case !isTime(words[i]) || !isTime(words[i+1]):
		case strings.Contains(line, clock):
			return fmt.Errorf("%s is a clock time: write each time as one number in any unit, like `c1 0 5 put x 1`", quoteStart(clock))
		case strings.Contains(line, decimal) && !commasSeparate && !isInterval:
			return fmt.Errorf("%s has a decimal comma: write a point, like `c1 0.5 1.5 put x 1`", quoteStart(decimal))
		}
	}
	return nil
}

// readTableRow reads CLIENT START END OPERATION.
func (r *reader) readTableRow(number int, line string, words []word) error {
	if err := checkTimeFormat(line, words); err != nil {
		return err
	}
	if len(words) > 3 && isTime(words[3]) {
		return fmt.Errorf("found more than two numbers after the client %s, but expected a start and an end, like `c1 0 4.5 put x 1`: "+
			"remove other columns, and blanks in a name", quoteStart(words[0].text))
	}
	o := Op{Line: number, Client: words[0].text, End: Never}
	var ok bool
	if o.Start, ok = parseTime(words[1]); !ok {
		return fmt.Errorf("the start is %s, but expected a number without a unit, like 4 or 4.5", quoteStart(words[1].text))
	}
	if !oneOf(words[2].text, neverWords) {
		if o.End, ok = parseTime(words[2]); !ok {
			return fmt.Errorf("the end is %s, but expected a number like 4 or 4.5, or - for no reply", quoteStart(words[2].text))
		}
	}
	if o.End < o.Start {
		return fmt.Errorf("the end %v is before the start %v: write it like `c1 0 4 put x 1`", o.End, o.Start)
	}
	return r.addOperation(o, words[3:])
}

// columnNames has the headings of a table's columns, in their order.
var columnNames = [...]string{
	"client process thread", "start begin call invoke invoked invocation sent from", "end finish return returned response received to",
	"operation op type action request", "key", "old expected", "value new argument arguments", "version", "result output reply",
}

const columnOrder = "the columns must be in this order: client, start, end, operation, key, value, result"

// columnOf returns the index in columnNames for a heading such as "start_ms" or "EndTime", or -1.
func columnOf(heading string) int {
	name, _, _ := strings.Cut(heading, "_")
	name = strings.TrimSuffix(strings.ToLower(name), "time")
	return slices.IndexFunc(columnNames[:], func(names string) bool { return oneOf(name, names) })
}

// readHeading reports whether a line without numbers is the heading of a table. Rows are read by
// position, so the error refuses a heading with another order or with other columns.
func readHeading(line string, words []word) (isHeading bool, err error) {
	words = slices.DeleteFunc(slices.Clone(words), func(w word) bool { return w.is("time id at s ms") })
	previous, known := 0, 0
	for position, w := range words {
		column := columnOf(w.text)
		if column >= 0 {
			known++
		}
		var inPlace bool
		switch position {
		case 0: // the clients may have any heading
			inPlace = column <= 0
		case 1, 2:
			inPlace = column == position
		default: // later columns may be missing
			inPlace = column >= previous
		}
		if !inPlace && err == nil {
			err = fmt.Errorf("found the column %s, but %s, like `c1 0 4 put x 1`", quoteStart(w.text), columnOrder)
		}
		previous = column
	}
	cellCount := len(strings.FieldsFunc(line, func(r rune) bool { return strings.ContainsRune(",;|\t", r) }))
	mostlyKnown := known >= 3 && 2*known > len(words)
	oneWordCells := cellCount > 3 && len(words) <= cellCount+1
	hasDuration := len(words) < 8 && slices.ContainsFunc(words, func(w word) bool { return w.is("duration latency elapsed") })
	return mostlyKnown || oneWordCells || hasDuration, err
}
