package canvas

import (
	"raftarium/viz/draw"
	"raftarium/viz/internal/plane"
)

// A tooltip finds the words of the glossary in the finished drawing. A shape without a word, such as the arc of an
// election timer, cannot be found in that way. So the view that draws such a shape records it as a Symbol, and the
// tooltip asks SymbolAt.

// SymbolKind is the meaning of a [Symbol].
type SymbolKind uint8

// The kinds of symbols. The zero kind is no symbol.
const (
	TimerArc SymbolKind = iota + 1
	LeaderStar
	VoteDots
	PreVoteDots
	ClientCard
	CommitBar
	CommitNumber
	EmptyValue
	DownValue     // the dash in the columns of a crashed server
	ShortValue    // a value of which only a part has room
	HiddenEntries // the arrow at a side of a log that continues there
)

// Symbol is a shape that has a meaning but no word, so that it needs a tooltip of its own.
type Symbol struct {
	Kind SymbolKind
	Rect draw.Rect
	// Ring, if not 0, limits the symbol to a ring of this width within Rect.
	Ring float32
	// Whole is the rectangle of the thing to which the symbol belongs, such as its server, or empty. A tooltip
	// must not cover it.
	Whole draw.Rect
	// Text is the value that a ShortValue stands for.
	Text string
	// Above is the length of the draw list just after the symbol was drawn. Only the commands from there on can
	// cover it.
	Above int
}

// reaches reports whether p is on the symbol, or at most reach points away from it.
func (s *Symbol) reaches(p draw.Point, reach float32) bool {
	if s.Ring == 0 {
		return s.Rect.Inset(-reach).Contains(p)
	}
	depth := s.Rect.W/2 - plane.Distance(p, s.Rect.Center()) // from the outer edge of the ring inwards
	return depth >= -reach && depth <= s.Ring+reach
}
