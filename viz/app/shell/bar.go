package shell

import (
	"raftarium/raft"
	"raftarium/viz/draw"
	"raftarium/viz/internal/names"
	"raftarium/viz/internal/operations"
	"raftarium/viz/internal/widget"
	"raftarium/viz/ui"
)

// fullBar is the width from which the bar has all actions, with their long labels.
const fullBar = 1220

// stopCounter is the node with the number of the stop. It has a slot, but is no button.
const stopCounter = "stops/count"

// slot is a button of the bar with its width, which does not depend on its label: no button moves.
type slot struct {
	ui.Button
	width float32
}

// drawBar draws the actions and the time controls. A phone has a row for each.
func (s *Shell) drawBar(f frame) {
	c, r := &s.ctx, s.areas.Bar
	c.List.Rect(r, 0, c.Theme.Panel)
	s.shownBar = shownBar{short: r.W < fullBar}
	list, want := s.actions(r.W >= fullBar), float32(-widget.Gap)
	for _, b := range list {
		want += b.width + widget.Gap
	}
	var row draw.Rect
	switch {
	case s.hidesTools() && s.areas.Narrow:
		r = widget.MiddleRow(r, ui.TouchLeast, 8)
		row = widget.CutLeft(&r, min(want, r.W))
	case r.H > 2*widget.BarRow:
		widget.CutTop(&r, 3)
		row, r = widget.MiddleRow(widget.CutTop(&r, widget.BarRow), ui.TouchLeast, 8), widget.MiddleRow(r, ui.TouchLeast, 8)
	case s.areas.Narrow:
		r = widget.MiddleRow(r, ui.TouchLeast, 8)
		row = widget.CutLeft(&r, min(want, r.W*0.55))
	default:
		r = widget.MiddleRow(r, ui.TouchLeast, 24)
		row = widget.CutLeft(&r, min(want, r.W*0.5))
		widget.CutLeft(&r, max(r.W-630, 8))
	}
	c.Add(ui.Node{ID: "bar", Role: ui.RoleGroup, Label: "Actions", Rect: row})
	gaps := widget.Gap * float32(len(list)-1)
	stretch := (row.W - gaps) / (want - gaps)
	c.Type = min(widget.BarType, widget.BarType*stretch)
	c.Type = max(c.Type, 1)
	for _, b := range list {
		at := widget.CutLeft(&row, b.width*stretch)
		widget.CutLeft(&row, widget.Gap)
		b.Key = ""
		b.Centered = true
		b.Strong = true
		if b.ID == stopCounter {
			c.Label(at.Center(), b.ID, b.Label, draw.Sans, ui.SizeBody, draw.Center, c.Theme.Dim, false)
			continue
		}
		if b.ID == command("fire").node && c.ButtonWidth(b.Button) > at.W {
			s.shownBar.shortFire = true
			b.Label = s.fireLabel()
		}
		s.yieldHighlight(&b.Button)
		c.Button(at, b.Button)
	}
	if !s.hidesTools() {
		s.drawTransport(f, r)
	}
	c.Type = 0
}

// actions returns the buttons at the left of the bar.
func (s *Shell) actions(long bool) []slot {
	more := slot{s.commands.Button("more", "More"), 72}
	more.Selected = s.drawer == drawerMore
	if s.player.Recording != nil {
		end := ui.Button{ID: s.on("recording/failure", toRecordingEnd{}), Label: "Go to the end"}
		if s.player.Recording.Failure != nil {
			end.Label = "Go to the failure"
			if !s.player.Alarm {
				end.Kind = ui.Primary
			}
		}
		return []slot{{end, 160}, more}
	}
	if s.reading() {
		now := s.guide.Caption()
		way, count := s.stopButtons(&now), ui.Button{ID: stopCounter, Label: s.stopCount(now.Stop)}
		list := []slot{{way[0], 140}, {way[1], 112}, {count, 66}}
		if s.hidesTools() { // the way out is at the top
			return list
		}
		return append(list, slot{s.leaveButton(), 60})
	}
	fire, cut, crash := s.commands.Button("fire", s.choices().FireLabel()), s.commands.Button("partition", "Partition"), s.crashButton(long)
	if s.view.Active == 0 {
		fire.Label = "No clients"
		fire.Value = operations.NoClients
		fire.Disabled = true
	}
	cut.Disabled = len(s.view.Servers) < 2
	if len(s.view.Network.Cuts) > 0 {
		cut = s.commands.Button("heal", "Heal")
	}
	list := []slot{{fire, 150}, {cut, 96}, {crash, 88}, more}
	if long {
		list = []slot{{fire, 150}, {cut, 108}, {crash, 130}, {s.loseButton(), 128}, more}
	}
	for i := range list {
		widget.Highlight(&list[i].Button, s.highlightedID())
	}
	return list
}

// loseLabel is the label of the button that loses the next reply.
const loseLabel = "Lose a reply"

func (s *Shell) loseButton() ui.Button {
	b := s.commands.Button("lose", loseLabel)
	b.Disabled = s.view.Active == 0
	return b
}

// crashButton returns the button that crashes or restarts the selected server, or crashes the leader.
func (s *Shell) crashButton(long bool) ui.Button {
	b, v := s.commands.Button("crash", "Crash"), s.view.Server(s.choices().Server())
	switch {
	case v == nil:
		b.Disabled = true
	case !v.Up:
		b.Label = "Restart"
	}
	b.Value = "leader"
	if s.selected.Server != raft.None {
		b.Value = names.Server(s.selected.Server)
	} else {
		b.Label = "Crash"
		b.Disabled = s.choices().Leader() == raft.None // a server under the pointer changes no label
	}
	if long {
		b.Label = b.Label + " " + b.Value
		b.Value = ""
	}
	return b
}
