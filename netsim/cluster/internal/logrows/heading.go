package logrows

import (
	"fmt"
	"regexp"
	"slices"
	"strings"
)

// A table of logs may have a heading, such as "index 1 2 3". This file decides whether the first row is one:
//
//	first row     next row    outcome
//	index 1 2 3   S1: 1 1 2   a heading (isHeading)
//	index 4 5 6   S1: 1 1 2   an error (checkFirstIndex)
//	1 2 3         1 1 2       a log, with a remark (headingRemarks)
//
// The kind of a row is that of its label: numbered ("S2"), lettered ("(b)"), role ("leader"), other ("index",
// "Linda") or unlabelled. Its words are those after the label.

// isSequence reports whether words are at least two successive numbers, and returns the first.
func isSequence(words []string) (first int, ok bool) {
	if len(words) < 2 {
		return 0, false
	}
	first, _ = number(words[0])
	for i, word := range words {
		if n, isNumber := number(word); !isNumber || n != first+i {
			return 0, false
		}
	}
	return first, true
}

// checkFirstIndex refuses a heading whose indexes do not start at 1. The earlier entries decide whether
// the logs are possible, and a guess of them would change the answer.
//
// Call it only if isHeading is false: it does not itself exempt a heading that starts at 1.
func checkFirstIndex(rows []row) error {
	if len(rows) < 2 {
		return nil
	}
	head, next := &rows[0], &rows[1]
	if first, ok := isSequence(head.words()); ok && labelSuggestsHeading(head, next) {
		return head.fail("this heading starts at index %d, but the indexes count from 1: write whole logs, like `S1: 1 1 2`", first)
	}
	return nil
}

// headingRemarks returns a sentence if the first log could also be a heading, or nil. Without labels,
// nothing else distinguishes the indexes 1 2 3 from the terms 1 2 3.
func headingRemarks(rows []row, heading *row) []string {
	if heading != nil || len(rows) < 2 || rows[0].kind != unlabelled {
		return nil
	}
	words := rows[0].words()
	hasLongerRow := slices.ContainsFunc(rows, func(r row) bool { return len(r.words()) > len(words) })
	if _, ok := isSequence(words); !ok || hasLongerRow {
		return nil
	}
	return []string{"The first row is the log of S1. If it has the indexes, remove it."}
}

// isHeading reports whether the first row has the indexes of the other rows.
func isHeading(rows []row) bool {
	if len(rows) < 2 {
		return false
	}
	head, next := &rows[0], &rows[1]
	if head.kind == numbered {
		// "Server 1 2 3" reads as the log "2 3" of server 1. It is a heading if that server has another row.
		mayBeFirstServer := func(r row) bool { return r.kind == lettered || (r.kind == numbered && r.number == 1) }
		oneIsOwnWord := !head.punctuated && strings.Contains(head.typed, " 1 ") // unlike "S1 2 3" and "Server 1: 2 3"
		return oneIsOwnWord && countsUp(head.indexes()) && slices.ContainsFunc(rows[1:], mayBeFirstServer)
	}
	return countsUp(head.words()) && (head.aboveTableRule || labelSuggestsHeading(head, next))
}

// indexes returns the numbers of a heading. In "Server 1 2 3", newRow has taken the 1 for a part of the label.
func (r *row) indexes() []string {
	if r.kind == numbered {
		return append([]string{fmt.Sprint(r.number)}, r.words()...)
	}
	return r.words()
}

// indexWord matches "index", "logindex", "log_indices" and "ind.", but not "linda" or "indira".
var indexWord = regexp.MustCompile(`index|indices|indizes|indeks|indx|\bind(ic[ei])?\b`)

// labelSuggestsHeading reports whether the label of the first row sets it apart from the next one.
func labelSuggestsHeading(head, next *row) bool {
	// The remark of "1 2 3 (index)" names the row, but that of "Leader: 1 2 3 (commit index 2)" does not.
	namesRow := func(remark string) bool { return indexWord.MatchString(remark) && !hasDigit(remark) }
	saysIndex := indexWord.MatchString(head.name) || slices.ContainsFunc(head.remarks, namesRow)
	namesNoServer := head.kind == unlabelled || head.kind == other
	unlikeNext := namesNoServer && next.kind != head.kind
	return saysIndex || unlikeNext
}
