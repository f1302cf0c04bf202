package exam

import (
	"fmt"
	"slices"
	"strconv"
	"strings"

	"raftarium/netsim/cluster"
	"raftarium/netsim/cluster/history"
	"raftarium/netsim/cluster/script"
	"raftarium/raft"
	"raftarium/viz/draw"
	"raftarium/viz/internal/names"
	"raftarium/viz/internal/widget"
	"raftarium/viz/scene"
	"raftarium/viz/ui"
)

// Draw draws the dialog with the present question and, once the user has chosen, with its answer.
func (q *Practice) Draw(c widget.Surface, d *widget.Dialog, f *scene.Frame) {
	p := newPage(c, d)
	setting := q.addQuestion(p, f)
	if q.chosen == "" {
		p.addText("practice/setting", setting, draw.Sans, c.Theme.Dim)
		p.draw(q.Title(),
			ui.Button{ID: c.On("practice/no", func() { q.choose(cluster.No) }), Label: "No"},
			ui.Button{ID: c.On("practice/yes", func() { q.choose(cluster.Yes) }), Label: "Yes"})
		return
	}
	q.addAnswer(p)
	buttons := []ui.Button{{ID: c.On("practice/next", NextQuestion{}), Label: "Next question", Kind: ui.Primary}}
	if q.History == nil && q.Logs.Scenario != "" {
		show := ui.Button{ID: c.On("practice/show", StageQuestion{}), Label: "Show me"}
		if q.Solution() == cluster.No {
			show.Label = "Try it"
		}
		buttons = append(buttons, show)
	}
	p.draw(q.Title(), buttons...)
}

// addQuestion adds the question with its diagram, and returns the text that explains the diagram.
func (q *Practice) addQuestion(p *page, f *scene.Frame) (setting string) {
	if q.History == nil {
		p.addText("practice/question", q.Logs.Answer.Question, draw.SansBold, p.c.Theme.Text)
		p.add(cellSize*float32(len(q.Logs.Logs)+1)+8, func(r draw.Rect) { q.drawLogs(p.c, r) })
		return "A cell shows the term of its entry. " + q.Logs.Setting
	}
	own := *f
	own.Options = scene.Options{Theme: p.c.Theme}
	diagram := scene.WrittenHistory{Answer: q.History, Asking: q.chosen == ""}
	p.addText("practice/question", history.Question, draw.SansBold, p.c.Theme.Text)
	p.add(own.WrittenHeight(p.textWidth, diagram)+8, func(r draw.Rect) {
		r.W = p.textWidth
		own.Written(r, diagram)
	})
	return "The key x starts empty. A bar reaches from the call to the reply, and a dashed one has no reply."
}

// addAnswer adds the verdict on the user's choice, and the reasons.
func (q *Practice) addAnswer(p *page) {
	th := p.c.Theme
	verdict, color := "Not correct", th.Warning
	if q.chosen == q.Solution() {
		verdict, color = "Correct", th.OK
	}
	p.addText("practice/verdict", fmt.Sprintf("%s. Your score: %d of %d.", verdict, q.right, q.answered), draw.SansBold, color)
	if q.History == nil {
		p.addDecision(&q.Logs.Answer)
		p.addVotes(&q.Logs.Answer)
		return
	}
	for i, line := range append([]string{q.History.Verdict()}, q.History.Explanation(names.MaxValues)...) {
		p.addText("practice/reason/"+strconv.Itoa(i), strings.TrimSpace(line), draw.Sans, th.Text)
	}
}

// cellSize is the height of a log entry, in points.
const cellSize = 26

// drawLogs draws the logs of the question. Impossible logs cannot be on the stage.
func (q *Practice) drawLogs(c widget.Surface, r draw.Rect) {
	const labelWidth = 42
	question := q.Logs
	w := min(cellSize+6, (r.W-labelWidth-10)/float32(question.Length()))
	row := func(label string) draw.Rect {
		line := widget.CutTop(&r, cellSize)
		c.Text(draw.Point{X: widget.CutLeft(&line, labelWidth).X, Y: line.Center().Y}, label, draw.Sans, ui.SizeBody, draw.Left, 0, c.Theme.Dim)
		return line
	}
	line := row("index")
	for i := range question.Length() {
		c.Text(widget.CutLeft(&line, w).Center(), strconv.Itoa(i+1), draw.Sans, ui.SizeBody, draw.Center, 0, c.Theme.Dim)
	}
	for k, log := range question.Logs {
		id := raft.ID(k + 1)
		line = row(names.Server(id))
		c.Add(ui.Node{ID: "practice/log/" + strconv.Itoa(k+1), Role: ui.RoleText, Label: "Terms in the log of " + names.Server(id), Value: fmt.Sprint(log), Rect: line})
		for i, term := range log {
			cell := widget.CutLeft(&line, w)
			if q.chosen != "" && slices.Contains(question.Marked, script.Cell{Server: id, Index: raft.Index(i + 1)}) {
				c.List.Rect(cell, 5, c.Theme.Text)
			}
			c.List.Rect(cell.Inset(2), 3, c.Theme.Term(term))
			c.Text(cell.Center(), fmt.Sprint(term), draw.SansBold, ui.SizeBody, draw.Center, 0, c.Theme.OnTerm)
		}
	}
}
