package scene

import (
	"raftarium/netsim/cluster"
	"raftarium/viz/draw"
	"raftarium/viz/ui"
)

// sessionTitle is the heading of the logs' column of sessions.
const sessionTitle = "session table"

// AboutSessions reports whether the text of a scenario speaks of the session table, apart from its
// comments. See Options.Sessions.
func AboutSessions(scenario string) bool { return mentions(scenario, sessionTitle) }

// showsSessions reports whether the logs have a column of sessions. It has room for one client.
func (lt *logTable) showsSessions() bool { return lt.Options.Sessions && len(lt.View.Clients) == 1 }

// session draws the session table of a server in its row at y. It is green while it stops a retry.
func (lt *logTable) session(s *cluster.ServerView, y float32) {
	column := lt.columns[columnSession]
	if column.w == 0 {
		return
	}
	sv := service{canvas: lt.canvas, View: lt.View}
	th, t := lt.theme, &lt.texts
	client := lt.View.Clients[0].ID
	height := min(lt.high, lt.pt(34))
	cell := draw.Rect{X: column.x, Y: y + (lt.high-height)/2, W: column.w, H: height}

	text := "empty"
	fill, ink := draw.Color(0), th.Dim
	switch row := sessionAt(s, client); {
	case !s.Up:
		text = "–"
	case sv.tableOff():
		text = "off"
	case row != nil:
		text = sv.sessionText(row)
		fill, ink = th.Raised, th.Text
		if d := recentDuplicate(lt.View, &lt.Options); d != nil && d.Server == s.ID && !d.Of.Doubled() {
			fill, ink = th.OK, th.OnAccent
		}
	}
	lt.List.Box(cell, lt.pt(5), fill, th.Line, 1)
	lt.columnText(column, cell.Center().Y, text, draw.SansBold, lt.headSize(), ink)
	lt.Tree.Add(ui.Node{
		ID: t.begin().str("session/").num(uint64(s.ID)).str("/").num(uint64(client)).end(), Role: ui.RoleText,
		Label: t.begin().str("Session of ").client(client).str(" on ").server(s.ID).end(), Value: text, Rect: cell,
	})
}
