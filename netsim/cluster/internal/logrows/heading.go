package logrows

import (
	"fmt"
	"regexp"
	"slices"
	"strings"
)

// A table of logs may have a heading, such as "index 1 2 3". But 1 2 3 are also the terms of a valid log, so only
// the label can tell the two apart, and no list of labels is complete. If the numbers of the first row count up and
// its label isn't a clear one, this file chooses the likelier reading, and words a note on that choice:
//
//	first row           next row       reading     note
//	index 1 2 3         S1: 1 1 2      a heading   no
//	S1: 1 2 3           S2: 1 1 2      a log       no
//	Slot: 1 2 3         Alice: 1 1 2   a heading   yes
//	Old leader: 1 2 3   S1: 1 1 2      a log       yes
//	1 2 3               1 1 2          a log       yes
//
// The lists of words only improve the guess. A word that they lack can cause a wrong reading, but never a silent one.

// firstRow is the reading of a table's first row.
type firstRow struct {
	row       row
	isHeading bool
	isGuess   bool // the other reading is possible too
}

// readFirstRow decides whether the first row has the indexes of the other rows.
func readFirstRow(table []row) firstRow {
	if len(table) < 2 {
		return firstRow{}
	}
	head, rest := &table[0], table[1:]
	if _, countsUp := firstIndex(head); !countsUp {
		return firstRow{row: *head}
	}
	if isHeading, isClear := clearReading(head, rest); isClear {
		return firstRow{row: *head, isHeading: isHeading}
	}
	return firstRow{row: *head, isHeading: isLikelyHeading(head, rest), isGuess: true}
}

// checkFirstIndex refuses a heading whose indexes do not start at 1. The earlier entries decide whether
// the logs are possible, and a guess of them would change the answer.
func (f *firstRow) checkFirstIndex() error {
	if first, _ := firstIndex(&f.row); first != 1 {
		return f.row.fail("this heading starts at index %d, but the indexes count from 1: write whole logs, like `S1: 1 1 2`", first)
	}
	return nil
}

// note says which reading was guessed, and how to get the other one. It is "" if there was no guess. logs has the
// rows of the servers.
func (f *firstRow) note(logs []row) string {
	if !f.isGuess {
		return ""
	}
	subject := fmt.Sprintf("The first row, %.40q, is read as", strings.Join(strings.Fields(f.row.typed), " "))
	switch first, _ := firstIndex(&f.row); {
	case f.isHeading && logs[0].kind == unlabelled:
		return subject + " a heading. If it is a server's log, label all rows, like `S1: 1 2`."
	case f.isHeading:
		return subject + fmt.Sprintf(" a heading. If it is a server's log, label it `S%d:`.", lowestUnusedNumber(logs))
	case first != 1:
		return subject + " a server's log. If it is a heading, write whole logs, from index 1."
	}
	return subject + " a server's log. If it is a heading, label it `index:`."
}

// indexes returns the numbers of a row as a heading would mean them.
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

// startsWithNounAndOne reports whether a row is like "Server 1 2 3", and unlike "S1 2 3" and "Server 1: 2 3". In
// such a row, newRow has taken the 1 for a part of the label.
func startsWithNounAndOne(r *row) bool {
	return r.kind == numbered && !r.punctuated && strings.HasSuffix(r.name, " 1")
}

// firstIndex returns the first number of a row, and reports whether the numbers count up as indexes do. A single
// number must be 1.
func firstIndex(head *row) (first int, ok bool) {
	words := indexes(head)
	if len(words) == 0 {
		return 0, false
	}
	first, _ = number(words[0])
	for i, word := range words {
		if n, isNumber := number(word); !isNumber || n != first+i {
			return 0, false
		}
	}
	return first, len(words) > 1 || first == 1
}

// clearReading reports whether a first row that counts up has only one reasonable meaning, and which.
func clearReading(head *row, rest []row) (isHeading, isClear bool) {
	switch {
	case startsWithNounAndOne(head): // a heading if S1 has another row, and a log if other servers have numbers
		isNumbered := func(r row) bool { return r.kind == numbered }
		return lowestUnusedNumber(rest) > 1, slices.ContainsFunc(rest, isNumbered)
	case head.kind == numbered:
		return false, true
	case head.kind == lettered: // "(a)", but not "i"
		return false, head.number <= len(rest)+1
	case head.kind == role:
		return false, !mentionsIndexes(head.name) && !slices.ContainsFunc(head.remarks, meansIndexes)
	case meansIndexes(head.name):
		return true, true
	case head.kind == unlabelled && (allOfKind(rest, numbered) || slices.ContainsFunc(head.remarks, meansIndexes)):
		return true, true
	}
	// A row that looks like the others, and lacks some of their columns, has nothing of a heading.
	return false, allOfKind(rest, head.kind) && !spansColumns(head, rest) && !isLikelyHeading(head, rest)
}

