package logs

import (
	"slices"

	"raftarium/raft"
)

// slicesPerFold is the number of slices that a fold has in each row.
const slicesPerFold = 3

// indexColumn is the inclusive range of indexes in one column. It's a fold if it holds more than one.
type indexColumn struct{ first, last raft.Index }

func (c indexColumn) isFold() bool { return c.last > c.first }

func (c indexColumn) has(i raft.Index) bool { return c.first <= i && i <= c.last }

// slices returns the indexes that a fold's slices stand for. A fold of two entries has its first one twice.
func (c indexColumn) slices() [slicesPerFold]raft.Index {
	return [slicesPerFold]raft.Index{c.first, c.first + (c.last-c.first)/2, c.last}
}

// slicesBefore returns how many of the column's slices stand for indexes before i.
func (c indexColumn) slicesBefore(i raft.Index) (n int) {
	for _, index := range c.slices() {
		if index < i {
			n++
		}
	}
	return n
}

// maxFolds is the most folds in one table. The list has a fixed size so that drawing doesn't allocate.
const maxFolds = 8

// columnMap assigns the visible indexes to columns. Each index gets its own column, unless it's in a fold.
//
// For example, the indexes 10 to 26 with a fold from 13 to 20 take ten columns:
//
//	10  11  12  ⋯  21  22  23  24  25  26
type columnMap struct {
	firstShown, lastShown raft.Index // visible indexes, inclusive; lastShown may be past every log's end

	// The folds are in ascending order. Each has at least two indexes, and an ordinary column on both sides.
	foldList  [maxFolds]indexColumn
	foldCount int
}

func (m *columnMap) folds() []indexColumn { return m.foldList[:m.foldCount] }

// columnOf returns the column that holds index i.
func (m *columnMap) columnOf(i raft.Index) indexColumn {
	for _, fold := range m.folds() {
		if fold.has(i) {
			return fold
		}
	}
	return indexColumn{first: i, last: i}
}

func (m *columnMap) isFolded(i raft.Index) bool { return m.columnOf(i).isFold() }

// hasCell reports whether index i is in view and has its own column.
func (m *columnMap) hasCell(i raft.Index) bool {
	return m.firstShown <= i && i <= m.lastShown && !m.isFolded(i)
}

// cellFrom returns the first index from i on that isn't folded. Loops over the visible cells must advance with it,
// because a fold can hold most of a long log.
func (m *columnMap) cellFrom(i raft.Index) raft.Index {
	if column := m.columnOf(i); column.isFold() {
		return column.last + 1
	}
	return i
}

// columnsBefore returns the number of columns to the left of the one that holds index i.
func (m *columnMap) columnsBefore(i raft.Index) raft.Index {
	n := i - m.firstShown
	for _, fold := range m.folds() {
		if i > fold.first {
			n -= min(i, fold.last) - fold.first
		}
	}
	return n
}

// columnCount returns the number of columns. A fold counts as one.
func (m *columnMap) columnCount() int { return int(m.columnsBefore(m.lastShown + 1)) }

// withCell returns a copy of m in which index i has its own column. If i was before the view, the indexes in between
// become a new fold. If it was in a fold, that fold splits. ok is false if that would exceed maxFolds.
func (m *columnMap) withCell(i raft.Index) (wider columnMap, ok bool) {
	var buffer [maxFolds + 2]indexColumn
	folds := buffer[:0]
	if i < m.firstShown {
		folds = append(folds, indexColumn{first: i + 1, last: m.firstShown - 1})
	}
	for _, fold := range m.folds() {
		if fold.has(i) {
			folds = append(folds, indexColumn{first: fold.first, last: i - 1}, indexColumn{first: i + 1, last: fold.last})
		} else {
			folds = append(folds, fold)
		}
	}
	// A single entry is never folded, because it fits in the same column.
	folds = slices.DeleteFunc(folds, func(c indexColumn) bool { return !c.isFold() })

	wider = columnMap{firstShown: min(i, m.firstShown), lastShown: m.lastShown}
	wider.foldCount = copy(wider.foldList[:], folds)
	return wider, len(folds) <= maxFolds
}
