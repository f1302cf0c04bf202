package service

import (
	"slices"
	"strings"

	"raftarium/kv"
	"raftarium/netsim/cluster"
	"raftarium/raft"
	"raftarium/viz/draw"
	"raftarium/viz/internal/plane"
	"raftarium/viz/scene/internal/canvas"
	"raftarium/viz/scene/internal/words"
	"raftarium/viz/text"
)

// division has the input and the result of the split of one value into pieces.
type division struct {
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
func (sv *service) splitBesideText(l *division, w float32) (start string) {
	const rounds = 2
	sv.split(l, w)
	if len(l.rest) == 0 {
		return ""
	}
	room := w
	if len(sv.mem.pieces) > 0 {
		room /= 3
	}
	for range rounds {
		start = text.Ellipsis
		if !l.full {
			start = sv.ValueEnd(l.rest, draw.Sans, room*canvas.Small/canvas.Body)
		}
		sv.split(l, w-sv.Width(start, draw.Sans, canvas.Body)-sv.Pt(pieceGap))
	}
	return start
}

// split fills sv.mem.pieces with the last writes that fit into lines of width w, the latest first. It
// stops at a write that is not in the value, so that a faulty server shows its true value.
func (sv *service) split(l *division, w float32) {
	const minShortened = 80 // the room in the last line that a long piece still fills
	sv.mem.pieces = sv.mem.pieces[:0]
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

		p := sv.measure(x, missing, w, l.stacked)
		lastLine := l.lines == l.maxLines
		if p.width > room && lastLine && room >= sv.Pt(minShortened) {
			p = sv.measure(x, missing, room, l.stacked)
		}
		if p.width > room {
			if lastLine || p.width > w {
				l.full = len(sv.mem.pieces) > 0
				return
			}
			l.lines++
			room = w
		}
		sv.mem.pieces = append(sv.mem.pieces, p)
		room = room - p.width - sv.Pt(pieceGap)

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
func (sv *service) measure(x *cluster.Execution, missing bool, w float32, stacked bool) piece {
	const longest = 400 // bytes; no line has room for more
	p := piece{Execution: x, client: sv.clientLabel(x, missing), missing: missing}
	client := sv.Width(p.client, draw.Sans, canvas.Small)
	padding := sv.Pt(9)
	beside := padding
	if !stacked && p.client != "" {
		beside += client + sv.Pt(4)
	}
	p.token = sv.FitEnds(token(words.Tail(x.Op.Value, longest)), draw.SansBold, canvas.Body, w-beside-1)
	p.width = plane.Whole(max(sv.Width(p.token, draw.SansBold, canvas.Body)+beside, client+padding) + 1)
	return p
}

func (sv *service) clientLabel(x *cluster.Execution, missing bool) string {
	t := sv.Texts.Begin().Client(x.Client)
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
