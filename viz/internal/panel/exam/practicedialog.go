package exam

import (
	"fmt"
	"strconv"
	"strings"

	"raftarium/kv"
	"raftarium/netsim/cluster"
	"raftarium/netsim/cluster/history"
	"raftarium/raft"
	"raftarium/viz/draw"
	"raftarium/viz/internal/names"
	"raftarium/viz/internal/widget"
	"raftarium/viz/scene"
	"raftarium/viz/ui"
)

// Draw draws the dialog with the present question and, once the user has chosen, with its answer. The
// diagram has its own place, so that it stays in view while the answer scrolls.
func (q *Practice) Draw(c widget.Surface, d *widget.Dialog, narrow bool) {
	size := draw.Point{X: 1120, Y: 500}
	if !beside(d.Window) {
		size = draw.Point{X: 640, Y: 720}
	}
	r := c.Dialog(d.Window, "dialog", q.Title(), size.X, size.Y)
	k := q.card(c, narrow)

	// The cells belong to no run, so their nodes must not reach the shell.
	theme := *c.Theme
	theme.Background = theme.Panel
	q.scratch.Begin()
	f := &scene.Frame{View: &q.view, List: c.List, Tree: new(ui.Tree), Scratch: &q.scratch}
	f.Options = scene.Options{Theme: &theme, Narrow: narrow, Asking: true, Whole: true}

	var diagram draw.Rect
	switch {
	case beside(r):
		diagram = widget.CutRight(&r, r.W*0.58)
		widget.CutRight(&r, 12)
	case q.History != nil:
		diagram = widget.CutTop(&r, min(f.WrittenHeight(r.W, q.diagram())+8, r.H*0.6))
	default:
		diagram = widget.CutTop(&r, logsHeight(len(q.Logs.Logs), r.H, r.H*0.6))
		diagram.X -= 10 // the logs have their own margin
		diagram.W += 20
	}
	if q.History != nil {
		f.Tree = c.Tree
		f.Written(diagram, q.diagram())
	} else {
		q.drawLogs(c, f, diagram)
	}
	k.draw(r, &d.Top)
}

func (q *Practice) diagram() scene.WrittenHistory {
	return scene.WrittenHistory{Answer: q.History, Asking: q.chosen == ""}
}

// card returns the question with its setting or its answer, and the buttons.
func (q *Practice) card(c widget.Surface, narrow bool) *card {
	k := newCard(c, narrow, 1)
	question, setting := history.Question, "The key x starts empty. A bar reaches from the call to the reply, and a dashed one has no reply."
	if q.History == nil {
		question, setting = q.Logs.Answer.Question, "A cell shows the term of its entry. "+q.Logs.Setting
	}
	k.addLead("practice/question", question, c.Theme.Text)
	if q.chosen == "" {
		k.addText("practice/setting", setting, c.Theme.Dim)
		k.addButton(ui.Button{ID: c.On("practice/yes", func() { q.choose(cluster.Yes) }), Label: "Yes"})
		k.addButton(ui.Button{ID: c.On("practice/no", func() { q.choose(cluster.No) }), Label: "No"})
		return k
	}
	q.addAnswer(k)
	k.addButton(ui.Button{ID: c.On("practice/next", NextQuestion{}), Label: "Next question", Kind: ui.Primary})
	if q.History == nil && q.Logs.Scenario != "" {
		show := ui.Button{ID: c.On("practice/show", StageQuestion{}), Label: "Show me"}
		if q.Solution() == cluster.No {
			show.Label = "Try it"
		}
		k.addButton(show)
	}
	return k
}

// addAnswer adds the verdict on the user's choice, and the reasons.
func (q *Practice) addAnswer(k *card) {
	th := k.c.Theme
	verdict, color := "Not correct", th.Warning
	if q.chosen == q.Solution() {
		verdict, color = "Correct", th.OK
	}
	k.addLead("practice/verdict", fmt.Sprintf("%s. Your score: %d of %d.", verdict, q.right, q.answered), color)
	if q.History == nil {
		k.addText("outlook/answer", q.Logs.Answer.String(), th.Text)
		k.addLaterVotes(&q.Logs.Answer)
		return
	}
	for i, line := range append([]string{q.History.Verdict()}, q.History.Explanation(names.MaxValues)...) {
		k.addText("practice/reason/"+strconv.Itoa(i), strings.TrimSpace(line), th.Text)
	}
}

// drawLogs draws the logs of the question. With the answer, they show its votes and its cells.
func (q *Practice) drawLogs(c widget.Surface, f *scene.Frame, r draw.Rect) {
	question := q.Logs
	f.Options.Answer = new(cluster.Answer)
	if q.chosen != "" {
		f.Options.Answer = &question.Answer
	}
	impossible := question.Scenario == ""
	switch {
	case !impossible && len(question.Marked) > 0:
		f.Options.Subject.Index = question.Marked[0].Index
	case impossible && q.chosen != "":
		for _, cell := range question.Marked {
			f.Options.Causes = append(f.Options.Causes, scene.ThingCell(cell.Server, cell.Index))
		}
	}
	f.Logs(r, scene.LogScroll{})
	for i, log := range question.Logs {
		number := strconv.Itoa(i + 1)
		if row := f.Tree.Find("logs/" + number); row != nil {
			label := "Terms in the log of " + names.Server(raft.ID(i+1))
			c.Add(ui.Node{ID: "practice/log/" + number, Role: ui.RoleText, Label: label, Value: fmt.Sprint(log), Rect: row.Rect})
		}
		if vote := f.Tree.Find("outlook/vote/" + number); vote != nil {
			c.Add(*vote)
		}
	}
}

// viewOf returns a view of followers with the given terms in their logs. Impossible logs have no run
// that could supply it.
func viewOf(logs [][]raft.Term) cluster.View {
	given := kv.Command{Client: cluster.GivenClient, Seq: 1, Op: kv.Op{Kind: kv.Append, Key: "x"}}
	data := given.AppendTo(nil)
	var v cluster.View
	for i, log := range logs {
		s := cluster.ServerView{ID: raft.ID(i + 1), Up: true, Durable: raft.Index(len(log))}
		for k, term := range log {
			s.Raft.Log = append(s.Raft.Log, raft.Entry{Term: term, Index: raft.Index(k + 1), Data: data})
		}
		v.Servers = append(v.Servers, s)
	}
	return v
}
