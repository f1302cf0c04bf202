package pieces

import (
	"slices"

	"raftarium/netsim/cluster"
	"raftarium/viz/draw"
	"raftarium/viz/scene/internal/canvas"
	"raftarium/viz/scene/internal/facts"
	"raftarium/viz/scene/internal/plane"
	"raftarium/viz/scene/internal/words"
	"raftarium/viz/ui"
)

// outcome is the effect of a duplicate, in two lengths.
type outcome struct {
	full, brief string
	color       draw.Color
}

func (pp *Painter) outcomeOf(d *cluster.DuplicateView) outcome {
	x := d.Of
	o := outcome{full: "the retry gets the saved reply", brief: "not applied again", color: pp.Theme.OK}
	if !d.Answered {
		o.full = pp.Texts.Begin().Str("entry ").Num(uint64(x.Index)).Str(" is ").Repeat(x).End()
	}
	switch {
	case !d.Answered && x.Doubled():
		return outcome{full: o.full, brief: "applied again", color: pp.Theme.Danger}
	case pp.View.ComparesAgain(&x.Op):
		return outcome{full: "no saved result: it compares again", brief: "compared again", color: pp.Theme.Warning}
	}
	return o
}

// sessionRow returns the row of a server's session table that the duplicate x met.
func (pp *Painter) sessionRow(s *cluster.ServerView, x *cluster.Execution) string {
	if facts.SessionsOff(pp.View) {
		return "off"
	}
	t := &pp.Texts
	session := facts.SessionAt(s, x.Client)
	saved := words.Session(t, pp.View, session)
	if session != nil && slices.Contains(session.Kept, x.Seq) { // with a window, a session has several replies
		saved = words.SavedReply(t, pp.View, facts.OpID{Client: x.Client, Seq: x.Seq})
	}
	return t.Begin().Client(x.Client).Str(" ").Str(saved).End()
}

// Duplicate draws a line with the session row that a duplicate met, the outcome, and the value.
func (pp *Painter) Duplicate(d *cluster.DuplicateView, r draw.Rect) {
	const (
		widthForBrief = 440
		widthForFull  = 700
		spokenBytes   = 24
	)
	th, t := pp.Theme, &pp.Texts
	x := d.Of
	s := pp.View.Server(d.Server)
	o := pp.outcomeOf(d)
	row := pp.sessionRow(s, x)
	table := t.Begin().Server(s.ID).Str("'s session table").End()
	value, _ := facts.ValueAt(s, x.Op.Key)

	t.Begin().Str(table).Str(": ").Str(row).Str("; ").Str(o.full)
	t.Str("; ").Str(x.Op.Key).Str(" is ").Str(words.ShortValue(value, spokenBytes))
	pp.Tree.Add(ui.Node{ID: "stage/duplicate", Role: ui.RoleText, Label: "Duplicate", Value: t.End(), Rect: r})
	pp.List.Box(r, pp.Pt(5), th.Panel.Mix(o.color, 0.1), o.color, 1.25)

	shown := o.full
	switch width := r.W / pp.Pt(1); {
	case width < widthForBrief:
		table = t.Begin().Server(s.ID).Str("'s table").End()
		shown = ""
	case width < widthForFull:
		shown = o.brief
	}
	r = r.Inset(min(pp.Pt(3), (r.H-pp.Pt(17))/2))
	pp.chip(&r, table, draw.Sans, 0, th.Text)
	pp.chip(&r, row, draw.SansBold, o.color, th.OnAccent)
	pp.chip(&r, shown, draw.Sans, 0, th.Text)
	key := pp.FitEnds(x.Op.Key, draw.SansBold, canvas.Body, r.W/4)
	pp.chip(&r, t.Begin().Str(" ").Str(key).Str(" =").End(), draw.SansBold, 0, th.Text)

	pp.SetKey(x.Op.Key)
	pp.subject = facts.OpID{Client: x.Client, Seq: x.Seq}
	pp.Value("duplicate/", s, value, 0, r)
	pp.subject = facts.OpID{}
}

// chip writes a text on a ground at the left of r, and takes its room from r.
func (pp *Painter) chip(r *draw.Rect, s string, font draw.Font, fill, ink draw.Color) {
	if s == "" {
		return
	}
	box := plane.CutLeft(r, pp.Width(s, font, canvas.Body)+pp.Pt(10))
	pp.List.Rect(box, pp.Pt(3), fill)
	pp.Text(box.Center(), s, font, canvas.Body, draw.Center, ink)
}
