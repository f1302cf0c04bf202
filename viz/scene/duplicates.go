package scene

import (
	"slices"
	"sort"
	"time"

	"raftarium/netsim/cluster"
	"raftarium/raft"
	"raftarium/viz/draw"
	"raftarium/viz/ui"
)

// repeatAt returns the execution of a server's entry if that repeats an earlier entry, and the server
// has applied it. Otherwise it returns nil.
func repeatAt(v *cluster.View, s *cluster.ServerView, i raft.Index) *cluster.Execution {
	list := upTo(v.Service.Repeats, min(i, s.KV.Applied))
	if len(list) == 0 {
		return nil
	}
	if x, e := list[len(list)-1], s.Raft.Entry(i); x.Index == i && e != nil && e.Term == x.Term {
		return x
	}
	return nil
}

// upTo returns the executions up to an index.
func upTo(list []*cluster.Execution, i raft.Index) []*cluster.Execution {
	return list[:sort.Search(len(list), func(k int) bool { return list[k].Index > i })]
}

// repeat writes the outcome of a repeated entry: "skipped: a duplicate of entry 3".
func (t *texts) repeat(x *cluster.Execution) *texts {
	if x.Skipped {
		t.str("skipped")
	} else {
		t.str("not skipped")
	}
	return t.str(": a duplicate of entry ").num(uint64(x.First))
}

// duplicateShown is the virtual time for which a duplicate stays on the stage.
const duplicateShown = time.Second

// recentDuplicate returns the duplicate to show, or nil. It is gone after the next action, and once its
// client's next operation has begun or, under load, has taken effect.
func recentDuplicate(v *cluster.View, o *Options) *cluster.DuplicateView {
	d := &v.Service.Duplicate
	if d.Of == nil || o.Asking || o.Acted > d.At || v.Now.Sub(d.At) > duplicateShown || loaded(v) && !o.Labels {
		return nil
	}
	s := v.Server(d.Server)
	if s == nil || s.KV.Applied < d.Of.Index {
		return nil
	}
	if c := v.Client(d.Of.Client); c != nil && c.Busy && c.Seq > d.Of.Seq && c.Since > d.At && !loaded(v) {
		return nil
	}
	row := sessionAt(s, d.Of.Client)
	if v.Now > d.At && row != nil && row.Seq > d.Of.Seq && !slices.Contains(row.Kept, d.Of.Seq) {
		return nil
	}
	return d
}

// duplicate draws a line with the session row that a duplicate met, the outcome, and the value.
func (sv *service) duplicate(d *cluster.DuplicateView, r draw.Rect) {
	th, t, x, s := sv.theme, &sv.texts, d.Of, sv.View.Server(d.Server)
	color, outcome := th.OK, "the retry gets the saved reply"
	if !d.Answered {
		outcome = t.begin().str("entry ").num(uint64(x.Index)).str(" is ").repeat(x).end()
	}
	brief := "not applied again"
	if !d.Answered && x.Doubled() {
		color, brief = th.Danger, "applied again"
	} else if sv.View.ComparesAgain(&x.Op) {
		color, brief, outcome = th.Warning, "compared again", "no saved result: it compares again"
	}
	row := "off"
	if !sv.tableOff() {
		session := sessionAt(s, x.Client)
		saved := sv.sessionText(session)
		if session != nil && slices.Contains(session.Kept, x.Seq) { // with a window, a session has several replies
			saved = sv.replyText(operation{x.Client, x.Seq})
		}
		row = t.begin().client(x.Client).str(" ").str(saved).end()
	}
	owner := t.begin().server(s.ID).str("'s session table").end()
	value, _ := valueAt(s, x.Op.Key)
	t.begin().str(owner).str(": ").str(row).str("; ").str(outcome).str("; ").str(x.Op.Key).str(" is ").str(tailBytes(value, 24))
	sv.Tree.Add(ui.Node{ID: "stage/duplicate", Role: ui.RoleText, Label: "Duplicate", Value: t.end(), Rect: r})
	sv.List.Box(r, sv.pt(5), th.Panel.Mix(color, 0.1), color, 1.25)

	switch room := r.W / sv.pt(1); {
	case room < 440:
		owner, outcome = t.begin().server(s.ID).str("'s table").end(), ""
	case room < 700:
		outcome = brief
	}
	r = r.Inset(min(sv.pt(3), (r.H-sv.pt(17))/2))
	write := func(text string, font draw.Font, fill, ink draw.Color) {
		if text != "" {
			box := cutLeft(&r, sv.width(text, font, sv.size)+sv.pt(10))
			sv.List.Rect(box, sv.pt(3), fill)
			sv.text(box.Center(), text, font, sv.size, draw.Center, ink)
		}
	}
	write(owner, draw.Sans, 0, th.Text)
	write(row, draw.SansBold, color, th.OnAccent)
	write(outcome, draw.Sans, 0, th.Text)
	key := sv.fitEnds(x.Op.Key, draw.SansBold, sv.size, r.W/4)
	write(t.begin().str(" ").str(key).str(" =").end(), draw.SansBold, 0, th.Text)
	sv.collectWrites(x.Op.Key)
	sv.subject = operation{x.Client, x.Seq}
	sv.value("duplicate/", s, value, 0, r)
	sv.subject = operation{}
}
