package exam

import (
	"fmt"
	"strconv"

	"raftarium/internal/teach/history"
	"raftarium/internal/teach/practice"
	"raftarium/netsim/cluster"
	"raftarium/netsim/cluster/check"
	"raftarium/viz/internal/widget"
	"raftarium/viz/scene"
)

// Practice is an endless series of yes/no questions, each generated deterministically from its number. The last
// answered number is saved, so that returning users pick up where they left off. Most questions are about logs. Every
// third one is followed by a question about a history of client operations, and those are numbered separately.

// Store keys for the numbers of the last log question and history question that the user answered.
const (
	logsKey    = "practice"
	historyKey = "practice-history"
)

// logsPerHistory is how many log questions precede each history question.
const logsPerHistory = 3

// Practice tracks the current question and the user's score.
type Practice struct {
	// Logs is the most recent log question, or nil before the first.
	Logs *practice.Question
	// History, if not nil, is the current question instead of Logs.
	History *history.Answer

	store             widget.Store
	historyNumber     uint64           // number of the most recent history question
	chosen            cluster.Decision // the user's answer; "" while the question is open
	answered, correct int              // the score since the program started

	view    cluster.View  // Logs, converted for package scene to draw
	scratch scene.Scratch // for drawing the diagram
}

// NewPractice returns a Practice that resumes from the progress saved in store.
func NewPractice(store widget.Store) Practice { return Practice{store: store} }

// Next advances to the first unanswered question. It must be called before Draw, Title or Solution. code must be a
// complete Raft implementation.
func (q *Practice) Next(code cluster.Code) error {
	last := q.storedNumber(logsKey)
	if q.Logs != nil {
		last = q.Logs.Number
	}
	switch {
	case q.Logs != nil && q.chosen == "": // the current question is still open
		return nil
	case q.Logs != nil && q.History == nil && last%logsPerHistory == 0: // a history is due
		q.historyNumber = max(q.historyNumber, q.storedNumber(historyKey)) + 1
		q.History = history.Generate(q.historyNumber)
	default:
		next, err := practice.New(code, last+1)
		if err != nil {
			return err
		}
		q.Logs = next
		q.History = nil
		q.view = viewOf(next.Logs)
	}
	q.chosen = ""
	return nil
}

// storedNumber returns the number saved under key, or 0 on the first visit.
func (q *Practice) storedNumber(key string) uint64 {
	n, _ := strconv.ParseUint(q.store.Load(key), 10, 32)
	return n
}

// PressDigit answers an open question with Yes for 1, or No for 2. It ignores other digits.
func (q *Practice) PressDigit(digit int) {
	switch {
	case q.chosen != "":
	case digit == 1:
		q.choose(cluster.Yes)
	case digit == 2:
		q.choose(cluster.No)
	}
}

// choose records the user's answer to the current question.
func (q *Practice) choose(d cluster.Decision) {
	q.chosen = d
	q.answered++
	if d == q.Solution() {
		q.correct++
	}
	if q.History != nil {
		q.store.Store(historyKey, strconv.FormatUint(q.historyNumber, 10))
	}

	// Logs is never nil here, because a history always follows a question about logs.
	q.store.Store(logsKey, strconv.FormatUint(q.Logs.Number, 10))
}

// Solution returns the correct answer to the current question.
func (q *Practice) Solution() cluster.Decision {
	switch {
	case q.History == nil:
		return q.Logs.Answer.Decision
	case q.History.Linearizable == check.Yes:
		return cluster.Yes
	}
	return cluster.No
}

// Title returns the current question's title.
func (q *Practice) Title() string {
	if q.History != nil {
		return fmt.Sprint("Practice history ", q.historyNumber)
	}
	return fmt.Sprint("Practice question ", q.Logs.Number)
}
