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

// The room beside the text of a narrow cell, on both sides together.
const (
	tightPadding = 6
	leastPadding = 2
)

// placer has the inputs for a horizontal layout. Its methods change nothing, so a caller can try several layouts.
type placer struct {
	style
	need    demand
	slots   []slot // without their places
	columns []column
	width   float32
	stacked bool
}

// arrangeColumns places the columns in the middle of a width, and reports whether all texts have enough room.
func arrangeColumns(st style, tables []*Table, width float32) (h horizontal, fits bool) {
	const narrowestClient = 430

	need := st.measure(tables)
	p := placer{style: st, need: need, slots: st.slotsOf(tables), columns: tables[0].columns, width: width}
	labels, gutter := p.arrowWidths()
	nameX := labels + gutter

	leastCell := max(need.splitCell, regularWidth("00")) + leastPadding
	tightCell := need.tightCell + tightPadding
	if st.wideIndex > 0 { // a table that does not fit would lose its wide column
		tightCell = max(tightCell, leastCell)
	}

	// A trial at the left edge shows how wide the table is.
	trial := p.fit(nameX)
	isTooTight := trial.cellWidth < tightCell || trial.right > width
	if st.narrow && isTooTight && need.state > 0 {
		p.stacked = true
		trial = p.fit(nameX)
	}
	var clientEnd float32
	if need.client > 0 {
		clientEnd = min(nameX+max(need.client, narrowestClient), width)
	}

	spare := max(width-max(trial.right, clientEnd), 0)
	shift := float32(int(spare / 2))
	h = p.fit(nameX + shift)
	h.indexes = st.placeIndexes(h.slots)
	h.left = shift
	h.gutter = gutter
	h.right = max(h.right, clientEnd+shift)

	cellsFit := len(h.slots) == 0 || h.cellWidth >= leastCell
	clientsFit := nameX+need.client <= width
	return h, cellsFit && clientsFit && h.right <= width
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
	const plainPitch, commandPitch = 46, 84
	wanted := max(p.need.cell+p.padding+p.cellGap, plainPitch)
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
	if p.options.Disk {
		x += storePadding
	}

	h.logPlace = p.placeLog(x, cellWidth)
	x = h.log.end()
	if p.stacked && p.options.Voters { // the box of a list runs through the lines of the states
		x = max(x, h.log.x+p.need.stateLine)
	}

	for i := range p.columns {
		isFirstInRow := x == h.log.x
		if p.options.Disk || !isFirstInRow {
			x += p.gapBefore(i)
		}
		h.fields = append(h.fields, span{x, p.fieldWidth(i)})
		x = h.fields[i].end()
	}
	if p.options.Disk && len(p.columns) == 0 {
		x += storePadding
	}

	h.stateX = x + p.columnGap + 2
	h.right = x
	if p.need.state > 0 && !p.stacked {
		h.right = h.stateX + p.need.state
	}
	if p.need.hasSides {
		h.right += p.sidesWidth
	}
	return h
}

// placeLog places a log that begins at left. A snapshot in one row shares its room with the first slots of the others,
// so a gap grows up to the snapshot's end, and the entry after the snapshot begins there:
//
//	slots  1    2 to 12          13
//	S1     [snapshot to 12     ] [x=m]
//	S3     [x=a]
func (p *placer) placeLog(left, cellWidth float32) (l logPlace) {
	l.snapshot.x = left
	if p.need.snapshot > 0 {
		l.snapshot.w = p.need.snapshot + p.padding
	}
	besideSnapshot := l.snapshot.end() + p.cellGap

	x := left
	if p.options.omitsEntries() {
		if !p.options.Logs { // the stub stands for the entries after the snapshot
			x = besideSnapshot
		}
		l.stub = span{x, stubWidth}
		x = l.stub.end() + p.cellGap
	}

	for _, s := range p.slots {
		if s.first == p.need.afterSnapshot {
			x = max(x, besideSnapshot)
		}
		s.span = span{x, cellWidth}
		if s.isGap {
			s.w = max(s.w, l.snapshot.end()-x)
		} else if s.first == p.wideIndex {
			s.w = 2*max(cellWidth, p.need.pairCell+tightPadding) + p.pairGap
		}
		l.slots = append(l.slots, s)
		x = s.end() + p.cellGap
	}

	l.log = span{left, max(x-p.cellGap, l.snapshot.end()) - left}
	isAloneOnDisk := p.options.Disk && !p.options.Vote
	if isAloneOnDisk {
		l.log.w = max(l.log.w, p.storeHeadingWidth(diskHeading))
	}
	return l
}

// gapBefore returns the room at the left of a column. The columns within the box of a disk or a memory have none.
func (p *placer) gapBefore(column int) float32 {
	beginsMemory := p.isInMemory(column) && !p.isInMemory(column-1)
	switch {
	case !p.options.Disk:
		return p.columnGap
	case beginsMemory || p.columns[column].isList():
		return storePadding + p.columnGap
	}
	return 0
}

func (p *placer) fieldWidth(column int) float32 {
	width := p.need.fields[column] + p.padding
	isAloneInMemory := p.isInMemory(column) && !p.isInMemory(column-1) && !p.isInMemory(column+1)
	if p.options.Disk && isAloneInMemory {
		return max(width, p.storeHeadingWidth(memoryHeading))
	}
	return width
}

// isInMemory is false for a column that does not exist.
func (p *placer) isInMemory(column int) bool {
	return 0 <= column && column < len(p.columns) && p.columns[column].isInMemory()
}
