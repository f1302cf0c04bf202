package logrows

import (
	"errors"
	"fmt"
	"regexp"
	"slices"
	"strings"
)

// firstRowRules decide whether a first row whose numbers count up is a heading or a log. The numbers can't settle that,
// because 1 2 3 is also a valid sequence of terms. The first rule that applies wins, and the default is guessedLog.
//
// A guess always comes with a warning, because no word list can cover every label. If it rests only on the table's
// shape, the row is also [Unread].
var firstRowRules = []struct {
	applies func(head *row, rest []row) bool
	reading reading
}{
	{hasServerLabel, certainLog},        // "S1: 1 2 3", or "Server 1 2 3" above "Server 2 2"
	{hasPlainCorner, certainHeading},    // "| Server | 1 | 2 |", "| | 1 | 2 |"
	{hasIndexLabel, certainHeading},     // "Log index: 1 2 3"
	{hasIndexLikeLabel, guessedHeading}, // "Indicies: 1 2 3", "1 2 3 (index 1 to 3)"
	{hasColumnLabel, guessedHeading},    // "Slot: 1 2 3"
	{isOrdinaryRow, certainLog},         // "Ann: 1 2" above "Bob: 1 2 2"
	{hasServerLikeLabel, guessedLog},    // "Old leader: 1 2 3"
	{standsApart, guessedHeading},       // "Rang: 1 2 3" above S1 to S3
}

// reading is an interpretation of a table's first row.
type reading struct{ isHeading, isGuess bool }

var (
	certainLog     = reading{}
	guessedLog     = reading{isGuess: true}
	certainHeading = reading{isHeading: true}
	guessedHeading = reading{isHeading: true, isGuess: true}
)

// firstRow is a table's first row with its interpretation.
type firstRow struct {
	row row
	reading
}

// readFirstRow applies firstRowRules. A lone row is a log, and so is a row whose numbers don't count up.
func readFirstRow(table []row) firstRow {
	if len(table) < 2 {
		return firstRow{}
	}
	if _, countsUp := firstIndex(&table[0]); !countsUp {
		return firstRow{table[0], certainLog}
	}
	for _, rule := range firstRowRules {
		if rule.applies(&table[0], table[1:]) {
			return firstRow{table[0], rule.reading}
		}
	}
	return firstRow{table[0], guessedLog}
}

// checkFirstIndex rejects a heading that doesn't start at index 1. We can't guess the omitted entries, because they
// affect whether the logs are possible.
func (f *firstRow) checkFirstIndex() error {
	if first, _ := firstIndex(&f.row); first != 1 {
		return f.row.errorf("this heading starts at index %d, but indexes must start at 1: write the whole logs, like `S1: 1 1 2`", first)
	}
	return nil
}

// warning tells the user which reading was guessed and how to get the other, or returns "" if the reading is certain.
// logs holds the servers' rows.
func (f *firstRow) warning(logs []row) string {
	if !f.isGuess {
		return ""
	}
	subject := fmt.Sprintf("The first row, %.40q, is read as", strings.Join(strings.Fields(f.row.trimmed), " "))
	switch first, _ := firstIndex(&f.row); {
	case f.isHeading && logs[0].kind == unlabelled:
		return subject + " a heading. If it is a server's log, label all rows, like `S1: 1 2`."
	case f.isHeading:
		return subject + fmt.Sprintf(" a heading. If it is a server's log, label it `S%d:`.", lowestUnusedNumber(logs))
	case first != 1:
		return subject + " a server's log. If it is a heading, write the whole logs, from index 1."
	}
	return subject + " a server's log. If it is a heading, label it `index:`."
}

// hasTellingLabel reports whether the row itself supports the reading, as "Slot" does for a heading, and "New leader" or
// "lab1" above "lab2" for a log. "Host" and "Alice" could be either.
func (f *firstRow) hasTellingLabel(next *row) bool {
	head := &f.row
	if f.isHeading {
		namesColumn := head.kind != lettered && (namesColumns(head.name) || startsWithNounAndOne(head))
		return namesColumn || hasIndexLikeLabel(head, nil) || head.aboveTableRule
	}

	stem := func(r *row) string { return beforeAny(r.name, digits+" -_.") }
	isLikeNext := stem(head) != head.name && stem(head) == stem(next)
	isLetter := head.kind == lettered && !namesColumns(head.name)
	hasOneCell := len(head.words()) == 1 // "1", or "123" for three entries
	return isLikeNext || isLetter || hasOneCell || head.hasAbbreviatedRole() || anyInList(tokens(head.name), roleNouns)
}

