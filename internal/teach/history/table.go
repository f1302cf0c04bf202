package history

import (
	"fmt"
	"regexp"
	"slices"
	"strings"
)

// A table row holds a client, a start time, an end time and an operation, as in "c1 0 4 put x 1". An end time of "-"
// means that no reply came.

// Word positions within a row. The operation extends to the end of the line.
const (
	clientColumn = iota
	startColumn
	endColumn
	operationColumn
)

// cells returns the words of a row, and whether its quotes are closed. It removes the quotes that a
// spreadsheet adds, so these rows all have the same six words:
//
//	c1 0 4 put x 1
//	c1,0,4,"put x 1"
//	"c1 0 4 put x 1"
func cells(line string) (words []word, closed bool) {
	words, closed = split(line)
	if !closed {
		return words, false
	}
	words = joinClientName(words, twoPartLabel.MatchString(line))

	// A spreadsheet quotes the operation or the whole row. Other quotes belong to a key or a value.
	quotesOperation := wordAt(words, operationColumn).quoted && !words[clientColumn].isAnyOf(initialWords)
	quotesAll := len(words) > 0 && !slices.ContainsFunc(words, func(w word) bool { return !w.quoted })
	switch {
	case quotesOperation:
		return unquoteFrom(words, operationColumn)
	case quotesAll:
		return unquoteFrom(words, clientColumn)
	}
	return words, true
}

// unquoteFrom replaces the cells of a row, starting at index first, with the words inside them. If the first of these
// cells is only a verb, each later one is a single argument:
//
//	"put x 1"         put, x, 1
//	"put","x","a b"   put, x, "a b"
//	"get","x","","?"  get, x, ?       an empty cell is unused, and ? keeps its special meaning
func unquoteFrom(row []word, first int) (words []word, closed bool) {
	_, verbAlone := verbs[strings.ToLower(row[first].text)]
	words = append(words, row[:first]...)
	closed = true
	for i, cell := range row[first:] {
		isArgument := verbAlone && i > 0 && cell.text != "" && cell.text != "?"
		if isArgument {
			words = append(words, cell)
			continue
		}
		inner, innerClosed := split(cell.text)
		words = append(words, inner...)
		closed = closed && innerClosed
	}
	return joinClientName(words, false), closed
}

// wordAt returns words[i], or an empty word if the row is shorter.
func wordAt(words []word, i int) word {
	if i < len(words) {
		return words[i]
	}
	return word{}
}

// twoPartLabel matches a name in any script with a letter, or with a number that clearly ends the label, as in
// "Клиент 1:" or a table's cell. In "Ann 1 0 4 put x 1", any of the three numbers could be the extra one.
var twoPartLabel = regexp.MustCompile(`^[\s|]*[\pL\pM]+ +(\pL[\s:,;|]|\pN+ *(:\D|[;|\t\[]|(, *[^, ]+){2},))`)

// joinClientName merges "Client 1" or "Process A" into one word if two times and an operation follow. A name that isn't
// in clientWords needs isLabel.
func joinClientName(words []word, isLabel bool) []word {
	if len(words) < 2 {
		return words
	}
	joined := append([]word{{text: words[0].text + " " + words[1].text}}, words[2:]...)
	operation := wordAt(joined, operationColumn)
	isName := words[0].isAnyOf(clientWords) || (isLabel && (operation.quoted || beginsOperation(operation)))
	if isName && len(joined) > operationColumn && hasTimes(joined) {
		return joined
	}
	return words
}

// isTableRow reports whether words start with CLIENT START END. It tolerates one malformed time, as in "c1 0 4ms put x
// 1", so that the error can point to it.
func isTableRow(words []word) bool {
	start, end := wordAt(words, startColumn), wordAt(words, endColumn)
	verb := wordAt(words, operationColumn)
	if isTime(start) && isEnd(end) {
		isMisspelt := len(words) > operationColumn+1 // unlike "Question 3 (5 points)"
		return isMisspelt || isShortForm(verb) || isVerb(verb) || hasDigit(verb.text)
	}

	isClearVerb := isVerb(verb) && len(verb.text) >= len("put") // unlike "a" and "we"
	hasArgument := len(words) > operationColumn+1
	hasNumbers := hasDigit(start.text) && (hasDigit(end.text) || isEnd(end))
	return isClearVerb && hasArgument && hasNumbers
}

func isEnd(w word) bool { return isTime(w) || oneOf(w.text, neverWords) }

// isHalfOpen reports whether the first brackets of a row are like [0,2) or (0,2].
func isHalfOpen(line string) bool {
	from, to := strings.IndexAny(line, "[("), strings.IndexAny(line, "])")
	if from < 0 || to < from {
		return false
	}
	mixedBrackets := (line[from] == '[') != (line[to] == ']')
	return mixedBrackets && strings.Trim(line[from+1:to], "0123456789.,; ") == ""
}

// isoTime matches a date and time such as "2025-01-01T11:00:00Z" or "2025-01-01 11:00:00,250+01:00".
var isoTime = regexp.MustCompile(`\d{4}-\d\d-\d\d[T ]\d\d:\d\d(:\d\d(\.\d+|,\d{3}\b)?)?(Z| ?[+-]\d\d:?\d\d|[+-]\d\d)?( UTC)?`)

// commaTime matches a number with commas that fills a cell, such as "1,300" or "0,5", and captures the number.
var commaTime = regexp.MustCompile(`[\s;|"]\b(\d+(?:,\d+)+(?:\.\d+)?)\b`)

