package scene

import (
	"raftarium/viz/draw"
	"raftarium/viz/scene/internal/canvas"
)

// Symbol is a meaningful but unlabelled shape, such as a timer's arc.
type Symbol = canvas.Symbol

// SymbolKind says what a Symbol means.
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
	FoldedEntries = canvas.FoldedEntries
)

// SymbolAt returns the topmost symbol drawn since Begin that is within reach of p, or the zero Symbol.
func (s *Scratch) SymbolAt(p draw.Point, reach float32) Symbol { return s.canvas.SymbolAt(p, reach) }
