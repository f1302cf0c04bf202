package rows

import (
	"cmp"
	"slices"

	"raftarium/cmd/internal/article"
	"raftarium/raft"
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
		text: 14, cellHeight: 36, rowGap: 10, cellGap: 5, padding: 30, columnGap: 12, nameWidth: 48, laneWidth: 11,
		roomyHeight: 440, sidesWidth: 60, sideRoom: 18, wallRoom: 14,
	}
	narrowSizes = sizes{
		text: 12, cellHeight: 31, rowGap: 6, cellGap: 3, padding: 12, columnGap: 5, nameWidth: 36, laneWidth: 7,
		roomyHeight: 370, sidesWidth: 18, sideRoom: 15, wallRoom: 3,
	}
)

// Layout has the places of the rows and the columns in all frames of a figure.
type Layout struct {
	Width, Height float32
	// Fits reports whether all texts have enough room.
	Fits bool

	options Options
	narrow  bool
	sizes

	// From left to right.
	left     float32 // where the words of the arrows begin
	gutter   float32 // the width of the arrows
	nameX    float32
	log      span
	slots    []slot
	snapshot span
	stub     span
	fields   []span // by column
	stateX   float32
	right    float32
	// stacked puts the state of each server above its cells, because a phone has no room beside them.
	stacked bool

	// From top to bottom.
	headingY float32 // the bottom of the headings
	rows     []rowPlace
	talliesY float32
	footY    float32
	foot     foot
}

// span is a range of x.
type span struct{ x, w float32 }

func (s span) end() float32 { return s.x + s.w }

// slot is a column of the logs. It has one index, or stands for a range of which no frame shows an entry.
type slot struct {
	span
	first, last raft.Index
	isGap       bool
}

// rowPlace has the heights at which the parts of a row begin.
type rowPlace struct {
	top, state, cells, note, wall float32
}

