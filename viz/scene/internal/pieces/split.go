package pieces

import (
	"slices"
	"strings"

	"raftarium/kv"
	"raftarium/netsim/cluster"
	"raftarium/raft"
	"raftarium/viz/draw"
	"raftarium/viz/scene/internal/canvas"
	"raftarium/viz/scene/internal/plane"
	"raftarium/viz/scene/internal/words"
	"raftarium/viz/text"
)

// layout is the division of one value into pieces.
type layout struct {
	value    []byte
	writes   []*cluster.Execution
	applied  raft.Index // of the server; later writes are missing from the value
	stacked  bool       // the client is below the token
	maxLines int

	// The results of split.
	rest  []byte // the start of the value, which has no pieces
	lines int
	full  bool // the lines have no room for a further piece
}

// splitBesideText splits a value in lines of width w. It returns the text for the start of the value, whose
// writes are unknown or have no room. That text takes room from the pieces, which may leave more text.
func (pp *Painter) splitBesideText(l *layout, w float32) (start string) {
	const rounds = 2
	pp.split(l, w)
	if len(l.rest) == 0 {
		return ""
	}
	room := w
	if len(pp.pieces) > 0 {
		room /= 3
	}
	for range rounds {
		start = text.Ellipsis
		if !l.full {
			start = pp.ValueEnd(l.rest, draw.Sans, room*canvas.Small/canvas.Body)
		}
		pp.split(l, w-pp.Width(start, draw.Sans, canvas.Body)-pp.Pt(gap))
	}
	return start
}

// split fills pp.pieces with the last writes that fit into lines of width w, the latest first. It
// stops at a write that is not in the value, so that a faulty server shows its true value.
func (pp *Painter) split(l *layout, w float32) {
	const minShortened = 80 // the room in the last line that a long piece still fills
	pp.pieces = pp.pieces[:0]
	l.rest = l.value
	l.lines = 1
	l.full = false
	room := w
	for _, x := range slices.Backward(l.writes) {
		missing := x.Index > l.applied
		start := len(l.rest) - len(x.Op.Value)
		endsWithWrite := start >= 0 && string(l.rest[start:]) == x.Op.Value
		if !missing && !endsWithWrite {
			return
		}

		p := pp.measure(x, missing, w, l.stacked)
		lastLine := l.lines == l.maxLines
		if p.width > room && lastLine && room >= pp.Pt(minShortened) {
			p = pp.measure(x, missing, room, l.stacked)
		}
		if p.width > room {
			if lastLine || p.width > w {
				l.full = len(pp.pieces) > 0
				return
			}
			l.lines++
			room = w
		}
		pp.pieces = append(pp.pieces, p)
		room = room - p.width - pp.Pt(gap)

		if missing {
			continue
		}
		l.rest = l.rest[:start]
		if x.Op.Kind != kv.Append {
			return
		}
	}
}

// measure returns the piece of a write. It shortens a token that is wider than w.
func (pp *Painter) measure(x *cluster.Execution, missing bool, w float32, stacked bool) piece {
	const longest = 400 // bytes; no line has room for more
	p := piece{Execution: x, client: pp.clientLabel(x, missing), missing: missing}
	client := pp.Width(p.client, draw.Sans, canvas.Small)
	padding := pp.Pt(9)
	beside := padding
	if !stacked && p.client != "" {
		beside += client + pp.Pt(4)
	}
	p.token = pp.FitEnds(token(words.Tail(x.Op.Value, longest)), draw.SansBold, canvas.Body, w-beside-1)
	p.width = plane.Whole(max(pp.Width(p.token, draw.SansBold, canvas.Body)+beside, client+padding) + 1)
	return p
}

func (pp *Painter) clientLabel(x *cluster.Execution, missing bool) string {
	t := pp.Texts.Begin().Client(x.Client)
	switch {
	case x.Doubled():
		t.Str(" again")
	case missing && x.Op.Kind != kv.Append:
		t.Str(" put") // it will replace the pieces before it
	}
	return t.End()
}

// token returns a value without the trailing space that separates appended values. It returns
// quotes for an empty value.
func token(value string) string {
	if v := strings.TrimRight(value, " "); v != "" {
		return v
	}
	return `""`
}
