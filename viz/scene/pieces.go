package scene

import (
	"bytes"
	"slices"
	"strings"
	"unicode/utf8"

	"raftarium/kv"
	"raftarium/netsim/cluster"
	"raftarium/raft"
	"raftarium/viz/draw"
	"raftarium/viz/text"
	"raftarium/viz/ui"
)

// piece is the part of a value that one Put or Append wrote.
type piece struct {
	*cluster.Execution
	token, client string
	width         float32
	missing       bool // the server has not applied it yet
}

// collectWrites lists the known writes to a key in sv.writes.
func (sv *service) collectWrites(key string) {
	sv.writes = sv.writes[:0]
	for _, x := range sv.View.Service.Executions {
		if x.Wrote() && x.Op.Key == key {
			sv.writes = append(sv.writes, x)
		}
	}
}

// Heights of a piece: with its client beside the token, and below it.
const (
	pieceFlat    = 22
	pieceStacked = 32
	pieceGap     = 3
)

// value draws a server's value as pieces of sv.writes, and after them the pieces up to index latest
// that the server lacks. If not all have room, it draws the last ones. prefix starts the IDs of their
// nodes.
func (sv *service) value(prefix string, s *cluster.ServerView, value []byte, latest raft.Index, r draw.Rect) {
	th, gap := sv.theme, sv.pt(pieceGap)
	high := min(r.H, sv.pt(pieceFlat))
	stacked := r.H >= sv.pt(pieceStacked)
	if stacked {
		high = min(r.H, sv.pt(pieceStacked+6))
	}
	lines := max(int((r.H+gap)/(high+gap)), 1)
	writes := upTo(sv.writes, max(latest, s.KV.Applied))
	if own := upTo(writes, s.KV.Applied); float32(len(writes)-len(own))*sv.pt(56) > r.W*float32(lines) {
		// So many missing pieces would hide the value.
		lacks := sv.texts.begin().str("lacks ").num(uint64(len(writes) - len(own))).end()
		if all := sv.View.Service.Executions; len(upTo(all, s.KV.Applied+1)) == 0 { // older writes may be forgotten
			lacks = sv.texts.str("+").end()
		}
		sv.text(draw.Point{X: r.X + r.W, Y: r.Center().Y}, lacks, draw.Sans, sv.small, draw.Right, th.Warning)
		writes, r.W = own, r.W-sv.width(lacks, draw.Sans, sv.small)-2*gap
	}
	// The start of the value is plain text if its writes are unknown.
	rest, used, full := sv.split(value, writes, s.KV.Applied, r.W, lines, stacked)
	if len(rest) > 0 {
		start, room := text.Ellipsis, r.W
		if len(sv.pieces) > 0 {
			room /= 3
		}
		for range 2 { // the text takes room from the pieces, which may leave more text
			start = text.Ellipsis
			if !full {
				start = sv.valueEnd(rest, draw.Sans, room*sizeNote/sv.size)
			}
			rest, used, full = sv.split(value, writes, s.KV.Applied, r.W-sv.width(start, draw.Sans, sv.size)-gap, lines, stacked)
		}
		y := r.Center().Y - float32(used-1)*(high+gap)/2
		sv.text(draw.Point{X: r.X, Y: y}, start, draw.Sans, sv.size, draw.Left, th.Text)
		cutLeft(&r, sv.width(start, draw.Sans, sv.size)+gap)
	}
	at := draw.Rect{X: r.X, Y: r.Center().Y - (float32(used)*(high+gap)-gap)/2, H: high}
	for _, p := range slices.Backward(sv.pieces) {
		if at.W = p.width; at.X+at.W > r.X+r.W+0.5 {
			at.X, at.Y = r.X, at.Y+high+gap
		}
		sv.piece(prefix, s, &p, at, stacked)
		at.X += at.W + gap
	}
}

// split fills sv.pieces with the last writes that fit into lines of width w, the latest first. It
// stops at a write that is not in the value, so that a faulty server shows its true value. It returns
// the start of the value that has no pieces, the number of lines, and whether these are full.
func (sv *service) split(value []byte, writes []*cluster.Execution, applied raft.Index, w float32, lines int, stacked bool) (rest []byte, used int, full bool) {
	sv.pieces, used = sv.pieces[:0], 1
	room := w
	for _, x := range slices.Backward(writes) {
		start, missing := len(value)-len(x.Op.Value), x.Index > applied
		if !missing && (start < 0 || string(value[start:]) != x.Op.Value) {
			break
		}
		p := sv.measure(x, missing, w, stacked)
		if p.width > room && used == lines && room >= sv.pt(80) { // a long piece fills the rest
			p = sv.measure(x, missing, room, stacked)
		}
		if p.width > room {
			if used == lines || p.width > w {
				return value, used, len(sv.pieces) > 0
			}
			used, room = used+1, w
		}
		sv.pieces, room = append(sv.pieces, p), room-p.width-sv.pt(pieceGap)
		if missing {
			continue
		}
		value = value[:start]
		if x.Op.Kind != kv.Append {
			break
		}
	}
	return value, used, false
}