// Arrange returns the layout for all frames of a figure, in a width. narrow selects the sizes of a phone.
func Arrange(o Options, tables []*Table, width float32, narrow bool) *Layout {
	l := &Layout{options: o, narrow: narrow, sizes: wideSizes, Width: width}
	if narrow {
		l.sizes = narrowSizes
	}
	hasOneLine := o.Plain || o.besideRing()
	if narrow && hasOneLine && !slices.ContainsFunc(tables, (*Table).hasOverwrite) { // each half of a cell needs a line
		l.cellHeight = 26
	}

	l.arrangeColumns(tables)

	// Uneven gaps suggest groups of servers. So all gaps get the room for words, unless the figure becomes too high.
	demands := rowDemands(tables)
	l.arrangeRows(tables, withEvenGaps(demands, tables[0]))
	if l.Height > l.roomyHeight {
		l.arrangeRows(tables, demands)
	}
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

// demand has the widths that the frames need.
type demand struct {
	arrowLabels, lanes float32
	hasSides           bool
	// cell is the widest text of a cell, tightCell the same in the smallest font, and splitCell also with split titles.
	cell, tightCell, splitCell float32
	snapshot                   float32
	// afterSnapshot is the first index that stands beside a snapshot in some frame, or 0.
	afterSnapshot raft.Index
	client        float32
	// state is the width of a state on two lines, and stateLine that on one.
	state, stateLine float32
	fields           []float32
}

func (l *Layout) measure(tables []*Table) demand {
	d := demand{fields: make([]float32, len(tables[0].columns))}
	for i, c := range tables[0].columns {
		d.fields[i] = max(regularWidth(c.heading.title), regularWidth(c.heading.detail))
	}

	for _, t := range tables {
		for _, b := range t.bundles() {
			d.lanes = max(d.lanes, float32(b.lane+1))
			d.arrowLabels = max(d.arrowLabels, labelWidth(b.label, arrowText), regularWidth(b.status))
		}
		d.hasSides = d.hasSides || t.bridge > 0
		if len(t.tallies) > 0 {
			for i := range d.fields {
				d.fields[i] = max(d.fields[i], regularWidth(unusedList))
			}
		}
		for i := range t.rows {
			if r := &t.rows[i]; r.isClient() {
				d.client = max(d.client, l.clientWidth(r))
			} else if !r.absent {
				l.measureRow(&d, r)
			}
		}
	}
	return d
}

func (l *Layout) measureRow(d *demand, r *row) {
	d.state = max(d.state, labelWidth(r.state, l.text))
	d.stateLine = max(d.stateLine, boldWidth(r.state.title, smallText)+l.padding+regularWidth(r.state.detail))
	for i, field := range r.fields {
		d.fields[i] = max(d.fields[i], labelWidth(field, l.text))
	}
	for _, c := range slices.Concat(r.cells, r.overwritten) {
		d.cell = max(d.cell, labelWidth(c.label, l.text))
		d.tightCell = max(d.tightCell, labelWidth(c.label, smallText))
		d.splitCell = max(d.splitCell, labelWidth(cmp.Or(c.halves, c.label), smallText), regularWidth(c.label.detail))
	}
	if s := &r.snapshot; s.index > 0 {
		d.snapshot = max(d.snapshot, regularWidth(s.heading()), regularWidth(s.sessions), boldWidth(s.values, l.text))
		d.afterSnapshot = min(cmp.Or(d.afterSnapshot, s.index+1), s.index+1)
	}
}

// clientWidth returns the width that the card of a client needs.
func (l *Layout) clientWidth(r *row) float32 {
	const iconAndMargins = 37
	texts := boldWidth(l.clientName(r), l.text) + text.Width(draw.Sans, l.text, r.request) + boldWidth(r.state.title, l.text)
	return iconAndMargins + l.padding + texts
}

func (l *Layout) clientName(r *row) string {
	if l.narrow {
		return nameOf(r.node)
	}
	return "client " + nameOf(r.node)
}

func regularWidth(s string) float32 { return text.Width(draw.Sans, smallText, s) }

func boldWidth(s string, size float32) float32 { return text.Width(draw.SansBold, size, s) }

func labelWidth(l label, size float32) float32 {
	return max(boldWidth(l.title, size), regularWidth(l.detail))
}

// arrangeColumns places the columns, and puts the table in the middle of its width.
func (l *Layout) arrangeColumns(tables []*Table) {
	const arrowRoom, labelGap = 13, 8 // beside the lanes
	const plainPitch, narrowestClient = 46, 430

	d := l.measure(tables)
	l.slots = l.slotsOf(tables)
	var labels float32
	if d.lanes > 0 {
		l.gutter = arrowRoom + d.lanes*l.laneWidth
		if !l.narrow {
			labels = d.arrowLabels + labelGap
		}
	}
	left := labels + l.gutter

	// placeFrom places everything with the width that the cells want, or with as much as there is.
	placeFrom := func(x float32) (pitch float32) {
		pitch = max(d.cell+l.padding+l.cellGap, plainPitch)
		l.place(x, &d, pitch, tables[0].columns)
		for l.right > l.Width && pitch > smallText {
			pitch--
			l.place(x, &d, pitch, tables[0].columns)
		}
		return pitch
	}
	const leastPadding = 6
	isTooTight := placeFrom(left) < d.tightCell+leastPadding+l.cellGap || l.right > l.Width
	if l.narrow && isTooTight && d.state > 0 {
		l.stacked = true
		placeFrom(left)
	}

	var clientRoom float32
	if d.client > 0 {
		clientRoom = min(left+max(d.client, narrowestClient), l.Width)
	}
	shift := float32(int(max(l.Width-max(l.right, clientRoom), 0) / 2))
	cellWidth := placeFrom(left+shift) - l.cellGap
	l.left = shift
	l.right = max(l.right, clientRoom+shift)

	cellsFit := len(l.slots) == 0 || cellWidth >= max(d.splitCell, regularWidth("00"))+2
	l.Fits = cellsFit && l.right <= l.Width && left+d.client <= l.Width
}

// place sets the x of all columns, from the names on. pitch is the distance between two cells.
func (l *Layout) place(x float32, d *demand, pitch float32, columns []column) {
	l.nameX = x
	x += l.nameWidth
	if l.options.Disk {
		x += storePadding
	}

	l.placeLog(x, d, pitch)
	x = l.log.end()
	if l.stacked && l.options.Voters { // the box of a list runs through the lines of the states
		x = max(x, l.log.x+d.stateLine)
	}

	x = l.placeFields(x, d, columns)
	if l.options.Disk && len(columns) == 0 {
		x += storePadding
	}

	l.stateX = x + l.columnGap + 2
	l.right = x
	if d.state > 0 && !l.stacked {
		l.right = l.stateX + d.state
	}
	if d.hasSides {
		l.right += l.sidesWidth
	}
}

// placeLog places the log, which begins at x, with its snapshot, its stub and its slots.
func (l *Layout) placeLog(x float32, d *demand, pitch float32) {
	l.log.x = x
	l.snapshot = span{x: x}
	if d.snapshot > 0 {
		l.snapshot.w = d.snapshot + l.padding
	}

	if l.options.omitsEntries() {
		if !l.options.Logs {
			x = l.snapshot.end() + l.cellGap
		}
		l.stub = span{x, stubWidth}
		x = l.stub.end() + l.cellGap
	}

	for i := range l.slots {
		s := &l.slots[i]
		if s.first == d.afterSnapshot {
			x = max(x, l.snapshot.end()+l.cellGap)
		}
		s.span = span{x, pitch - l.cellGap}
		if s.isGap {
			s.w = max(s.w, l.snapshot.end()-x)
		}
		x = s.end() + l.cellGap
	}

	l.log.w = max(x-l.cellGap, l.snapshot.end()) - l.log.x
	if l.options.Disk && !l.options.Vote {
		l.log.w = max(l.log.w, l.storeHeadingWidth(diskHeading))
	}
}

// placeFields places the columns that follow the log from x on, and returns the x at which they end.
func (l *Layout) placeFields(x float32, d *demand, columns []column) float32 {
	hasStores := l.options.Disk // the disk and the memory each have a box

	l.fields = l.fields[:0]
	for i, c := range columns {
		followsMemory := i > 0 && columns[i-1].isInMemory()
		precedesMemory := i+1 < len(columns) && columns[i+1].isInMemory()
		beginsMemory := c.isInMemory() && !followsMemory

		beginsBox := beginsMemory || c.isList()
		if hasStores && beginsBox {
			x += storePadding + l.columnGap
		} else if !hasStores && x > l.log.x {
			x += l.columnGap
		}

		width := d.fields[i] + l.padding
		isAloneInMemory := beginsMemory && !precedesMemory
		if hasStores && isAloneInMemory {
			width = max(width, l.storeHeadingWidth(memoryHeading))
		}

		l.fields = append(l.fields, span{x, width})
		x = l.fields[i].end()
	}
	return x
}

// slotsOf returns the columns of the logs, without their places.
func (l *Layout) slotsOf(tables []*Table) (slots []slot) {
	var used []raft.Index
	for _, t := range tables {
		for i := range t.rows {
			r := &t.rows[i]
			for _, c := range slices.Concat(r.cells, r.overwritten) {
				used = append(used, c.index)
			}
			if l.options.Next && r.progress.next > 0 {
				used = append(used, r.progress.next)
			}
		}
		slices.Sort(used)
		used = slices.Compact(used)
	}

	next := raft.Index(max(l.options.From, 1))
	for _, i := range used {
		if i > next {
			slots = append(slots, slot{first: next, last: i - 1, isGap: true})
		}
		slots = append(slots, slot{first: i, last: i})
		next = i + 1
	}
	return slots
}

// rowDemand has the extras that a row needs in some frame.
type rowDemand struct{ sideHeading, progress, note, wall bool }

func rowDemands(tables []*Table) []rowDemand {
	demands := make([]rowDemand, len(tables[0].rows))
	for _, t := range tables {
		for i := range t.rows {
			r, d := &t.rows[i], &demands[i]
			d.progress = d.progress || r.progress.leader != raft.None
			d.wall = d.wall || r.wall
		}
		for _, side := range t.minorities {
			demands[side.first].sideHeading = true
		}
		for _, m := range t.marks {
			demands[m.row].note = demands[m.row].note || m.words != ""
		}
	}
	return demands
}

// withEvenGaps returns demands in which all gaps between servers have the room for words, if one of them needs it.
func withEvenGaps(demands []rowDemand, t *Table) []rowDemand {
	even := slices.Clone(demands)
	first, last := t.serverRows()
	needsWords := slices.ContainsFunc(demands[first:last], func(d rowDemand) bool { return d.note })
	for i := first; i < last; i++ {
		even[i].note = needsWords
	}
	return even
}

func (l *Layout) arrangeRows(tables []*Table, demands []rowDemand) {
	const snapshotPadding, margin = 12, 4
	if l.snapshot.w > 0 {
		l.cellHeight = snapshotLine*l.snapshotLines() + snapshotPadding
	}
	var inset float32 // of a row in its box
	if l.options.Disk && l.log.w > 0 {
		inset = storePadding
	}

	firstServer, lastServer := tables[0].serverRows()
	tallies := 0
	for _, t := range tables {
		tallies = max(tallies, len(t.tallies))
	}

	y := float32(margin)
	l.rows = nil
	for i, d := range demands {
		isClient := tables[0].rows[i].isClient()
		if i == firstServer {
			y += l.headingHeight(tables[0].columns)
			l.headingY = y - margin
		}

		place := rowPlace{top: y}
		if d.sideHeading {
			y += l.sideRoom
		}
		if l.stacked && !isClient {
			place.state = y
			y += lineHeight + 1
		}
		if !isClient {
			y += inset
		}
		place.cells = y
		y += l.heightOf(isClient)
		if !isClient {
			y += inset
		}
		if d.progress {
			y += progressRoom
		}

		place.note = y + margin
		if d.note {
			y += noteHeight + margin + 2 - l.rowGap/2
		}
		y += l.rowGap
		if d.wall {
			place.wall = y + (l.wallRoom-l.rowGap)/2
			y += l.wallRoom
		}
		if i == lastServer {
			l.talliesY = y
			y += tallyHeight * float32(tallies)
		}
		l.rows = append(l.rows, place)
	}

	l.footY = y
	l.foot = l.arrangeFoot(tables)
	l.Height = y + l.foot.height()
}

// snapshotLines returns the number of lines in a snapshot: its heading, its values, and perhaps its session table.
func (l *Layout) snapshotLines() float32 {
	if l.options.Sessions {
		return 3
	}
	return 2
}

func (l *Layout) heightOf(isClient bool) float32 {
	const clientHeight = 30
	if isClient {
		return clientHeight
	}
	return l.cellHeight
}

// headingHeight returns the room above the first server: for the names of the stores, and those of the columns.
func (l *Layout) headingHeight(columns []column) (h float32) {
	const storeLine, gap = 20, 6
	lines := 0
	if len(l.slots) > 0 {
		lines = 1
	}
	if slices.ContainsFunc(columns, func(c column) bool { return c.part != article.PartDisk && c.part != article.PartMemory }) {
		lines = 2
	}
	if l.options.Disk {
		h = storeLine
	}
	return h + float32(lines*lineHeight) + gap
}

// cellsSpan returns the range of x of the indexes from first to last.
func (l *Layout) cellsSpan(first, last raft.Index) span {
	from, to := l.log.x, l.log.x
	for _, s := range l.slots {
		if s.first <= first {
			from = s.x
		}
		if s.first <= last {
			to = s.end()
		}
	}
	return span{from, to - from}
}

// rect returns a part of the row of a server.
func (l *Layout) rect(row int, s span) draw.Rect {
	return draw.Rect{X: s.x, Y: l.rows[row].cells, W: s.w, H: l.cellHeight}
}
