package exam

import (
	"fmt"
	"strconv"

	"raftarium/netsim/cluster"
	"raftarium/netsim/cluster/check"
	"raftarium/netsim/cluster/history"
	"raftarium/netsim/cluster/practice"
	"raftarium/viz/internal/widget"
	"raftarium/viz/scene"
)

// The practice is an endless series of numbered questions with the answer Yes or No. A number always
// generates the same question. The store keeps the number of the last answered one, so a returning user
// continues there. Most questions are about logs. After every third one comes a question about a history of
// client operations, and those have their own numbers.

// The keys in the store for the numbers of the last questions that the user has answered, about logs
// and about histories.
const (
	logsKey    = "practice"
	historyKey = "practice-history"
)

// logsPerHistory is the number of questions about logs before each question about a history.
const logsPerHistory = 3

// Practice is a series of questions with the user's score.
type Practice struct {
	// Logs is the last question about logs, or nil before the first.
	Logs *practice.Question
	// History, if not nil, is the present question in place of Logs.
	History *history.Answer

	store           widget.Store
	historyNumber   uint64           // of the last question about a history
	chosen          cluster.Decision // the user's answer; "" while the question is open
	answered, right int              // the score since the program started

	view    cluster.View  // has the logs of Logs, in the form that the scene draws
	scratch scene.Scratch // of the diagram
}

// NewPractice returns a practice that continues after the questions in the store.
func NewPractice(store widget.Store) Practice { return Practice{store: store} }

// Next moves to the first question that the user has not answered. Call it before Draw, Title or Solution, which need
// a question. It needs the code of a complete Raft.
func (q *Practice) Next(code cluster.Code) error {
	last := q.storedNumber(logsKey)
	if q.Logs != nil {
		last = q.Logs.Number
	}
	switch {
	case q.Logs != nil && q.chosen == "": // the present question is still open
		return nil
	case q.Logs != nil && q.History == nil && last%logsPerHistory == 0: // a history is due
		q.historyNumber = max(q.historyNumber, q.storedNumber(historyKey)) + 1
		q.History = history.Generate(q.historyNumber)
		q.History.Diagram = false // the dialog draws a time axis, so the texts must not refer to columns of a text diagram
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

// storedNumber returns the number under a key, or 0 on the first visit.
func (q *Practice) storedNumber(key string) uint64 {
	n, _ := strconv.ParseUint(q.store.Load(key), 10, 32)
	return n
}

// choose answers the present question.
func (q *Practice) choose(d cluster.Decision) {
	q.chosen = d
	q.answered++
	if d == q.Solution() {
		q.right++
	}
	if q.History != nil {
		q.store.Store(historyKey, strconv.FormatUint(q.historyNumber, 10))
	}

	// Logs is never nil here, because a history always follows a question about logs.
	q.store.Store(logsKey, strconv.FormatUint(q.Logs.Number, 10))
}

// Solution returns the right answer to the present question.
func (q *Practice) Solution() cluster.Decision {
	switch {
	case q.History == nil:
		return q.Logs.Answer.Decision
	case q.History.Linearizable == check.Yes:
		return cluster.Yes
	}
	return cluster.No
}

// Title returns the title of the present question.
func (q *Practice) Title() string {
	if q.History != nil {
		return fmt.Sprint("Practice history ", q.historyNumber)
	}
	return fmt.Sprint("Practice question ", q.Logs.Number)
}
