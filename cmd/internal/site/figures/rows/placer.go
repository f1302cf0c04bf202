package rows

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
	need := measure(&st, tables)
	p := placer{style: st, need: need, slots: slotsOf(&st.options, tables), columns: tables[0].columns, width: width}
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
	h.indexes = placeIndexes(h.slots, st.options.Ticks)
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

	h.logPlace = p.placeLog(x, cellWidth)
	x = h.log.end()
	if p.stacked && p.options.Voters { // the box of a list runs through the lines of the states
		x = max(x, h.log.x+p.need.stateLine)
	}

	hasLog := x != h.log.x
	h.fields, h.right = p.placeFields(x, hasLog)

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

// placeLog places a log that begins at left.
//
// A snapshot in one row shares its room with the first slots of the others, so a gap grows up to the snapshot's end, and
// the entry after the snapshot begins there:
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
		}
		l.slots = append(l.slots, s)
		x = s.end() + p.cellGap
	}

	l.log = span{left, max(x-p.cellGap, l.snapshot.end()) - left}
	isAloneOnDisk := p.options.Disk && !p.options.Vote
	if isAloneOnDisk { // the box of the disk must still hold its heading
		l.log.w = max(l.log.w, p.storeHeadingWidth(diskHeading))
	}
	return l
}

// placeFields places the columns from x on, and returns the end of the last.
func (p *placer) placeFields(x float32, followsLog bool) (fields []span, end float32) {
	if p.options.Disk {
		return p.placeFieldsInStores(x)
	}
	for i, width := range p.need.fields {
		if i > 0 || followsLog {
			x += p.columnGap
		}
		fields = append(fields, span{x, width + p.padding})
		x = fields[i].end()
	}
	return fields, x
}

// placeFieldsInStores is placeFields with boxes for the disk and the memory. Only the boxes have gaps between them:
//
//	 disk          memory
//	[log|vote]    [vote|commit index]    [old voters]    [new voters]
func (p *placer) placeFieldsInStores(x float32) (fields []span, end float32) {
	if len(p.columns) == 0 {
		return nil, x + storePadding
	}
	inMemory := func(i int) bool { return 0 <= i && i < len(p.columns) && p.columns[i].isInMemory() }
	for i := range p.columns {
		beginsMemory := inMemory(i) && !inMemory(i-1)
		if beginsMemory || p.columns[i].isList() {
			x += storePadding + p.columnGap
		}
		width := p.need.fields[i] + p.padding
		if isAlone := beginsMemory && !inMemory(i+1); isAlone {
			width = max(width, p.storeHeadingWidth(memoryHeading))
		}
		fields = append(fields, span{x, width})
		x = fields[i].end()
	}
	return fields, x
}
