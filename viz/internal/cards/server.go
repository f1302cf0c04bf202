package cards

import (
	"slices"
	"strconv"

	"raftarium/netsim/cluster"
	"raftarium/raft"
	"raftarium/viz/draw"
	"raftarium/viz/internal/names"
	"raftarium/viz/internal/widget"
	"raftarium/viz/ui"
)

// variable is a part of a server's state, with its name in Figure 2 of the paper.
type variable struct{ name, value string }

// server returns the title and the rows of a server's card.
func (l *layout) server(s *cluster.ServerView) (title string, rows []widget.Row) {
	for pair := range slices.Chunk(variables(s, l.view.Playback), 2) {
		rows = append(rows, l.variableRow(pair))
	}
	rows = append(rows, gapRow())
	perRow := 2
	if l.Compact {
		perRow = 4
	}
	for items := range slices.Chunk(l.Actions, perRow) {
		var buttons []ui.Button
		for _, item := range items {
			buttons = append(buttons, l.actionButton(ID+"/"+item.Command, item))
		}
		rows = append(rows, l.buttonRow(buttons...))
	}
	if l.Question.Intent != nil {
		rows = append(rows, l.buttonRow(l.actionButton(ID+"/question", l.Question)))
	}
	return names.Server(s.ID) + ", " + role(s), rows
}

func (l *layout) actionButton(id string, item widget.Item) ui.Button {
	l.c.Bindings[id] = widget.Binding{Intent: Perform{item.Intent}, Command: item.Command}
	return ui.Button{ID: id, Label: item.Label, Disabled: item.Intent == nil}
}

// role returns the role of a server, or the reason why it does not run.
func role(s *cluster.ServerView) string {
	switch {
	case s.Failed != "":
		return "stopped"
	case !s.Up && s.Absence != "":
		return s.Absence
	case !s.Up:
		return "crashed"
	case s.Paused:
		return "paused"
	case s.Raft.Role == raft.Follower && s.Standing == cluster.Learner:
		return "learner"
	}
	return s.Raft.Role.String()
}

// variables returns the state of a server. recorded is nil unless the run is a recording, which may
// lack some variables.
func variables(s *cluster.ServerView, recorded *cluster.Playback) []variable {
	term := variable{"currentTerm", strconv.FormatUint(uint64(s.Raft.Term), 10)}
	vote := variable{"votedFor", "none"}
	commit := variable{"commitIndex", strconv.FormatUint(uint64(s.Raft.Commit), 10)}
	applied := variable{"lastApplied", strconv.FormatUint(uint64(s.Raft.Applied), 10)}
	if s.Raft.Vote != raft.None {
		vote.value = names.Server(s.Raft.Vote)
	}
	if !s.Up { // these two are volatile
		commit.value = "lost"
		applied.value = "lost"
	}
	if recorded == nil {
		return []variable{term, vote, commit, applied}
	}
	known := []variable{term, vote}
	if s.Up && !recorded.Lacks("log") {
		known = append(known, commit)
	}
	return slices.DeleteFunc(known, func(v variable) bool { return recorded.Lacks(v.name) })
}

// variableRow returns a row with up to two variables.
func (l *layout) variableRow(pair []variable) widget.Row {
	c := l.c
	return widget.Row{Height: c.Size(lineHeight), Draw: func(r draw.Rect) {
		half := (r.W + widget.Gap) / 2
		nameWidth := c.Width(draw.Sans, ui.SizeBody, "commitIndex") + c.Size(8)
		for _, v := range pair {
			cell := widget.CutLeft(&r, half)
			c.Add(ui.Node{ID: ID + "/" + v.name, Role: ui.RoleText, Label: v.name, Value: v.value, Rect: cell})
			y := cell.Center().Y
			c.Text(draw.Point{X: cell.X, Y: y}, v.name, draw.Sans, ui.SizeBody, draw.Left, 0, c.Theme.Dim)
			c.Text(draw.Point{X: cell.X + nameWidth, Y: y}, v.value, draw.SansBold, ui.SizeBody, draw.Left, max(cell.W-nameWidth, 1), c.Theme.Text)
		}
	}}
}
