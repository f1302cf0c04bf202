package scene

import (
	"slices"
	"sort"

	"raftarium/netsim/cluster"
	"raftarium/netsim/cluster/check"
	"raftarium/raft"
	"raftarium/viz/draw"
	"raftarium/viz/internal/rule"
	"raftarium/viz/ui"
)

// conflict returns the first index at which a log has another entry than the committed one, or 0.
// All later entries of that log conflict too (section 5.3).
func (lt *logTable) conflict(s *cluster.ServerView) raft.Index {
	ledger, r := lt.View.Ledger, &s.Raft
	if ledger == nil || lt.Options.Asking || r.Last() < r.FirstIndex() {
		return 0
	}
	first := r.FirstIndex()
	i := first + raft.Index(sort.Search(int(r.Last()+1-first), func(k int) bool {
		return ledger.CommittedTerm(first+raft.Index(k)) != r.Entry(first+raft.Index(k)).Term
	}))
	if i > r.Last() || ledger.CommittedTerm(i) == 0 {
		return 0
	}
	return i
}

const (
	doomed      = "will be overwritten"
	conflicting = "conflicts with a commit"
)

// fate describes the conflicting entries of a server. No leader repairs the log of a removed server,
// and a faulty Raft may overwrite the committed entry instead.
func (lt *logTable) fate(s *cluster.ServerView) string {
	if rule.GuaranteesHold(lt.View) && s.Standing != cluster.Outside && s.Failed == "" {
		return doomed
	}
	return conflicting
}

// logNote is a remark after the end of a log. short replaces long if that has no room.
type logNote struct {
	long, short string
	warns       bool
}

// noteOf returns the most important remark about a server's log, or the zero logNote.
func (lt *logTable) noteOf(s *cluster.ServerView, conflict raft.Index) logNote {
	v, t, last := lt.View, &lt.texts, s.Raft.Last()
	mine := s.Raft.Entry(last)
	switch {
	case v.Playback.Lacks("log"):
		return logNote{long: "the recording lacks this log"}
	case last < lt.from && last > 0 && s.Raft.Incoming.Index < lt.from && last >= s.Raft.FirstIndex():
		short := t.begin().str("‹ ends at ").num(uint64(last)).end()
		if conflict > 0 {
			return logNote{t.str(", entry ").num(uint64(conflict)).str(" ").str(lt.fate(s)).end(), short, true}
		}
		return logNote{long: short}
	case lt.Options.Asking:
		return logNote{}
	case conflict > 0 && lt.Options.Lesson && lt.Options.Subject.Index > last:
		// Without its index, the note would seem to be about the framed entry.
		return logNote{long: t.begin().str("entry ").num(uint64(conflict)).str(" ").str(lt.fate(s)).end(), warns: true}
	case conflict > 0:
		return logNote{lt.fate(s), "conflict", true}
	case !s.Up && v.Playback.Real():
		return logNote{long: "the last known log on its disk"}
	case !s.Up && v.Playback != nil:
		return logNote{long: "this log was in its memory"}
	case !starred(s) || lt.Options.hidesRoles() || mine == nil || isCommitted(v, s, last):
	case !s.Quorum:
		return logNote{"waits for a majority", "no majority", true}
	case mine.Term < s.Raft.Term && rule.GuaranteesHold(v) && !lt.Options.hidesTerms(): // section 5.4.2
		return logNote{long: t.begin().str("needs an entry of term ").num(uint64(s.Raft.Term)).str(" to commit").end()}
	}
	for i := min(lt.to, rowEnd(s)); i >= lt.from && !loaded(v); i-- {
		if x := repeatAt(v, s, i); x != nil {
			short := "duplicate"
			if x.Doubled() {
				short = "applied twice"
			}
			return logNote{t.begin().str("entry ").num(uint64(i)).str(" is ").repeat(x).end(), short, x.Doubled()}
		}
	}
	if s.Standing == cluster.Learner && !promoted(s) {
		return logNote{long: "learner"}
	}
	return logNote{}
}

