package rows

// horizontal has the places of a layout from left to right:
//
//	left           nameX  log           fields  stateX  right
//	|              |      |             |       |       |
//	heartbeat +--- (S1)   [x=a] [x=b]   b       leader
//	          +--> (S2)   [x=a]         a       follower
//	          gutter
type horizontal struct {
	left   float32
	gutter float32 // the width of the arrows
	nameX  float32
	logPlace
	indexes []indexLabel // by slot
	fields  []span       // by column
	stateX  float32      // unused if stacked
	right   float32

	cellWidth float32
	// stacked puts the state of each server above its cells, because a phone has no room beside them.
	stacked bool
}

// cellTexts has the width of the longest text in a cell, for each way to write it.
type cellTexts struct {
	usual float32
	small float32 // in the smallest font
	split float32 // in the smallest font, with a title such as "month=May" on two lines
}

// The room beside the text of a narrow cell, on both sides together.
const (
	tightPadding = 6
	leastPadding = 2
)

// placer has the inputs for a horizontal layout. Its methods change nothing, so a caller can try several layouts.
type placer struct {
	style
	need    demand // the width of the longest text of each kind, or 0 if there is none
	slots   []slot // without their places
	columns []column
	width   float32 // of the figure
	stacked bool
}

// arrangeColumns places the columns in the middle of a width, and reports whether all texts have enough room.
//
// As a log grows, its cells narrow until they need the smallest font. A phone then stacks the states, which frees their
// column. The cells narrow further, until even a text on two lines does not fit.
func arrangeColumns(st style, tables []*Table, width float32) (h horizontal, fits bool) {
	need := st.measure(tables)
	p := placer{style: st, need: need, slots: st.slotsOf(tables), columns: tables[0].columns, width: width}
	labels, gutter := p.arrowWidths()
	nameX := max(labels+gutter, need.groupLabel-st.nameWidth)

	// A trial at the left edge shows how wide the table is.
	trial := p.fit(nameX)
	if st.narrow && need.state > 0 && p.isCramped(&trial) {
		p.stacked = true
		trial = p.fit(nameX)
	}
	var clientEnd float32 // the card of a client may be longer than the rows of the servers
	if need.client > 0 {
		const narrowestClient = 430
		clientEnd = min(nameX+max(need.client, narrowestClient), width)
	}

	// Centre it, at a whole pixel.
	spare := max(width-max(trial.right, clientEnd), 0)
	shift := float32(int(spare / 2))
	h = p.fit(nameX + shift)
	h.indexes = st.placeIndexes(h.slots)
	h.left = shift
	h.gutter = gutter
	h.right = max(h.right, clientEnd+shift)

	cellsFit := len(h.slots) == 0 || h.cellWidth >= p.narrowestCell()
	clientsFit := nameX+need.client <= width
	return h, cellsFit && clientsFit && h.right <= width
}

// narrowestCell has room for a text on two lines, and for an index of two digits.
func (p *placer) narrowestCell() float32 {
	return max(p.need.cell.split, regularWidth("00")) + leastPadding
}

// isCramped reports whether the cells of a layout need the room of the states.
func (p *placer) isCramped(h *horizontal) bool {
	splitsTexts := h.cellWidth < p.need.cell.small+tightPadding
	return splitsTexts || h.right > p.width
}

// arrowWidths returns the room for the words of the arrows, and that for their lines.
func (p *placer) arrowWidths() (labels, gutter float32) {
	const headRoom, labelGap = 13, 8
	if p.need.lanes == 0 {
		return 0, 0
	}
	if !p.narrow { // a phone has the words below the rows
		labels = p.need.arrowLabels + labelGap
	}
	return labels, headRoom + p.need.lanes*p.laneWidth
}

// fit gives the cells the width that their texts want, and narrows them until the table ends within the figure.
func (p *placer) fit(nameX float32) horizontal {
	const plainPitch, commandPitch = 46, 84 // a pitch is a cell with its gap; a plain cell has only a term
	wanted := max(p.need.cell.usual+p.padding+p.cellGap, plainPitch)
	if !p.narrow && !p.options.Plain { // a short log must not look lost on a laptop
		wanted = max(wanted, commandPitch)
	}

	for pitch := wanted; ; pitch-- {
		h := p.place(nameX, pitch-p.cellGap)
		if h.right <= p.width || pitch <= smallText {
			return h
		}
	}
}

// place returns the places of everything from the names on.
func (p *placer) place(nameX, cellWidth float32) horizontal {
	h := horizontal{nameX: nameX, cellWidth: cellWidth, stacked: p.stacked}
	x := nameX + p.nameWidth
	if p.options.Disk { // the log lies in the box of its disk
		x += storePadding
	}

	h.logPlace = p.placeLog(&p.need, p.slots, x, cellWidth)
	x = h.log.end()
	if p.stacked && p.options.Voters { // the box of a list runs through the lines of the states
		x = max(x, h.log.x+p.need.stateLine)
	}

	hasLog := x != h.log.x
	h.fields, h.right = p.placeFields(p.columns, p.need.fields, x, hasLog)

	const stateIndent = 2
	h.stateX = h.right + p.columnGap + stateIndent
	if p.need.state > 0 && !p.stacked {
		h.right = h.stateX + p.need.state
	}
	if p.need.hasSides { // the brackets of a partition
		h.right += p.sidesWidth
	}
	return h
}
