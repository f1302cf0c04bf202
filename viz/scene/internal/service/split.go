package service

import (
	"cmp"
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

// This file splits a value into pieces, one for each Put or Append that wrote a part of it. It works backwards
// from the newest write, and removes the text of each write from the end of the value. For example, "AB" with the
// writes "A" and "B" loses "B" and then "A". The split ends at a Put, which replaced all earlier text, or when the
// cell is full. The remaining start of the value is shown as plain text.

// valueSplit has the input and the result of the split of one value into pieces.
type valueSplit struct {
	value    []byte
	writes   []*cluster.Execution // to the key, oldest first
	applied  raft.Index           // of the server; later writes are missing from the value
	stacked  bool                 // the client is below the token
	maxLines int

	// The results of split.
	rest  []byte // the start of the value, which has no pieces
	lines int    // the number of lines that the pieces take
	full  bool   // there are pieces, and the lines have no room for a further one
}

// splitBesideText splits a value in lines of width w. It returns the text for the start of the value, whose
// writes are unknown or have no room. That text takes room from the pieces, which may leave more text.
func (sv *service) splitBesideText(vs *valueSplit, w float32) (start string) {
	const rounds = 2 // of measuring the text and splitting again
	sv.split(vs, w)
	if len(vs.rest) == 0 {
		return ""
	}
	// Beside pieces, the text gets at most a third of the width. If the pieces fill the lines, it is only an ellipsis.
	room := w
	if len(sv.mem.pieces) > 0 {
		room /= 3
	}
	for range rounds {
		start = text.Ellipsis
		if !vs.full {
			start = sv.ValueEnd(vs.rest, draw.Sans, room*canvas.Small/canvas.Body) // ValueEnd measures in the small font
		}
		sv.split(vs, w-sv.Width(start, draw.Sans, canvas.Body)-sv.Pt(pieceGap))
	}
	return start
}

// split fills sv.mem.pieces with the last writes that fit into lines of width w, the latest first. It
// stops at a write that is not in the value, so that a faulty server shows its true value.
func (sv *service) split(vs *valueSplit, w float32) {
	const minShortened = 80 // a long piece is shortened to the rest of the last line, if that is at least so wide
	sv.mem.pieces = sv.mem.pieces[:0]
	vs.rest = vs.value
	vs.lines = 1
	vs.full = false
	room := w // the free width of the current line
	for _, x := range slices.Backward(vs.writes) {
		missing := x.Index > vs.applied
		start := len(vs.rest) - len(x.Op.Value)
		endsWithWrite := start >= 0 && string(vs.rest[start:]) == x.Op.Value
		if !missing && !endsWithWrite {
			return
		}

		p := sv.measurePiece(x, missing, w, vs.stacked)
		lastLine := vs.lines == vs.maxLines
		if p.width > room && lastLine && room >= sv.Pt(minShortened) {
			p = sv.measurePiece(x, missing, room, vs.stacked)
		}
		if p.width > room {
			if lastLine || p.width > w {
				vs.full = len(sv.mem.pieces) > 0
				return
			}
			vs.lines++
			room = w
		}

		sv.mem.pieces = append(sv.mem.pieces, p)
		room = room - p.width - sv.Pt(pieceGap)

		// A write that the server has not applied gets a piece, but is not part of its value.
		if missing {
			continue
		}
		vs.rest = vs.rest[:start]
		if x.Op.Kind != kv.Append { // this write has replaced the value, so earlier writes have left no trace
			return
		}
	}
}

// measurePiece returns the piece of a write. Its token is the written text, shortened if the piece would be wider than
// w.
func (sv *service) measurePiece(x *cluster.Execution, missing bool, w float32, stacked bool) piece {
	const longest = 400 // bytes; no line has room for more
	p := piece{Execution: x, client: sv.clientLabel(x, missing), missing: missing}
	client := sv.Width(p.client, draw.Sans, canvas.Small)
	padding := sv.Pt(9)
	beside := padding // the width of all but the token
	if !stacked && p.client != "" {
		beside += client + sv.Pt(4)
	}
	p.token = sv.FitEnds(token(words.Tail(x.Op.Value, longest)), draw.SansBold, canvas.Body, w-beside-1)
	p.width = plane.Truncate(max(sv.Width(p.token, draw.SansBold, canvas.Body)+beside, client+padding) + 1)
	return p
}

// clientLabel returns the label that names the client of a write: "C1", "C1 again" for a duplicate that took
// effect, or "C1 put" for a missing write that is no Append.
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
	return cmp.Or(strings.TrimRight(value, " "), `""`)
}