// indexes returns the row's numbers, assuming that it's a heading.
func indexes(head *row) []string {
	words := head.words()
	switch {
	case startsWithNounAndOne(head):
		return append([]string{"1"}, words...)
	case len(words) == 1 && strings.HasPrefix("123456789", words[0]): // "index 123" above "S1: 112"
		return strings.Split(words[0], "")
	}
	return words
}

// startsWithNounAndOne matches "Server 1 2 3", where newRow treats the 1 as part of the label although it could be an
// index. It doesn't match "S1 2 3" or "Server 1: 2 3".
func startsWithNounAndOne(r *row) bool {
	return r.kind == numbered && !r.delimited && strings.HasSuffix(r.name, " 1")
}

// firstIndex returns a row's first number, and reports whether its numbers are consecutive. A lone number must be 1.
func firstIndex(head *row) (first int, ok bool) {
	words := indexes(head)
	if len(words) == 0 {
		return 0, false
	}
	first, _ = parseNumber(words[0])
	for i, word := range words {
		if n, isNumber := parseNumber(word); !isNumber || n != first+i {
			return 0, false
		}
	}
	return first, len(words) > 1 || first == 1
}

func hasServerLabel(head *row, rest []row) bool {
	switch {
	case startsWithNounAndOne(head): // other servers have numbers, and S1 has no other row
		return slices.ContainsFunc(rest, func(r row) bool { return r.kind == numbered }) && !hasRowFor(rest, 1)
	case head.kind == lettered: // "(a)", but not "i"
		return head.number <= len(rest)+1
	case head.kind == role:
		return !mentionsIndexes(head.name) && !slices.ContainsFunc(head.remarks, meansIndexes)
	}
	return head.kind == numbered
}

// hasPlainCorner reports whether the cell above the labels is empty or one of the usual words. newRow has already
// blanked a #. A word that labels other rows too, or that comes with a fact such as "(leader)", names a server instead.
func hasPlainCorner(head *row, rest []row) bool {
	if head.kind == unlabelled {
		_, err := head.entries(false)
		return rest[0].kind != unlabelled || errors.Is(err, ErrHole)
	}
	first, _ := firstIndex(head)
	isRepeated := head.kind == freeform && slices.ContainsFunc(rest, func(r row) bool { return r.name == head.name })
	hasFacts := head.leader || head.down || head.hasTerm
	corner := head.name
	if startsWithNounAndOne(head) && !containsAny(head.text, ",", ";") { // in a CSV file, "Server 1" is one cell
		corner = strings.TrimSuffix(corner, " 1")
	}
	return inList(corner, "server node log id") && first == 1 && !isRepeated && !hasFacts
}

func hasIndexLabel(head *row, rest []row) bool {
	hasIndexRemark := head.kind == unlabelled && slices.ContainsFunc(head.remarks, meansIndexes)
	oneIsIndex := startsWithNounAndOne(head) && hasRowFor(rest, 1) // "Peer 1 2 3" above "P1: 1"
	return meansIndexes(head.name) || hasIndexRemark || oneIsIndex
}

func hasIndexLikeLabel(head *row, _ []row) bool {
	return namesIndexes(head.name) || (remarkSuggestsHeading(head) && !head.suggestsServer())
}

// hasColumnLabel reports whether the row starts with a typical column name, or is an unlabelled Markdown header. Words
// such as "Replica" and "I" can also name a server, so they need support from the rest of the table.
func hasColumnLabel(head *row, rest []row) bool {
	if startsWithNounAndOne(head) || (head.kind == unlabelled && head.aboveTableRule) {
		return true
	}
	continuesAlphabet := rest[0].number == head.number+1 // "I" above "J"
	isMarkdownHeader := head.aboveTableRule && !continuesAlphabet
	mayBeName := !anyInList(tokens(head.name), positionWords) && rest[0].kind == head.kind && !isMarkdownHeader
	return namesColumns(head.name) && !sharesStem(head, &rest[0]) && (!mayBeName || hasOddSize(rest))
}

