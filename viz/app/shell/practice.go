package shell

import (
	"fmt"
	"slices"
	"strconv"

	"raftarium/netsim/cluster"
	"raftarium/netsim/cluster/practice"
	"raftarium/netsim/cluster/script"
	"raftarium/raft"
	"raftarium/viz/draw"
	"raftarium/viz/ui"
)

// practiceKey is the host's key for the number of the last question that the user has answered.
const practiceKey = "practice"

// practicing is the state of the practice.
type practicing struct {
	*practice.Question
	chosen          cluster.Decision // "" while the question is open
	answered, right int
}

// nextQuestion opens the first practice question that the user has not answered.
type nextQuestion struct{}

func (nextQuestion) apply(m *model) {
	if m.quiz.Question == nil || m.quiz.chosen != "" {
		last, _ := strconv.ParseUint(m.host.Load(practiceKey), 10, 32) // 0 on the first visit
		if m.quiz.Question != nil {
			last = m.quiz.Number
		}
		q, err := practice.New(m.code, last+1)
		if err != nil {
			m.showError("Practice needs a complete Raft", err.Error())
			return
		}
		m.quiz.Question, m.quiz.chosen = q, ""
	}
	showDialog{dialogPractice}.apply(m)
}

// answerQuestion answers the practice question.
type answerQuestion cluster.Decision

func (i answerQuestion) apply(m *model) {
	q := &m.quiz
	q.answered++
	if q.chosen = cluster.Decision(i); q.chosen == q.Answer.Decision {
		q.right++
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

func (q *practicing) title() string { return fmt.Sprint("Practice question ", q.Number) }

func (s *Shell) drawPractice() {
	q, th := &s.quiz, s.ctx.Theme
	rows := []pageRow{s.textRow("practice/question", q.Answer.Question, draw.SansBold, th.Text), {quizCell*float32(len(q.Logs)+1) + 8, s.drawQuizLogs}}
	if q.chosen == "" {
		s.drawRows(q.title(), append(rows, s.textRow("practice/setting", "A cell shows the term of its entry. "+q.Setting, draw.Sans, th.Dim)),
			ui.Button{ID: s.on("practice/no", answerQuestion(cluster.No)), Label: "No"},
			ui.Button{ID: s.on("practice/yes", answerQuestion(cluster.Yes)), Label: "Yes"})
		return
	}
	verdict, color := "Not correct", th.Warning
	if q.chosen == q.Answer.Decision {
		verdict, color = "Correct", th.OK
	}
	rows = append(rows, s.textRow("practice/verdict", fmt.Sprintf("%s. Your score: %d of %d.", verdict, q.right, q.answered), draw.SansBold, color))
	buttons := []ui.Button{{ID: s.on("practice/next", nextQuestion{}), Label: "Next question", Kind: ui.Primary}}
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