// rowNote writes a note into the free slots from an index on, in two lines if it needs them and the
// row is high. It returns the number of slots that the note takes.
func (lt *logTable) rowNote(n logNote, from raft.Index, y float32) raft.Index {
	if n.long == "" || from > lt.to {
		return 0
	}
	r, font, color, indent := lt.span(from, lt.to, y), draw.Sans, lt.theme.Dim, lt.pt(4)
	if n.warns {
		font, color = draw.SansBold, lt.theme.Warning
	}
	for _, s := range [...]string{n.long, n.short} {
		lines, w := [2]string{s}, lt.width(s, font, sizeNote)
		for i := 0; i < len(s) && lt.high >= lt.pt(stackedHigh) && lt.width(s, font, sizeNote) > r.W-indent; i++ {
			if s[i] != ' ' {
				continue
			}
			if both := max(lt.width(s[:i], font, sizeNote), lt.width(s[i+1:], font, sizeNote)); both < w {
				lines, w = [2]string{s[:i], s[i+1:]}, both
			}
		}
		if s == "" || w > r.W-indent {
			continue
		}
		at, size := draw.Point{X: r.X + indent, Y: y + lt.high/2}, float32(sizeNote)
		if lt.high >= lt.pt(40) {
			size = max(min(float32(int(size*(r.W-indent)/w)), 14), size)
		}
		ground := lt.textRect(at, w*size/sizeNote, size, draw.Left)
		if lines[1] != "" {
			ground.Y -= ground.H / 2
			ground.H *= 2
		}
		ground.X, ground.W = r.X-lt.gap/2-1, ground.W+2*indent+lt.gap
		if from-1 == lt.Options.Subject.Index { // the frame ends before the note
			ground.W = 0
		}
		ground.Y, ground.H = ground.Y-indent, ground.H+2*indent
		lt.interruptFrame(ground.Intersect(draw.Rect{X: ground.X, Y: y, W: ground.W, H: lt.high}))
		if lines[1] != "" {
			at.Y -= lt.pt(size * 0.65)
			lt.text(draw.Point{X: at.X, Y: at.Y + lt.pt(size*1.3)}, lines[1], font, size, draw.Left, color)
		}
		lt.text(at, lines[0], font, size, draw.Left, color)
		return raft.Index((indent+w*size/sizeNote+lt.gap)/lt.Pitch) + 1
	}
	return 0
}

// logMarks is a set of the marks in the logs.
type logMarks uint16

const (
	markSolid logMarks = 1 << iota
	markDashed
	markTick
	markNoOp
	markConflict
	markStruck
	markSkipped
	markDoubled
	markMatch
	markNext
	markHatched // last, because it comes and goes quickly
)

// legendLine is the height of a line of the legend.
const legendLine = 21