// isOrdinaryRow reports whether the row looks like the others, and either already has a heading or is too short to be
// one.
func isOrdinaryRow(head *row, rest []row) bool {
	return allOfKind(rest, head.kind) && (head.belowHashHeading || !spansColumns(head, rest))
}

func hasServerLikeLabel(head *row, rest []row) bool {
	return head.kind == unlabelled || head.suggestsServer() || sharesStem(head, &rest[0])
}

// sharesStem reports whether two labels are like "I" and "II".
func sharesStem(head, next *row) bool {
	return next.kind == freeform && strings.HasPrefix(next.name, head.name)
}

// standsApart reports whether the row would be invalid as a log, or the other rows seem to be the whole cluster.
func standsApart(head *row, rest []row) bool {
	othersAreServers := !slices.ContainsFunc(rest, func(r row) bool { return !r.suggestsServer() })
	switch {
	case rest[0].kind == unlabelled, !head.delimited:
		return true
	case !spansColumns(head, rest):
		return false
	case othersAreServers && head.hasOneWordCSVLabel(): // CSV files usually have a heading
		return true
	case allOfKind(rest, numbered), allOfKind(rest, lettered):
		return slices.ContainsFunc(rest, func(r row) bool { return r.number == 1 })
	}
	return (head.aboveTableRule || othersAreServers) && hasOddSize(rest)
}

// spansColumns reports whether head is at least as long as every other row.
func spansColumns(head *row, rest []row) bool {
	return !slices.ContainsFunc(rest, func(r row) bool {
		entries, _ := r.entries(r.hasPairs()) // readLogs reports the error
		return len(entries) > len(indexes(head))
	})
}

// hasOddSize hints that rows are a complete cluster, since most clusters have an odd size.
func hasOddSize(rows []row) bool { return len(rows)%2 == 1 }

// remarkSuggestsHeading reports whether a remark describes its row as indexes. "(index 1 to 3)" does so in a row
// without a label, but "(commit index 2)" states a fact about a server.
func remarkSuggestsHeading(head *row) bool {
	return slices.ContainsFunc(head.remarks, func(remark string) bool {
		statesFact := namesVariable(remark) || anyInList(tokens(remark), "last highest latest")
		mayDescribeRow := head.kind == unlabelled && !statesFact
		return meansIndexes(remark) || (mayDescribeRow && (mentionsIndexes(remark) || anyInList(tokens(remark), positionWords)))
	})
}

const (
	// indexWords unambiguously mean "index".
	indexWords = "index indexes indices idx logindex"
	// positionWords are other names for an index.
	positionWords = "slot slots position positions pos entry entries offset rank lsn seq sequence instance step column col cell " +
		"number num no nr eintrag stelle posición entrée индекс 索引 日志索引 下标 インデックス 인덱스"
	// cornerWords may head the label column, or name an index variable.
	cornerWords = "server servers node nodes replica replicas peer peers log logs name id the of i j k n"
)

// meansIndexes reports whether text is an unambiguous index label, such as "index" or "Server / log index".
func meansIndexes(text string) bool {
	words := tokens(text)
	return anyInList(words, indexWords) && allInList(words, indexWords+" "+positionWords+" "+cornerWords)
}

// indexSpelling matches the word "index" in any form, language or misspelling that begins with "ind", but not names
// such as "linda", "indira" and "india".
var indexSpelling = regexp.MustCompile(`index|indices|idx|^(log)?[ií]nd($|[^aiouyr]|i[^agnr])`)

func mentionsIndexes(text string) bool {
	return slices.ContainsFunc(tokens(text), indexSpelling.MatchString)
}

// namesIndexes matches labels like "indexes 1 to 3", but not "leader at index 3".
func namesIndexes(label string) bool {
	words := tokens(label)
	isAboutServer := anyInList(words, serverNouns) && anyInList(words, "at with to has")
	return mentionsIndexes(label) && !isAboutServer
}

// namesColumns reports whether a label is like "slot", "entry no." or "server".
func namesColumns(label string) bool {
	words := tokens(label)
	return len(words) > 0 && allInList(words, positionWords+" "+cornerWords)
}