// thousands matches a number whose commas can separate thousands.
var thousands = regexp.MustCompile(`^[1-9]\d{0,2}(,\d{3})+(\.\d+)?$`)

// checkTimeNotation rejects a row whose times are dates, or numbers with commas. It accepts any other line, such as a
// dated title, a row that writes a date, or "c1 100,200 put x 1", where the comma separates the start from the end.
func checkTimeNotation(line string) error {
	date := isoTime.FindString(line)
	number := commaTime.FindStringSubmatch(line)
	if date == "" && number == nil {
		return nil
	}
	original, _ := cells(line)
	hasSurplusTime := isEnd(wordAt(original, operationColumn))
	if hasTimes(original) && !hasSurplusTime {
		return nil
	}

	if date != "" && isValidRow(isoTime.ReplaceAllString(line, "0")) {
		return fmt.Errorf("the time %s is in ISO format, which isn't supported: write each time as one number, "+
			"such as a Unix time, like `c1 1735729200 1735729200.5 put x 1`", quoteExcerpt(date))
	}
	withoutCommas := commaTime.ReplaceAllStringFunc(line, func(match string) string { return strings.ReplaceAll(match, ",", "") })
	if number != nil && isValidRow(withoutCommas) {
		return commaError(number[1])
	}
	return nil
}

func hasTimes(words []word) bool {
	return isTime(wordAt(words, startColumn)) && isEnd(wordAt(words, endColumn))
}

// isValidRow reports whether a line begins with a client, two times and an operation.
func isValidRow(line string) bool {
	words, _ := cells(line)
	return hasTimes(words) && beginsOperation(wordAt(words, operationColumn))
}

// beginsOperation reports whether a word is a verb or a short form.
func beginsOperation(w word) bool { return isVerb(w) || isKeylessShortForm(w) }

// timesLast matches "C1: write(x,1) [0,5]". It captures the client, the operation, the interval and the rest.
var timesLast = regexp.MustCompile(`^\s*([^\s:(#]+(?: [\pL\pN_]+:|:|\s))\s*([^#]*)(\[[^\[\]]*[\])])(.*)$`)

// withTimesFirst moves an interval from behind a row's operation to its usual place. Other lines stay as they are.
func withTimesFirst(line string) string {
	m := timesLast.FindStringSubmatch(line)
	if m == nil {
		return line
	}
	client, operation, times, rest := m[1], m[2], m[3], m[4]
	words, _ := split(operation)
	isLogLabel := len(words) == 1 && !strings.HasSuffix(client, ":") // "Replica A: [1, 2]"
	moved := client + " " + times + " " + operation + rest
	if isLogLabel || !beginsOperation(wordAt(words, 0)) || !isValidRow(moved) {
		return line
	}
	return moved
}

// commaError explains how to write a time without its commas. "1,300" can mean two things, and the wrong one would
// change the order of the operations, so the user must choose.
func commaError(number string) error {
	beforeComma, _, _ := strings.Cut(number, ",")
	whole := strings.ReplaceAll(number, ",", "")
	withPoint := strings.ReplaceAll(number, ",", ".")
	switch {
	case strings.Contains(beforeComma, "."): // "1.300,5"
		return fmt.Errorf("the time %s has both points and a comma: remove the points, and write a decimal point instead of the comma, like %s",
			quoteExcerpt(number), strings.NewReplacer(".", "", ",", ".").Replace(number))
	case !isTime(word{text: withPoint}): // "1,300,000"
		return fmt.Errorf("the time %s has a thousands separator: remove it from every time, like %s", quoteExcerpt(number), whole)
	case thousands.MatchString(number):
		return fmt.Errorf("the time %s has a comma. If it separates thousands, remove it from every time, like %s. "+
			"If it is a decimal comma, write %s", quoteExcerpt(number), whole, withPoint)
	}
	return fmt.Errorf("the time %s has a decimal comma: write a point, like %s", quoteExcerpt(number), withPoint)
}

// checkTimeFormat rejects clock times and decimal commas. The tokenizer splits both in two, which pushes a time into
// the operation's column. We need the raw line to see which separator was used:
//
//	c1 9:30 9:45 put x 1   a clock time
//	c1 0,5 2 put x 1       a decimal comma
//	c1,0,5,2,put x 1       neither: commas separate the columns
//	c1 [0,5] 2 put x 1     neither: an interval
func checkTimeFormat(line string, words []word) error {
	surplus := wordAt(words, operationColumn)
	if !isEnd(surplus) {
		return nil
	}

	commasSeparate := strings.Contains(line, words[startColumn].text+","+words[endColumn].text+","+surplus.text)
	for _, i := range []int{startColumn, endColumn} {
		clock := words[i].text + ":" + words[i+1].text
		decimal := words[i].text + "," + words[i+1].text
		isInterval := strings.Contains(line, "["+decimal+"]") || strings.Contains(line, "("+decimal+")")
		switch {
		case !isTime(words[i]) || !isTime(words[i+1]): // not the two halves of one time
		case strings.Contains(line, clock):
			return fmt.Errorf("%s is a clock time: write each time as one number in any unit, like `c1 0 5 put x 1`", quoteExcerpt(clock))
		case strings.Contains(line, decimal) && !commasSeparate && !isInterval:
			return commaError(decimal)
		}
	}
	return nil
}
