package rows

import (
	"slices"

	"raftarium/raft"
	"raftarium/viz/draw"
)

// The sizes that a laptop and a phone share, in CSS pixels.
const (
	smallText    = 12 // no text is smaller
	lineHeight   = 14
	noteHeight   = 18 // of the words of a mark
	progressRoom = 28 // for matchIndex and nextIndex
	tallyHeight  = 22
	footLine     = 18
	snapshotLine = 17
	stubWidth    = 14 // stands for the entries that a figure leaves out
	storePadding = 4  // between the box of a disk or a memory and its contents
)

// sizes has the sizes in which a laptop and a phone differ.
type sizes struct {
	text       float32 // the font size of titles
	cellHeight float32
	lowCell    float32 // the height of a cell with one line
	rowGap     float32
	cellGap    float32
	padding    float32 // beside the text of a cell or a field, on both sides together
	columnGap  float32
	nameWidth  float32
	laneWidth  float32 // of an arrow
	// roomyHeight is the height up to which a figure can afford even gaps.
	roomyHeight float32
	sidesWidth  float32 // of the brackets for two overlapping sides of a partition
	sideRoom    float32 // for the heading of a minority
	wallRoom    float32
}

var (
	wideSizes = sizes{
		text: 14, cellHeight: 36, rowGap: 8, cellGap: 5, padding: 30, columnGap: 12, nameWidth: 48, laneWidth: 11,
		roomyHeight: 380, sidesWidth: 60, sideRoom: 17, wallRoom: 8, lowCell: 32,
	}
	narrowSizes = sizes{
		text: 12, cellHeight: 31, rowGap: 6, cellGap: 3, padding: 12, columnGap: 5, nameWidth: 36, laneWidth: 7,
		roomyHeight: 370, sidesWidth: 18, sideRoom: 15, wallRoom: 3, lowCell: 26,
	}
)

// style has the author's choices and the sizes, which are known before anything has a place.
type style struct {
	options Options
	narrow  bool // for a phone
	sizes
}

func styleFor(o Options, tables []*Table, narrow bool) style {
	const snapshotPadding = 12
	st := style{options: o, narrow: narrow, sizes: wideSizes}
	if narrow {
		st.sizes = narrowSizes
	}

	hasOnlyValues := !o.Logs && !o.Vote && !o.Sessions && !o.Voters
	hasOneLine := o.Plain || o.besideRing() || hasOnlyValues
	switch {
	case slices.ContainsFunc(tables, (*Table).hasSnapshot):
		st.cellHeight = snapshotLine*st.snapshotLines() + snapshotPadding
	case hasOneLine:
		st.cellHeight = st.lowCell
	}
	return st
}

// snapshotLines returns the number of lines in a snapshot: its heading, its values, and perhaps its session table.
func (st *style) snapshotLines() float32 {
	if st.options.Sessions {
		return 3
	}
	return 2
}

// Layout has the places of the rows and the columns. They are the same in all frames of a figure, so that nothing jumps,
// and do not change after [Arrange] has returned.
type Layout struct {
	Width, Height float32
	// Fits reports whether all texts have enough room.
	Fits bool

	style
	horizontal
	vertical
	foot foot
}

// Arrange returns the layout for all frames of a figure, in a width. All tables must have the same rows and columns.
// narrow selects the sizes of a phone.
func Arrange(o Options, tables []*Table, width float32, narrow bool) *Layout {
	l := &Layout{Width: width, style: styleFor(o, tables, narrow)}
	l.horizontal, l.Fits = arrangeColumns(l.style, tables, width)
	l.foot = l.arrangeFoot(tables)

	// Uneven gaps suggest groups of servers. So all gaps get the room for words, unless the figure becomes too high.
	demands := rowDemands(tables)
	l.vertical = l.arrangeRows(&l.horizontal, tables, withEvenGaps(demands, tables[0]))
	if l.footY+l.foot.height() > l.roomyHeight {
		l.vertical = l.arrangeRows(&l.horizontal, tables, demands)
	}

	l.Height = l.footY + l.foot.height()
	return l
}

// UsedWidth returns the width of the part in the middle that the rows and the lines below them occupy in any frame.
func (l *Layout) UsedWidth() float32 {
	emptySide := min(l.left, l.Width-l.right, l.Width-l.foot.right)
	return l.Width - 2*max(emptySide, 0)
}

// ServerRects returns the room of each server's row in a table, with its name and its state.
func (l *Layout) ServerRects(t *Table) map[raft.ID]draw.Rect {
	const margin = 3
	rects := map[raft.ID]draw.Rect{}
	for i := range t.rows {
		if r := &t.rows[i]; !r.isClient() {
			rects[r.node.Server] = l.rect(i, span{l.nameX, l.right - l.nameX}).Inset(-margin)
		}
	}
	return rects
}

// rect returns a part of the row of a server.
func (l *Layout) rect(row int, s span) draw.Rect {
	return draw.Rect{X: s.x, Y: l.rows[row].cells, W: s.w, H: l.cellHeight}
}
