package rows

import (
	"slices"

	"raftarium/viz/draw"
	"raftarium/viz/text"
)

// Sizes common to laptops and phones, in CSS pixels.
const (
	smallText     = 12 // the smallest font size
	lineHeight    = 14
	noteHeight    = 18
	progressSpace = 28 // for matchIndex and nextIndex
	tallyHeight   = 22
	footerLine    = 18
	snapshotLine  = 17
	stubWidth     = 14
	storePadding  = 4 // inside a disk or memory box
)

// sizes holds the sizes that differ between laptops and phones.
type sizes struct {
	text       float32 // the font size of titles
	cellHeight float32
	shortCell  float32 // height of a one-line cell
	rowGap     float32
	cellGap    float32
	padding    float32 // total horizontal padding in a cell or field
	columnGap  float32
	nameWidth  float32
	laneWidth  float32 // width of an arrow lane
	// maxEvenHeight is the tallest that a figure may grow for the sake of even row gaps.
	maxEvenHeight float32
	sidesWidth    float32 // for the brackets around overlapping partition sides
	sideSpace     float32 // for a minority's heading
	wallSpace     float32
}

var (
	wideSizes = sizes{
		text: 14, cellHeight: 36, rowGap: 8, cellGap: 5, padding: 30, columnGap: 12, nameWidth: 48, laneWidth: 11,
		maxEvenHeight: 380, sidesWidth: 60, sideSpace: 17, wallSpace: 8, shortCell: 32,
	}
	narrowSizes = sizes{
		text: 12, cellHeight: 31, rowGap: 6, cellGap: 3, padding: 12, columnGap: 5, nameWidth: 36, laneWidth: 7,
		maxEvenHeight: 370, sidesWidth: 18, sideSpace: 15, wallSpace: 3, shortCell: 26,
	}
)

// style holds the options and sizes, which are fixed before layout begins.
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
		st.cellHeight = st.shortCell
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

func (st *style) storeHeadingWidth(heading string) float32 {
	return storeIconWidth + boldWidth(heading, st.text)
}

// clientWidth returns the minimum width of a client's card.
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
