package rows

import (
	"slices"

	"raftarium/viz/draw"
	"raftarium/viz/text"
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

func (st *style) heightOf(r *row) float32 {
	const clientHeight = 30
	if r.isClient() {
		return clientHeight
	}
	return st.cellHeight
}

func (st *style) storeHeadingWidth(words string) float32 {
	return storeIconWidth + boldWidth(words, st.text)
}

// clientWidth returns the width that the card of a client needs.
func (st *style) clientWidth(r *row) float32 {
	const iconAndMargins = 37
	texts := boldWidth(st.clientName(r), st.text) + text.Width(draw.Sans, st.text, r.request) + boldWidth(r.state.title, st.text)
	return iconAndMargins + st.padding + texts
}

func (st *style) clientName(r *row) string {
	if st.narrow {
		return nameOf(r.node)
	}
	return "client " + nameOf(r.node)
}
