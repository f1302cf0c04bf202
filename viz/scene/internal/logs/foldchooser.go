package logs

import "raftarium/raft"

// minFoldColumns is enough for one old entry, a fold and the newest entry.
const minFoldColumns = 3

// foldChooser shares out the columns of logs that are too long for the table, so that the places where they differ stay
// in view along with their newest entries. Whatever lies between those places is folded.
//
// For example, take ten columns, logs that end at 26, and a cut-off follower whose log ends at 11. The newest five
// entries come first. Index 11 takes two more columns, one of them for the fold after it. Then come a sixth new entry,
// and the neighbours 12 and 10:
//
//	10  11  12  ⋯  21  22  23  24  25  26
type foldChooser struct {
	extent  extent
	columns int // at least minFoldColumns, and fewer than extent.entries()
	newest  int // how many of the newest entries outrank the neighbours of the places

	differences differences
	selected    raft.Index // the selected cell's index, or 0
	subject     raft.Index // the overwritten entry that the caption is about, or 0
	// The latest overwrite is in one of these fields. It's recent until the user's next action, and from then on it
	// gives way to the present, or a phone would never again have room for a burst or a lagging log.
	recentOverwrite, olderOverwrite difference

	result columnMap
}

// choose hands out the columns in order of importance, each only if it fits. The result uses them all.
func (c *foldChooser) choose() columnMap {
	c.result = columnMap{firstShown: c.extent.last, lastShown: c.extent.last}
	conflicts, ends := c.differences.conflicts(), c.differences.ends()

	c.showNewest(c.columns / 2)
	c.show(c.selected)
	c.show(c.recentOverwrite.from)
	c.show(c.subject)

	for _, conflict := range conflicts {
		c.show(conflict.from)
	}
	c.show(c.recentOverwrite.to)
	for _, end := range ends {
		c.show(end.to)
	}
	c.showNewest(c.newest)

	for _, conflict := range conflicts {
		c.showBefore(conflict.from) // the last entry that the logs share
	}
	for _, end := range ends {
		c.showAfter(end.to) // the first entry that the log lacks
	}
	c.showBefore(c.recentOverwrite.from)
	c.showAll(c.recentOverwrite)
	for _, conflict := range conflicts {
		c.showAll(conflict)
	}
	c.show(c.olderOverwrite.from) // one column is enough to keep its row
	for _, end := range ends {
		c.showBefore(end.to)
	}

	c.showNewest(c.extent.entries())
	return c.result
}

// show gives index i its own column if there's room, and reports whether it has one. i may be 0, or otherwise outside
// the extent.
func (c *foldChooser) show(i raft.Index) bool {
	if !c.extent.has(i) {
		return false
	}
	wider, ok := c.result.withCell(i)
	if !ok || wider.columnCount() > c.columns {
		return false
	}
	c.result = wider
	return true
}

// showNewest shows up to n of the newest entries.
func (c *foldChooser) showNewest(n int) {
	for back := range raft.Index(n) {
		if !c.show(c.extent.last - back) {
			return
		}
	}
}

// showAll shows as many of d's entries as fit, from the first on.
func (c *foldChooser) showAll(d difference) {
	for i := d.from; i <= d.to; i++ {
		if !c.show(i) {
			return
		}
	}
}

// showBefore shows the entry before place, provided that place itself got a column. showAfter is its counterpart.
func (c *foldChooser) showBefore(place raft.Index) {
	if c.result.hasCell(place) {
		c.show(place - 1)
	}
}

func (c *foldChooser) showAfter(place raft.Index) {
	if c.result.hasCell(place) {
		c.show(place + 1)
	}
}
