package lab

import (
	"fmt"
	"reflect"
	"strings"

	"raftarium/internal/failure"
	"raftarium/tests/exercises/internal/spy"
)

// Size limits for the turns in a report. A turn is one event and the machine's response to it.
const (
	maxTurnRows = 22
	maxPhrases  = 12 // per turn
	rowWidth    = 68 // columns left after the label on an 80-column screen
)

// passage holds the report rows for one turn, or for a stretch of repeated turns.
type passage []failure.Field

// passagesOf formats as many of the most recent turns as fit in a report.
func passagesOf(turns []spy.Turn) (passages []passage) {
	if len(turns) == 1 { // the "it got" row already shows the event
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

// repetition detects a cycle: length turns, beginning at start, that repeat the preceding period turns at least twice.
// It returns zeros if there is none.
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
		earlier = fmt.Sprintf("events %d to %d", start-period+1, start)
	}
	return passage{{Label: "then", Text: fmt.Sprintf("%s repeated up to event %d, with the same effects", earlier, start+length)}}
}

func turnPassage(index int, turn spy.Turn) passage {
	label := fmt.Sprintf("event %d", index+1)
	if len(label) > len("expected") {
		label = fmt.Sprintf("no. %d", index+1)
	}
	if len(turn.Did) == 0 {
		return wrapRows(label, turn.Event+" (no visible effect)")
	}
	return append(wrapRows(label, turn.Event), reaction(turn)...)
}

// reaction returns a turn's "it did" rows.
func reaction(turn spy.Turn) (rows passage) {
	if len(turn.Did) == 0 {
		return passage{{Label: "it did", Text: "nothing visible"}}
	}
	for i, phrase := range turn.Did {
		if left := len(turn.Did) - i; i == maxPhrases-1 && left > 1 {
			rows = append(rows, failure.Field{Text: fmt.Sprintf("and %d more", left)})
			break
		}
		rows = append(rows, wrapRows("", phrase)...)
	}
	rows[0].Label = "it did"
	return rows
}

// wrapRows wraps text at commas, so that each field's value stays next to its name.
func wrapRows(label, text string) passage {
	rows := passage{{Label: label}}
	for part := range strings.SplitAfterSeq(text, ",") {
		last := &rows[len(rows)-1]
		if last.Text != "" && len(last.Text)+len(part) > rowWidth {
			rows = append(rows, failure.Field{Text: strings.TrimSpace(part)})
		} else {
			last.Text += part
		}
	}
	return rows
}
