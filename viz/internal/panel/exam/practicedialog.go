package exam

import (
	"fmt"
	"strconv"
	"strings"

	"raftarium/internal/teach/history"
	"raftarium/internal/words"
	"raftarium/kv"
	"raftarium/netsim/cluster"
	"raftarium/raft"
	"raftarium/viz/draw"
	"raftarium/viz/internal/names"
	"raftarium/viz/internal/widget"
	"raftarium/viz/scene"
	"raftarium/viz/ui"
)

// The practice dialog shows a question card and a diagram of either logs or client operations. The diagram goes to the
// right of the card in a wide window, and above it otherwise. Until the user answers, it omits anything that would give
// the answer away.

// Draw draws the current question and, once the user has chosen, its answer. The diagram stays fixed while the answer
// scrolls.
func (q *Practice) Draw(c widget.Surface, d *widget.Dialog, narrow bool) {
	const diagramWidthShare = 0.58 // when the diagram is beside the card
	// When they're stacked, these are the maximum share for a history's diagram, and the preferred share for a card
	// below logs.
	const diagramHeightShare, cardHeightShare = 0.6, 0.6
	const logsMargin = 10 // the logs' own side margin, which duplicates the dialog's
	size := draw.Point{X: 1120, Y: 500}
	if !fitsSideBySide(d.Window) {
		size = draw.Point{X: 640, Y: 720}
	}
	r := c.Dialog(d.Window, "dialog", q.Title(), size.X, size.Y)
	card := q.card(c, narrow)

	// The shell would mistake a click on one of these cells for a click on the current run's logs. To prevent that,
	// their nodes go in a separate tree, and drawLogs copies over just what screen readers need.
	theme := *c.Theme
	theme.Background = theme.Panel
	q.scratch.Begin()
	f := &scene.Frame{View: &q.view, List: c.List, Tree: new(ui.Tree), Scratch: &q.scratch}
	f.Options = scene.Options{Theme: &theme, Narrow: narrow, Asking: true, Whole: true}

	var diagram draw.Rect
	switch {
	case fitsSideBySide(r):
		diagram = widget.CutRight(&r, r.W*diagramWidthShare)
		widget.CutRight(&r, 12)
	case q.History != nil:
		diagram = widget.CutTop(&r, min(f.WrittenHeight(r.W, q.historyDiagram())+8, r.H*diagramHeightShare))
	default:
		diagram = widget.CutTop(&r, logsHeight(len(q.Logs.Logs), r.H, r.H*cardHeightShare))
		diagram.X -= logsMargin
		diagram.W += 2 * logsMargin
	}

	if q.History != nil {
		f.Tree = c.Tree // a history has no cells, so its nodes go into the real tree
		f.Written(diagram, q.historyDiagram())
	} else {
		q.drawLogs(c, f, diagram)
	}
	d.SetViewport(card.draw(r, &d.ScrollY))
}

func (q *Practice) historyDiagram() scene.WrittenHistory {
	return scene.WrittenHistory{Answer: q.History, Asking: q.chosen == "", OmitTimes: true}
}

// card builds the question card, which shows the setup at first and the answer afterwards.
func (q *Practice) card(c widget.Surface, narrow bool) *card {
	card := newCard(c, narrow, 1)
	question, setting := history.Question, "The key x starts empty. Each bar runs from a request to its reply. A dashed bar got no reply."
	if q.History == nil {
		question, setting = q.Logs.Answer.Question, "Each cell shows its entry's term. "+q.Logs.Setting
	}
	card.addLead("practice/question", question, c.Theme.Text)
	if q.chosen == "" {
		card.addText("practice/setting", setting, c.Theme.Dim)
		card.addButton(ui.Button{ID: c.On("practice/yes", func() { q.choose(cluster.Yes) }), Label: "Yes", Key: "1"})
		card.addButton(ui.Button{ID: c.On("practice/no", func() { q.choose(cluster.No) }), Label: "No", Key: "2"})
		return card
	}

	q.addAnswer(card)
	card.addButton(ui.Button{ID: c.On("practice/next", NextQuestion{}), Label: "Next question", Kind: ui.Primary})
	if q.History == nil && q.Logs.Scenario != "" { // impossible logs have no scenario
		show := ui.Button{ID: c.On("practice/show", OpenQuestionRun{}), Label: "Show me"}
		if q.Solution() == cluster.No { // there's no run to show, but the user can look for a counterexample
			show.Label = "Try it"
		}
		card.addButton(show)
	}
	return card
}

// addAnswer adds whether the user was right, and why.
func (q *Practice) addAnswer(card *card) {
	th := card.c.Theme
	verdict, color := "Not correct", th.Warning
	if q.chosen == q.Solution() {
		verdict, color = "Correct", th.OK
	}
	card.addLead("practice/verdict", fmt.Sprintf("%s. Your score: %d of %d.", verdict, q.correct, q.answered), color)
	if q.History == nil {
		lines := strings.Split(q.Logs.Answer.String(), "\n")
		card.addText("outlook/answer", lines[0], th.Text)
		for i, line := range lines[1:] {
			card.addText("practice/reason/"+strconv.Itoa(i), line, th.Text)
		}
		card.addLaterVotes(&q.Logs.Answer)
		return
	}
	for i, line := range append([]string{q.History.Verdict()}, q.History.Explanation(names.MaxValues)...) {
		card.addText("practice/reason/"+strconv.Itoa(i), strings.TrimSpace(line), th.Text)
	}
}

// drawLogs draws the question's logs. Once the user has answered, it also shows the votes, or the cells that make the
// logs impossible.
func (q *Practice) drawLogs(c widget.Surface, f *scene.Frame, r draw.Rect) {
	question := q.Logs
	// Any non-nil Answer selects the exam style. An empty one has no votes to give away.
	f.Options.Answer = new(cluster.Answer)
	if q.chosen != "" {
		f.Options.Answer = &question.Answer
	}

	// If the logs are possible, the first marked cell identifies the column in question. If not, the marked cells are
	// the answer, so hide them until the user has chosen.
	impossible := question.Scenario == "" // no run can start from these logs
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
			label := "Terms in the log of " + words.Name(raft.ID(i+1))
			c.Add(ui.Node{ID: "practice/log/" + number, Role: ui.RoleText, Label: label, Value: fmt.Sprint(log), Rect: row.Rect})
		}
		if vote := f.Tree.Find("outlook/vote/" + number); vote != nil {
			c.Add(*vote)
		}
	}
}

// viewOf returns a view of followers with the given terms in their logs. It builds the view by hand,
// because some questions have logs that no run can produce.
func viewOf(logs [][]raft.Term) cluster.View {
	// All entries get the same command. Its client, GivenClient, takes no part in any run.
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
