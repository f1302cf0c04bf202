package lab

import (
	"fmt"
	"reflect"
	"strings"

	"raftarium/cmd/raftarium/failure"
	"raftarium/tests/exercises/internal/spy"
)

// Limits of the turns in a report.
const (
	maxTurnRows = 22
	maxPhrases  = 12 // of one turn
	rowWidth    = 68 // the columns beside a label, of 80
)

// passage has the rows of a report for one turn, or for turns that repeat earlier ones.
type passage []failure.Fact

// passagesOf returns the last passages of a machine's turns, as many as a report has room for.
func passagesOf(turns []spy.Turn) (passages []passage) {
	if len(turns) == 1 { // the row "it got" has the event
		return []passage{reaction(turns[0])}
	}
	for i := 0; i < len(turns); {
		if period, length := repetition(turns, i); length > 0 {
			passages = append(passages, repetitionPassage(i, period, length))
			i += length
			continue
		}
		passages = append(passages, turnPassage(i, turns[i]))
		i++
	}

	rows := 0
	for i := len(passages) - 1; i >= 0; i-- {
		rows += len(passages[i])
		if rows > maxTurnRows && i < len(passages)-1 {
			return passages[i+1:]
		}
	}
	return passages
}

// repetition returns the number of turns from start on that repeat the period turns before them, at least
// twice. It returns zeros if there are none.
func repetition(turns []spy.Turn, start int) (period, length int) {
	const maxPeriod = 4
	for period := 1; period <= min(maxPeriod, start); period++ {
		end := start
		for end < len(turns) && reflect.DeepEqual(turns[end], turns[end-period]) {
			end++
		}
		if end-start >= 2*period {
			return period, end - start
		}
	}
	return 0, 0
}

func repetitionPassage(start, period, length int) passage {
	earlier := fmt.Sprintf("event %d", start)
	if period > 1 {
		earlier = fmt.Sprintf("the events %d to %d", start-period+1, start)
	}
	return passage{{Label: "then", Text: fmt.Sprintf("%s again and again up to event %d, and it did the same", earlier, start+length)}}
}

func turnPassage(index int, turn spy.Turn) passage {
	label := fmt.Sprintf("event %d", index+1)
	if len(label) > len("expected") {
		label = fmt.Sprintf("no. %d", index+1)
	}
	if len(turn.Did) == 0 {
		return rowsOf(label, turn.Event+" (no visible effect)")
	}
	return append(rowsOf(label, turn.Event), reaction(turn)...)
}

// reaction returns the rows "it did".
func reaction(turn spy.Turn) (rows passage) {
	if len(turn.Did) == 0 {
		return passage{{Label: "it did", Text: "nothing visible"}}
	}
	for i, phrase := range turn.Did {
		if left := len(turn.Did) - i; i == maxPhrases-1 && left > 1 {
			rows = append(rows, failure.Fact{Text: fmt.Sprintf("and %d more", left)})
			break
		}
		rows = append(rows, rowsOf("", phrase)...)
	}
	rows[0].Label = "it did"
	return rows
}

// rowsOf breaks a long list of fields after a comma, so that each value stays beside its name.
func rowsOf(label, text string) passage {
	rows := passage{{Label: label}}
	for part := range strings.SplitAfterSeq(text, ",") {
		last := &rows[len(rows)-1]
		if last.Text != "" && len(last.Text)+len(part) > rowWidth {
			rows = append(rows, failure.Fact{Text: strings.TrimSpace(part)})
		} else {
			last.Text += part
		}
	}
	return rows
}