// isLikelyHeading weighs the evidence on a first row that counts up, the strongest first.
func isLikelyHeading(head *row, rest []row) bool {
	next := &rest[0]
	hasSameStem := head.kind != unlabelled && next.kind == other && strings.HasPrefix(next.name, head.name) // "I" and "II"
	switch {
	case startsWithNounAndOne(head), namesIndexes(head.name):
		return true
	case hasSameStem:
		return false
	case namesColumns(head.name):
		mayBeName := !anyOneOf(tokens(head.name), positionWords) && next.kind == head.kind // "I" above "J"
		return !mayBeName || hasUsualSize(rest)
	case head.suggestsServer():
		return false
	case remarkSuggestsHeading(head):
		return true
	case head.kind == unlabelled:
		return next.kind != unlabelled || head.aboveTableRule
	case next.kind == unlabelled, !head.punctuated: // as a log, the row would be refused
		return true
	}
	return spansColumns(head, rest) && isClusterWithout(head, rest)
}

// spansColumns reports whether the first row has an index for each entry of the other rows.
func spansColumns(head *row, rest []row) bool {
	return !slices.ContainsFunc(rest, func(r row) bool {
		entries, _ := r.entries(r.hasPairs()) // readLogs reports the error
		return len(entries) > len(indexes(head))
	})
}

// isClusterWithout reports whether the other rows seem to be the whole cluster, for a first row with an unknown
// label.
func isClusterWithout(head *row, rest []row) bool {
	if allOfKind(rest, numbered) || allOfKind(rest, lettered) {
		return slices.ContainsFunc(rest, func(r row) bool { return r.number == 1 })
	}
	standsApart := head.aboveTableRule || !slices.ContainsFunc(rest, func(r row) bool { return !r.suggestsServer() })
	return standsApart && hasUsualSize(rest)
}

// hasUsualSize reports whether the number of rows is odd, as that of most clusters is.
func hasUsualSize(rows []row) bool { return len(rows)%2 == 1 }

// remarkSuggestsHeading reports whether a remark describes its row as indexes. "(index 1 to 3)" does so in a row
// without a label, but "(commit index 2)" states a fact about a server.
func remarkSuggestsHeading(head *row) bool {
	return slices.ContainsFunc(head.remarks, func(remark string) bool {
		statesFact := namesVariable(remark) || anyOneOf(tokens(remark), "last highest latest")
		mayDescribeRow := head.kind == unlabelled && !statesFact
		return meansIndexes(remark) || (mayDescribeRow && (mentionsIndexes(remark) || anyOneOf(tokens(remark), positionWords)))
	})
}

const (
	// indexWords make a label clear.
	indexWords = "index indexes indices idx logindex"
	// positionWords are other names for an index.
	positionWords = "slot slots position positions pos entry entries offset rank lsn seq sequence instance step column col cell " +
		"number num no nr eintrag stelle posición entrée индекс 索引 日志索引 下标 インデックス 인덱스"
	// cornerWords can stand above the labels of a table, or for an index in a formula.
	cornerWords = "server servers node nodes replica replicas peer peers log logs name id the of i j k n"
)

// meansIndexes reports whether a text is like "index" or "Server / log index", and says nothing else.
func meansIndexes(text string) bool {
	words := tokens(text)
	return anyOneOf(words, indexWords) && allOneOf(words, indexWords+" "+positionWords+" "+cornerWords)
}

// indexSpelling matches the word "index" in any form, language or misspelling that begins with "ind", but not names
// such as "linda", "indira" and "india".
var indexSpelling = regexp.MustCompile(`index|indices|idx|^(log)?[ií]nd($|[^aiouyr]|i[^agnr])`)

func mentionsIndexes(text string) bool {
	return slices.ContainsFunc(tokens(text), indexSpelling.MatchString)
}

// namesIndexes reports whether a label is like "indexes 1 to 3", and unlike "leader at index 3".
func namesIndexes(label string) bool {
	words := tokens(label)
	isAboutServer := anyOneOf(words, serverNouns) && anyOneOf(words, "at with to has")
	return mentionsIndexes(label) && !isAboutServer
}

// namesColumns reports whether a label is like "slot", "entry no." or "server".
func namesColumns(label string) bool {
	words := tokens(label)
	return len(words) > 0 && allOneOf(words, positionWords+" "+cornerWords)
}
