package canvas

import (
	"raftarium/viz/draw"
)

// Tooltips find glossary terms by searching the finished drawing, which doesn't work for unlabelled shapes such as the
// election timer's arc. Views record those shapes as Symbols, and tooltips look them up with SymbolAt.

// SymbolKind says what a [Symbol] means.
type SymbolKind uint8

// Symbol kinds. Zero means no symbol.
const (
	TimerArc SymbolKind = iota + 1
	LeaderStar
	VoteDots
	PreVoteDots
	ClientCard
	CommitBar
	CommitNumber
	EmptyValue
	DownValue     // the dash in a crashed server's columns
	ShortValue    // a truncated value
	HiddenEntries // the arrow showing that a log continues off screen
	FoldedEntries // a column of the logs that holds several indexes
)

// Symbol is a meaningful but unlabelled shape, which needs its own tooltip.
type Symbol struct {
	Kind SymbolKind
	Rect draw.Rect
	// Ring, if not 0, limits the symbol to a ring of this width within Rect.
	Ring float32
	// Whole optionally bounds the thing that the symbol belongs to, such as its server. Tooltips must not cover it.
	Whole draw.Rect
	// Text is the full value of a ShortValue, or the indexes of FoldedEntries, such as "13 to 20".
	Text string
	// Above is the length of the draw list just after the symbol was drawn. Only later commands can cover it.
	Above int
}

// isNear reports whether p is on the symbol or within reach of it.
func (s *Symbol) isNear(p draw.Point, reach float32) bool {
	if s.Ring == 0 {
		return s.Rect.Inset(-reach).Contains(p)
	}
	depth := s.Rect.W/2 - draw.Distance(p, s.Rect.Center()) // measured inwards from the ring's outer edge
	return depth >= -reach && depth <= s.Ring+reach
}
