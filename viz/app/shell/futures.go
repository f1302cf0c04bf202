package shell

import (
	"slices"
	"strconv"

	"raftarium/netsim/cluster/travel"
	"raftarium/viz/draw"
	"raftarium/viz/internal/names"
	"raftarium/viz/internal/playback"
	"raftarium/viz/internal/widget"
	"raftarium/viz/ui"
)

// switchFuture makes a future the current one, at the same time.
type switchFuture struct{ to *travel.Future }

func (i switchFuture) apply(m *model) {
	if i.to == m.travel.Current() {
		return
	}
	if m.guide.Reveals(i.to) {
		m.say(futuresHidden, false)
		return
	}
	m.tips.LeaveFuture()
	name := m.travel.Name(i.to)
	m.leave()
	m.player.Jump(func() { m.enterFuture(i.to) }, playback.Arrival{Arrived: m.visited})
	if !m.guide.Conceals() { // the name may describe a later action
		m.say("Future: "+name, false)
	}
}

// enterFuture starts the seek to another future. Two futures side by side keep their time, even if the
// other one has ended earlier.
func (m *model) enterFuture(f *travel.Future) {
	now := m.view.Now
	m.travel.Switch(f)
	if m.tab == tabFutures && now > f.Until() {
		m.travel.SeekTime(now)
	}
}

// otherFuture returns a function that makes the intent for the next future (by 1) or the previous
// one (by -1), in rotation.
func otherFuture(by int) func(*model) intent {
	return func(m *model) intent {
		all := m.travel.Futures()
		if len(all) == 1 {
			return Say{"There is one future. Go back in time and act to start a second one."}
		}
		return switchFuture{all[(slices.Index(all, m.travel.Current())+by+len(all))%len(all)]}
	}
}

// renameFuture asks for the name of a future.
type renameFuture struct{ future *travel.Future }

func (i renameFuture) apply(m *model) {
	showDialog{dialogRename}.apply(m)
	m.renamed = i.future
}

var renameForm = form{
	title: "Name of the future", help: "Without a name, a future is called after its difference from the current one.", ok: "Rename",
	mode: "text",
	submit: func(m *model, text string) string {
		err := m.travel.Rename(m.renamed, text)
		if err == nil {
			m.acts++
			m.dialog = dialogFutures
		}
		return problem(err)
	},
}

// deleteFuture deletes a future. It asks first, because nothing brings the future back.
type deleteFuture struct {
	future *travel.Future
	sure   bool
}

func (i deleteFuture) apply(m *model) {
	if !i.sure {
		m.offer("Delete this future?", m.travel.Name(i.future)+"\n\nUndo does not bring it back. The other futures stay.", "Delete", deleteFuture{i.future, true})
		return
	}
	if err := m.player.DeleteFuture(i.future); err != nil {
		m.say(err.Error(), true)
		return
	}
	m.guide.ForgetFuture(i.future)
	m.acts++
	m.say("The future is deleted.", false)
}

// drawFutures lists all futures.
func (s *Shell) drawFutures() {
	c, all := &s.ctx, s.travel.Futures()
	const help = "An action in the past starts a new future and keeps the old one."
	row := 2*c.ControlHeight() + 10
	helpH := c.ParagraphHeight(min(560, s.areas.Whole.W-16)-36, help, draw.Sans, ui.SizeBody)
	in := c.Dialog(s.areas.Whole, "dialog", "Futures", 560, helpH+row*float32(len(all))+90)
	c.Paragraph(widget.CutTop(&in, helpH+8), help, draw.Sans, ui.SizeBody, c.Theme.Dim)
	s.dialogFrame.List(s.surface(), in, "futures", "Futures", slices.Repeat([]float32{row}, len(all)), func(i int, r draw.Rect) {
		f, n := all[i], strconv.Itoa(i+1)
		name, current := s.travel.Name(f), f == s.travel.Current()
		about := "current"
		if !current {
			about = "from " + names.Clock(s.travel.Parting(f, s.travel.Current()).At.Duration())
		}
		c.Button(widget.CutTop(&r, c.ControlHeight()), ui.Button{ID: s.on("switch/"+n, closing{switchFuture{f}}), Label: n + "  " + name, Value: about, Selected: current})
		r.H = c.ControlHeight()
		for _, b := range [...]ui.Button{
			{ID: s.on("delete/"+n, deleteFuture{future: f}), Label: "Delete", Value: name, Kind: ui.Link, Disabled: len(all) == 1},
			{ID: s.on("rename/"+n, renameFuture{f}), Label: "Rename", Value: name, Kind: ui.Link},
		} {
			c.Button(widget.CutRight(&r, c.ButtonWidth(b)), b)
		}
		c.Text(draw.Point{X: r.X + 11, Y: r.Y + r.H/2}, about, draw.Sans, ui.SizeSmall, draw.Left, r.W-11, c.Theme.Dim)
	})
}

// listFutures returns the intent that opens the list of futures.
func listFutures(m *model) intent {
	if m.guide.Conceals() {
		return Say{futuresHidden}
	}
	return showDialog{dialogFutures}
}
