package scene

import (
	"slices"
	"strings"

	"raftarium/netsim/cluster"
	"raftarium/raft"
	"raftarium/viz/draw"
)

// AboutProgress reports whether the text of a scenario speaks of nextIndex or matchIndex, apart from
// its comments.
func AboutProgress(scenario string) bool {
	return mentions(scenario, "nextIndex") || mentions(scenario, "matchIndex")
}

// mentions reports whether a line of a scenario that is no comment contains a phrase.
func mentions(scenario, phrase string) bool {
	for line := range strings.Lines(scenario) {
		if !strings.HasPrefix(line, "#") && strings.Contains(line, phrase) {
			return true
		}
	}
	return false
}

// The room below a row for the marks of matchIndex and nextIndex, at scale 1.
const (
	progressLabelled = 32 // with their numbers
	progressPlain    = 11
	progressThin     = 5
)

// chooseSeer sets the leader whose matchIndex and nextIndex show. It reports whether the rows need room
// for them, which a lesson keeps while it has no leader.
func (lt *logTable) chooseSeer() bool {
	v, o := lt.View, &lt.Options
	if o.Answer != nil || v.Playback.Lacks("matchIndex") || v.Playback.Lacks("nextIndex") {
		return false
	}
	if s := v.Server(o.Selected.Server); o.Selected.Kind == Server && !o.Still && s != nil && starred(s) {
		lt.seer = s
	} else if o.Progress {
		lt.seer = v.Leader()
	}
	return o.Progress || lt.seer != nil
}

// reserveProgress takes the room of the marks from the cells of a row.
func (lt *logTable) reserveProgress() {
	switch {
	case lt.row >= lt.pt(progressLabelled+stackedHigh+4):
		lt.below = lt.pt(progressLabelled)
	case lt.row >= lt.pt(progressPlain+20):
		lt.below = lt.pt(progressPlain)
	case lt.row >= lt.pt(progressThin+13):
		lt.below = lt.pt(progressThin)
	}
	lt.high = float32(int(min(lt.high, lt.row-lt.below)))
}

// progressOf returns the seer's record of a server, or nil.
func (lt *logTable) progressOf(s *cluster.ServerView) *raft.PeerStatus {
	if lt.seer == nil {
		return nil
	}
	peers := lt.seer.Raft.Peers
	if k := slices.IndexFunc(peers, func(p raft.PeerStatus) bool { return p.ID == s.ID }); k >= 0 {
		return &peers[k]
	}
	return nil
}

// progressInk returns the colour of the marks.
func (lt *logTable) progressInk() draw.Color {
	th := lt.theme
	return th.Readable(th.Term(lt.seer.Raft.Term).Mix(th.Text, 0.25), th.Background)
}

// progress draws, below the row at y, a line up to the end of the entry at matchIndex, and a triangle
// at nextIndex. Only a visible place has the dot of the line. A triangle for a place beyond the visible
// ones points there.
func (lt *logTable) progress(s *cluster.ServerView, y float32) {
	p := lt.progressOf(s)
	if p == nil {
		return
	}
	lt.marks |= markMatch | markNext
	ink, gap := lt.progressInk(), lt.row-lt.high
	size := min(max(gap*0.8, lt.pt(6)), lt.pt(11))
	y += lt.high + min(gap*0.4, lt.pt(9))
	start := lt.x(lt.from)

	match := draw.Point{X: start, Y: y}
	if p.Match >= lt.from {
		match.X = lt.x(min(p.Match, lt.to)+1) - lt.gap - size*0.4
		lt.List.Line(ink, max(size/4, 1.5), draw.Point{X: start, Y: y}, match)
	}
	if p.Match+1 >= lt.from && p.Match <= lt.to {
		lt.List.Circle(match, size*0.4, ink, 0, 0)
	}

	next, direction := draw.Point{X: start - size, Y: y}, draw.Point{X: -1}
	switch {
	case p.Next > lt.to:
		next.X, direction = lt.x(lt.to+1)+size/2, draw.Point{X: 1}
	case p.Next >= lt.from:
		next.X, direction = lt.span(p.Next, p.Next, y).Center().X, draw.Point{Y: -1}
	}
	draw.ArrowHead(lt.List, next, direction, size, ink)
	if lt.below >= lt.pt(progressLabelled) {
		lt.progressLabels(p, match.X, next.X, y+lt.pt(14))
	}
}

// progressLabels writes the numbers below the marks, which are at matchX and nextX.
func (lt *logTable) progressLabels(p *raft.PeerStatus, matchX, nextX, y float32) {
	match := lt.texts.begin().str("match ").num(uint64(p.Match)).end()
	next := lt.texts.begin().str("next ").num(uint64(p.Next)).end()
	matchW, nextW, space := lt.width(match, draw.Sans, sizeNote), lt.width(next, draw.Sans, sizeNote), lt.pt(8)
	nextLeft := min(max(nextX-nextW/2, lt.left), lt.right-nextW)
	matchLeft := max(matchX+lt.pt(4)-matchW, lt.left)
	switch {
	case nextX > matchX:
		nextLeft = max(nextLeft, matchLeft+matchW+space)
	case matchLeft < nextLeft+nextW+space:
		matchLeft = nextLeft + nextW + space
	}
	label := func(text string, x, w float32) {
		at := draw.Point{X: x, Y: y}
		lt.interruptFrame(draw.Rect{X: x - lt.pt(2), Y: y - lt.pt(7), W: w + lt.pt(4), H: lt.pt(14)})
		lt.text(at, text, draw.Sans, sizeNote, draw.Left, lt.progressInk())
	}
	label(match, matchLeft, matchW)
	label(next, nextLeft, nextW)
}