// measure returns the piece of a write. It shortens a token that is wider than w.
func (sv *service) measure(x *cluster.Execution, missing bool, w float32, stacked bool) piece {
	const longest = 400 // bytes; no line has room for more
	t := sv.texts.begin().client(x.Client)
	if x.Doubled() {
		t.str(" again")
	} else if missing && x.Op.Kind != kv.Append {
		t.str(" put") // it will replace the pieces before it
	}
	p := piece{Execution: x, client: t.end(), missing: missing}
	if sv.subject.client != 0 && sv.subject != (operation{x.Client, x.Seq}) {
		p.client = ""
	}
	client, around := sv.width(p.client, draw.Sans, sv.small), sv.pt(9)
	if !stacked && p.client != "" {
		around += client + sv.pt(4)
	}
	p.token = sv.fitEnds(shown(end(x.Op.Value, longest)), draw.SansBold, sv.size, w-around-1)
	p.width = float32(int(max(sv.width(p.token, draw.SansBold, sv.size)+around, client+sv.pt(9)) + 1))
	return p
}

func (sv *service) piece(prefix string, s *cluster.ServerView, p *piece, r draw.Rect, stacked bool) {
	th, t, radius := sv.theme, &sv.texts, sv.pt(4)
	ink, faint := th.Dim, th.Dim
	t.begin().shortOp(&p.Op).str(" of ").client(p.Client).str(" #").num(p.Seq).str(", entry ").num(uint64(p.Index))
	switch {
	case p.missing:
		sv.List.DashedBox(r, radius, 0, th.Warning, 1, 3, 3)
		t.str(", not applied yet")
	case p.Doubled():
		ink, faint = th.OnAccent, th.OnAccent
		sv.List.Rect(r, radius, th.Danger)
		t.str(", ").repeat(p.Execution)
	default: // like its log cell
		ink, faint = th.OnTerm, th.OnTerm
		sv.List.Rect(r, radius, th.Term(p.Term))
	}
	words, c := t.end(), r.Center()
	if stacked {
		sv.text(draw.Point{X: c.X, Y: r.Y + r.H*0.29}, p.token, draw.SansBold, sv.size, draw.Center, ink)
		sv.text(draw.Point{X: c.X, Y: r.Y + r.H*0.74}, p.client, draw.Sans, sv.small, draw.Center, faint)
	} else {
		sv.text(draw.Point{X: r.X + sv.pt(5), Y: c.Y}, p.token, draw.SansBold, sv.size, draw.Left, ink)
		sv.text(draw.Point{X: r.X + r.W - sv.pt(4), Y: c.Y}, p.client, draw.Sans, sv.small, draw.Right, faint)
	}
	sv.highlight(operation{p.Client, p.Seq}, r, radius)
	sv.node(ThingOperation(p.Client, p.Seq), ui.Node{
		ID:    t.begin().str(prefix).num(uint64(s.ID)).str("/").num(uint64(p.Index)).end(),
		Label: t.begin().str("Piece on ").server(s.ID).end(), Value: words, Rect: r,
	})
}

// mostApplied returns the server with the highest applied index, or the first of several.
func mostApplied(v *cluster.View) *cluster.ServerView {
	var best *cluster.ServerView
	for i := range v.Servers {
		s := &v.Servers[i]
		if best == nil || s.Up && (!best.Up || s.KV.Applied > best.KV.Applied) {
			best = s
		}
	}
	return best
}

// valueAt returns a server's value for a key. The keys are sorted.
func valueAt(s *cluster.ServerView, key string) (value []byte, ok bool) {
	i, ok := findKey(s, key)
	if !ok {
		return nil, false
	}
	return s.KV.Keys[i].Value, true
}

// findKey returns the position of a key in a server's store, and whether it is there.
func findKey(s *cluster.ServerView, key string) (int, bool) {
	return slices.BinarySearchFunc(s.KV.Keys, key, func(e kv.KeyValue, k string) int { return strings.Compare(e.Key, k) })
}

// keyInColumn returns the k-th key of the table. The table begins with x, the key of the buttons,
// because the keys of a load would push it out of view.
func keyInColumn(s *cluster.ServerView, k int) *kv.KeyValue {
	if first, ok := findKey(s, "x"); ok {
		k = (first + k) % len(s.KV.Keys)
	}
	return &s.KV.Keys[k]
}

// valueEnd returns the longest end of a value that fits into w. Appends change the end.
func (cv *canvas) valueEnd(value []byte, font draw.Font, w float32) string {
	size := cv.pt(sizeNote)
	dots := text.Advance(font, size, '…')
	used, kept := float32(0), len(value) // the width beside the ellipsis
	for from := len(value); from > 0; {
		r, n := utf8.DecodeLastRune(value[:from])
		if used += text.Advance(font, size, r); used > w {
			return cv.texts.begin().str(text.Ellipsis).bytes(value[wordStart(value, kept):]).end()
		}
		from -= n
		if used+dots <= w {
			kept = from
		}
	}
	return cv.texts.begin().bytes(value).end()
}

// wordStart returns the start of the first whole word after from. It returns from if more than half
// of the rest would be lost.
func wordStart(value []byte, from int) int {
	if from == 0 || value[from-1] == ' ' {
		return from
	}
	if sp := bytes.IndexByte(value[from:], ' '); sp >= 0 && 2*sp <= len(value)-from {
		return from + sp // include the space, which separates the word from the ellipsis
	}
	return from
}
