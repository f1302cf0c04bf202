package shell

import (
	"fmt"
	"slices"
	"strconv"
	"strings"

	"raftarium/netsim/cluster"
	"raftarium/netsim/cluster/check"
	"raftarium/netsim/cluster/history"
	"raftarium/netsim/cluster/practice"
	"raftarium/netsim/cluster/script"
	"raftarium/raft"
	"raftarium/viz/draw"
	"raftarium/viz/scene"
	"raftarium/viz/ui"
)

// The host's keys for the numbers of the last questions that the user has answered, about logs and about
// histories.
const (
	practiceKey = "practice"
	historyKey  = "practice-history"
)

// logsPerHistory is the number of questions about logs before each question about a history.
const logsPerHistory = 3

// practicing is the state of the practice.
type practicing struct {
	*practice.Question
	chosen          cluster.Decision // "" while the question is open
	answered, right int
	// history, if not nil, is the present question in place of Question. lastHistory is its number, or
	// that of the one before.
	history     *history.Answer
	lastHistory uint64
}

// solution returns the right answer to the present question.
func (q *practicing) solution() cluster.Decision {
	switch {
	case q.history == nil:
		return q.Answer.Decision
	case q.history.Linearizable == check.Yes:
		return cluster.Yes
	}
	return cluster.No
}

// nextQuestion opens the first practice question that the user has not answered.
type nextQuestion struct{}

func (nextQuestion) apply(m *model) {
	switch q := &m.quiz; {
	case q.Question != nil && q.chosen == "":
	case q.Question != nil && q.history == nil && q.Number%logsPerHistory == 0:
		stored, _ := strconv.ParseUint(m.host.Load(historyKey), 10, 32) // 0 on the first visit
		q.lastHistory = max(q.lastHistory, stored) + 1
		q.history, q.chosen = history.Generate(q.lastHistory), ""
	default:
		last, _ := strconv.ParseUint(m.host.Load(practiceKey), 10, 32)
		if q.Question != nil {
			last = q.Number
		}
		next, err := practice.New(m.code, last+1)
		if err != nil {
			m.showError("Practice needs a complete Raft", err.Error())
			return
		}
		q.Question, q.history, q.chosen = next, nil, ""
	}
	showDialog{dialogPractice}.apply(m)
}

// answerQuestion answers the practice question.
type answerQuestion cluster.Decision

func (i answerQuestion) apply(m *model) {
	q := &m.quiz
	q.answered++
	if q.chosen = cluster.Decision(i); q.chosen == q.solution() {
		q.right++
	}
	if q.history != nil {
		m.host.Store(historyKey, strconv.FormatUint(q.lastHistory, 10))
	}
	m.host.Store(practiceKey, strconv.FormatUint(q.Number, 10))
}

// stageQuestion opens the run of the practice question.
type stageQuestion struct{}

func (stageQuestion) apply(m *model) {
	before, title := m.travel, m.quiz.title()
	if (Open{Name: title, Text: m.quiz.Scenario}).apply(m); m.travel == before {
		return
	}
	m.playing, m.toast = false, nil
	if m.talk.on() {
		m.talk.demo = &demo{title: title, last: menuItem{Label: "Next question", Intent: nextQuestion{}}}
		m.startDemo()
	}
}

func (q *practicing) title() string {
	if q.history != nil {
		return fmt.Sprint("Practice history ", q.lastHistory)
	}
	return fmt.Sprint("Practice question ", q.Number)
}

// historyRows returns the question about a history, with its diagram.
func (s *Shell) historyRows() []pageRow {
	f := scene.Frame{View: &s.view, List: s.list, Tree: &s.tree, Scratch: &s.scratch, Options: scene.Options{Theme: s.ctx.Theme}}
	in := scene.WrittenHistory{Answer: s.quiz.history, Asking: s.quiz.chosen == ""}
	_, w := s.rowsWidth()
	return []pageRow{
		s.textRow("practice/question", history.Question, draw.SansBold, s.ctx.Theme.Text),
		{f.WrittenHeight(w, in) + 8, func(r draw.Rect) { r.W = w; f.Written(r, in) }},
	}
}

