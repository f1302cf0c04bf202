package scene

import (
	"cmp"
	"slices"

	"raftarium/netsim/cluster"
	"raftarium/raft"
	"raftarium/viz/draw"
)

// overwritten returns the entry that a server had at an index and no longer has, or nil.
func overwritten(s *cluster.ServerView, i raft.Index) *raft.Entry {
	k, ok := slices.BinarySearchFunc(s.Overwritten, i, func(e raft.Entry, i raft.Index) int { return cmp.Compare(e.Index, i) })
	if !ok || i < s.Raft.FirstIndex() {
		return nil
	}
	if now := s.Raft.Entry(i); now != nil && now.Term == s.Overwritten[k].Term {
		return nil // a later leader restored it
	}
	return &s.Overwritten[k]
}

// rowEnd returns the last index at which a server has an entry or an overwritten entry.
func rowEnd(s *cluster.ServerView) raft.Index {
	if n := len(s.Overwritten); n > 0 {
		return max(s.Raft.Last(), s.Overwritten[n-1].Index)
	}
	return s.Raft.Last()
}

// shareCell draws an overwritten entry at the right of its successor's cell r. It returns the rest
// of the cell.
func (lt *logTable) shareCell(l *logLayout, old *raft.Entry, r draw.Rect) draw.Rect {
	w := max(lt.termWidth(lt.termText(old.Term), sizeLabel), float32(int(r.W-lt.pt(56))))
	w = min(w, float32(int(r.W*0.44)))
	lt.struck(l, old, draw.Rect{X: r.X + r.W - w, Y: r.Y, W: w, H: r.H})
	r.W -= w + 2
	return r
}

// struck draws an overwritten entry: faint and struck through. A narrow one shows only its term.
func (lt *logTable) struck(l *logLayout, e *raft.Entry, r draw.Rect) {
	color, y := lt.ink(lt.theme.Term(e.Term)), r.Center().Y
	ink := color.Mix(lt.theme.Dim, 0.4)
	lt.List.Box(r.Inset(0.5), min(4, r.H*0.25), 0, color.Fade(0.45), 1)
	if l.high >= lt.pt(textLeast) {
		ink = lt.theme.Readable(ink, lt.theme.Panel)
		lt.cellTexts(r, lt.cell(e), lt.termText(e.Term), min(lt.cellSize(l), sizeLabel), ink)
	}
	lt.List.Line(ink.Fade(0.8), 1, draw.Point{X: r.X + 2, Y: y + r.H*0.2}, draw.Point{X: r.X + r.W - 2, Y: y - r.H*0.2})
}