// legend names the violated properties, and explains the marks in use, as far as r has room.
func (lt *logTable) legend(r draw.Rect) {
	th, k := lt.theme, lt.pt(1)
	if r.W >= lt.pt(560) {
		cutLeft(&r, lt.Cells.X-r.X)
	}
	at := draw.Point{X: r.X, Y: r.Y + lt.pt(legendLine/2)}
	if belowBadge := lt.badge.Y + lt.badge.H + 10*k; lt.underBadge(r) && belowBadge+8*k <= r.Y+r.H {
		at.Y = belowBadge
	}
	// item writes a label, and returns the place of its mark.
	item := func(label string, font draw.Font, ink draw.Color) (draw.Rect, bool) {
		w := lt.width(label, font, sizeNote) + 18*k
		if at.X+w > r.X+r.W && at.X > r.X {
			at = draw.Point{X: r.X, Y: at.Y + lt.pt(legendLine)}
		}
		if at.Y+8*k > r.Y+r.H || w > r.W {
			return draw.Rect{}, false
		}
		mark := draw.Rect{X: at.X, Y: at.Y - 6*k, W: 12 * k, H: 12 * k}
		at.X += w + 16*k
		if lt.underBadge(draw.Rect{X: r.X, Y: at.Y - 6*k, W: r.W, H: 12 * k}) { // a part of a line would make no sense
			return draw.Rect{}, false
		}
		lt.text(draw.Point{X: mark.X + 18*k, Y: at.Y}, label, font, sizeNote, draw.Left, ink)
		return mark, true
	}
	if list := lt.View.Verdict.Violations; len(list) > 0 && !lt.Options.hidesTools() && !lt.Options.InTurns {
		line := lt.texts.begin().str("Violation: ").str(string(list[0].Property)).end()
		for i := 1; i < min(len(list), 8); i++ {
			name := string(list[i].Property)
			listed := slices.ContainsFunc(list[:i], func(v check.Violation) bool { return v.Property == list[i].Property })
			if !listed && lt.width(line, draw.SansBold, sizeNote)+lt.width(name, draw.SansBold, sizeNote) < r.W-30*k {
				line = lt.texts.str(", ").str(name).end()
			}
		}
		if m, ok := item(lt.fit(line, draw.SansBold, sizeNote, r.W-19*k), draw.SansBold, th.Danger); ok {
			lt.causeBadge(m.Center(), 7*k)
			lt.Tree.Add(ui.Node{ID: "logs/violation", Role: ui.RoleText, Label: line, Rect: draw.Rect{X: m.X, Y: m.Y, W: r.W, H: m.H}})
		}
	}
	labels := [...]string{"server knows it is committed", "not yet", "committed in the cluster", "no-op", conflicting, "overwritten",
		"skipped duplicate", "applied twice", "", "", "not on disk yet"}
	if lt.seer != nil {
		labels[8] = lt.texts.begin().str("matchIndex of ").server(lt.seer.ID).end()
		labels[9] = "nextIndex"
	}
	if lt.marks&markSolid == 0 {
		labels[1] = "not known to be committed"
	}
	for i, label := range labels {
		if lt.marks&(1<<i) == 0 {
			continue
		}
		if m, ok := item(label, draw.Sans, th.Dim); ok {
			lt.legendMark(1<<i, m)
		}
	}
}

func (lt *logTable) legendMark(mark logMarks, r draw.Rect) {
	th, k, c := lt.theme, lt.pt(1), r.Center()
	switch mark {
	case markSolid:
		lt.List.Rect(r, 2*k, th.Dim)
	case markDashed:
		lt.List.DashedBox(r, 2*k, 0, th.Dim, 1.25*k, 3*k, 2*k)
	case markTick:
		if lt.underlined {
			lt.List.Rect(draw.Rect{X: r.X, Y: c.Y - k, W: r.W, H: 2 * k}, 1, th.OK)
		} else {
			draw.Check(lt.List, c, 6*k, th.OK)
		}
	case markNoOp:
		lt.List.Circle(draw.Point{X: c.X + 3*k, Y: c.Y}, 1.5*k, th.Text, 0, 0)
	case markConflict:
		lt.List.Box(r, 2*k, 0, th.Warning, 2*k)
	case markStruck:
		lt.List.Box(r, 2*k, 0, th.Dim.Fade(0.5), 1)
		lt.List.Line(th.Dim, k, draw.Point{X: r.X, Y: c.Y + 3*k}, draw.Point{X: r.X + r.W, Y: c.Y - 3*k})
	case markSkipped:
		lt.List.Box(r, 2*k, 0, th.Dim, 1.5*k)
	case markDoubled:
		lt.List.Rect(r, 2*k, th.Danger)
	case markMatch:
		lt.List.Line(lt.progressInk(), 2*k, draw.Point{X: r.X, Y: c.Y}, c)
		lt.List.Circle(draw.Point{X: c.X + 2*k, Y: c.Y}, 4*k, lt.progressInk(), 0, 0)
	case markNext:
		draw.ArrowHead(lt.List, c, draw.Point{Y: -1}, 10*k, lt.progressInk())
	case markHatched:
		lt.hatch(r, th.Text)
		lt.List.Box(r, 2*k, 0, th.Dim.Fade(0.5), 1)
	}
}