func (s *Shell) drawPractice() {
	q, th := &s.quiz, s.ctx.Theme
	rows := []pageRow{s.textRow("practice/question", q.Answer.Question, draw.SansBold, th.Text), {quizCell*float32(len(q.Logs)+1) + 8, s.drawQuizLogs}}
	setting := "A cell shows the term of its entry. " + q.Setting
	if q.history != nil {
		rows, setting = s.historyRows(), "The key x starts empty. A bar reaches from the call to the reply, and a dashed one has no reply."
	}
	if q.chosen == "" {
		s.drawRows(q.title(), append(rows, s.textRow("practice/setting", setting, draw.Sans, th.Dim)),
			ui.Button{ID: s.on("practice/no", answerQuestion(cluster.No)), Label: "No"},
			ui.Button{ID: s.on("practice/yes", answerQuestion(cluster.Yes)), Label: "Yes"})
		return
	}
	verdict, color := "Not correct", th.Warning
	if q.chosen == q.solution() {
		verdict, color = "Correct", th.OK
	}
	rows = append(rows, s.textRow("practice/verdict", fmt.Sprintf("%s. Your score: %d of %d.", verdict, q.right, q.answered), draw.SansBold, color))
	buttons := []ui.Button{{ID: s.on("practice/next", nextQuestion{}), Label: "Next question", Kind: ui.Primary}}
	if q.history != nil {
		for i, line := range append([]string{q.history.Verdict()}, q.history.Explanation(mostValues)...) {
			rows = append(rows, s.textRow("practice/reason/"+strconv.Itoa(i), strings.TrimSpace(line), draw.Sans, th.Text))
		}
		s.drawRows(q.title(), rows, buttons...)
		return
	}
	if q.Scenario != "" {
		show := ui.Button{ID: s.on("practice/show", stageQuestion{}), Label: "Show me"}
		if q.Answer.Decision == cluster.No {
			show.Label = "Try it"
		}
		buttons = append(buttons, show)
	}
	s.drawRows(q.title(), append(rows, s.decisionRows(&q.Answer)...), buttons...)
}

const quizCell = 26 // in points

// drawQuizLogs draws the logs of the question. Impossible logs cannot be on the stage.
func (s *Shell) drawQuizLogs(r draw.Rect) {
	const names = 42
	c, q := &s.ctx, &s.quiz
	w := min(quizCell+6, (r.W-names-10)/float32(q.Length()))
	row := func(label string) draw.Rect {
		line := cutTop(&r, quizCell)
		c.Text(draw.Point{X: cutLeft(&line, names).X, Y: line.Center().Y}, label, draw.Sans, ui.SizeBody, draw.Left, 0, c.Theme.Dim)
		return line
	}
	line := row("index")
	for i := range q.Length() {
		c.Text(cutLeft(&line, w).Center(), strconv.Itoa(i+1), draw.Sans, ui.SizeBody, draw.Center, 0, c.Theme.Dim)
	}
	for k, log := range q.Logs {
		id := raft.ID(k + 1)
		line = row(serverName(id))
		c.Add(ui.Node{ID: "practice/log/" + strconv.Itoa(k+1), Role: ui.RoleText, Label: "Terms in the log of " + serverName(id), Value: fmt.Sprint(log), Rect: line})
		for i, term := range log {
			cell := cutLeft(&line, w)
			if q.chosen != "" && slices.Contains(q.Marked, script.Cell{Server: id, Index: raft.Index(i + 1)}) {
				c.List.Rect(cell, 5, c.Theme.Text)
			}
			c.List.Rect(cell.Inset(2), 3, c.Theme.Term(term))
			c.Text(cell.Center(), fmt.Sprint(term), draw.SansBold, ui.SizeBody, draw.Center, 0, c.Theme.OnTerm)
		}
	}
}
