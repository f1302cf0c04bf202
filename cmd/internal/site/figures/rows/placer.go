package rows

// Total horizontal padding in a narrow cell.
const (
	tightPadding = 6
	minPadding   = 2
)

// placer holds the inputs to the horizontal layout. Its methods have no side effects, so callers can try several
// layouts.
type placer struct {
	style
	need    contentWidths
	slots   []slot // not yet positioned
	columns []column
	width   float32 // the figure's width
	stacked bool
}

// arrangeColumns centres the columns within width, and reports whether all the text fits.
//
// As a log grows, its cells shrink until they need the smallest font. On a phone, the states then move above the cells
// to free up their column. The layout stops fitting when the cells are too narrow even for text split over two lines.
func arrangeColumns(st style, tables []*Table, width float32) (h horizontal, fits bool) {
	need := measure(&st, tables)
	p := placer{style: st, need: need, slots: logSlots(&st.options, tables), columns: tables[0].columns, width: width}
	labels, gutter := p.arrowWidths()
	nameX := max(labels+gutter, need.groupLabel-st.nameWidth)

	// Lay the table out at the left edge first, to measure it.
	trial := p.fit(nameX)
	if st.narrow && need.state > 0 && p.isCramped(&trial) {
		p.stacked = true
		trial = p.fit(nameX)
	}
	var clientEnd float32 // a client's card may be wider than the server rows
	if need.client > 0 {
		const narrowestClient = 430
		clientEnd = min(nameX+max(need.client, narrowestClient), width)
	}

	// Centre the table, snapping to a whole pixel.
	spare := max(width-max(trial.right, clientEnd), 0)
	shift := float32(int(spare / 2))
	h = p.fit(nameX + shift)
	h.indexes = placeIndexes(h.slots, st.options.Ticks)
	h.left = shift
	h.gutter = gutter
	h.right = max(h.right, clientEnd+shift)

	cellsFit := len(h.slots) == 0 || h.cellWidth >= p.minCellWidth()
	clientsFit := nameX+need.client <= width
	return h, cellsFit && clientsFit && h.right <= width
}

// minCellWidth returns the width needed for a split title and for a two-digit index.
func (p *placer) minCellWidth() float32 {
	return max(p.need.cell.split, regularWidth("00")) + minPadding
}

// isCramped reports whether the cells need the space that the state column takes up.
func (p *placer) isCramped(h *horizontal) bool {
	splitsTexts := h.cellWidth < p.need.cell.small+tightPadding
	return splitsTexts || h.right > p.width
}

// arrowWidths returns the widths needed for the arrows' labels and lines.
func (p *placer) arrowWidths() (labels, gutter float32) {
	const headWidth, labelGap = 13, 8
	if p.need.lanes == 0 {
		return 0, 0
	}
	if !p.narrow { // phones show the labels in the footer
		labels = p.need.arrowLabels + labelGap
	}
	return labels, headWidth + p.need.lanes*p.laneWidth
}

// fit starts with the preferred cell width and shrinks it until the table fits or the cells reach their minimum.
func (p *placer) fit(nameX float32) horizontal {
	const plainPitch, commandPitch = 46, 84 // cell width plus gap; a plain cell shows only a term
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

// place positions the names and everything to their right.
func (p *placer) place(nameX, cellWidth float32) horizontal {
	h := horizontal{nameX: nameX, cellWidth: cellWidth, stacked: p.stacked}
	x := nameX + p.nameWidth
	if p.options.Disk { // the log is inside the disk box
		x += storePadding
	}

	h.logSpans = p.placeLog(x, cellWidth)
	x = h.log.end()
	if p.stacked && p.options.Voters { // keep the voter boxes clear of the stacked states
		x = max(x, h.log.x+p.need.stateLine)
	}

	hasLog := x != h.log.x
	h.fields, h.right = p.placeFields(x, hasLog)

	const stateIndent = 2
	h.stateX = h.right + p.columnGap + stateIndent
	if p.need.state > 0 && !p.stacked {
		h.right = h.stateX + p.need.state
	}
	if p.need.hasSides { // partition brackets
		h.right += p.sidesWidth
	}
	return h
}

// placeLog positions the parts of a log, starting at left.
//
// One row's snapshot lines up with the first slots of the other rows. A gap slot therefore stretches to the end of the
// snapshot, where the next entry begins:
//
//	slots  1    2 to 12          13
//	S1     [snapshot to 12     ] [x=m]
//	S3     [x=a]
func (p *placer) placeLog(left, cellWidth float32) (l logSpans) {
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
	if isAloneOnDisk { // the disk box must still be as wide as its heading
		l.log.w = max(l.log.w, p.storeHeadingWidth(diskHeading))
	}
	return l
}

// placeFields positions the columns starting at x, and returns their spans and right edge.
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
