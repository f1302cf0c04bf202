package scene

import (
	"raftarium/viz/draw"
	"raftarium/viz/scene/internal/canvas"
)

// Symbol is a shape that has a meaning but no word, such as the arc of a timer.
type Symbol = canvas.Symbol

// SymbolKind is the meaning of a Symbol.
type SymbolKind = canvas.SymbolKind

// The kinds of symbols.
const (
	TimerArc      = canvas.TimerArc
	LeaderStar    = canvas.LeaderStar
	VoteDots      = canvas.VoteDots
	PreVoteDots   = canvas.PreVoteDots
	ClientCard    = canvas.ClientCard
	CommitBar     = canvas.CommitBar
	CommitNumber  = canvas.CommitNumber
	EmptyValue    = canvas.EmptyValue
	DownValue     = canvas.DownValue
	ShortValue    = canvas.ShortValue
	HiddenEntries = canvas.HiddenEntries
)

// SymbolAt returns the topmost symbol within a distance of p that was drawn since Begin, or the zero Symbol.
func (s *Scratch) SymbolAt(p draw.Point, reach float32) Symbol { return s.canvas.SymbolAt(p, reach) }
