package logs

import (
	"slices"
	"strings"

	"raftarium/netsim/cluster"
	"raftarium/viz/draw"
	"raftarium/viz/internal/facts"
	"raftarium/viz/internal/plane"
	"raftarium/viz/scene/internal/canvas"
	"raftarium/viz/scene/internal/focus"
	"raftarium/viz/scene/internal/viewtext"
	"raftarium/viz/text"
)

// The columns to the right of the cells show a server's commit index, its value of one key (or its voters, during a
// membership change), and its session table. The cells matter more than the columns. If the table is narrow, the
// column of values disappears first, and then all columns do.
//
// A new column needs a kind, and a case in columnWidth, columnTitle and columnValue. Give it no width if In.Hidden
// hides the fact that it shows, or if package facts says that a recorded run lacks that fact.
//
// The pitch is the distance from one cell to the next. pitchTerm is enough for a cell with only its term, and
// pitchLetter for a letter and a term. These and other lengths "at scale 1" pass through Pt, which applies the user's
// text size. A tall cell has its term below its command, and a low cell has only one line.

// columnKind identifies a column. The kinds are in order from left to right.
type columnKind int

const (
	columnCommit columnKind = iota
	columnState             // the value of the key, or the voters
	columnSession
	columnCount
)

// column is the place of a column. It is hidden if w is 0.
type column struct {
	x, w     float32
	align    draw.Align
	fontSize float32 // the font size of its values
}

// roomyColumns is the width of the cells and columns together, at scale 1, from which a table with tall cells has
// wider columns and gaps.
const roomyColumns = 400

// arrangeColumns places the columns at the right, and gives the remaining width to the cells. entries is the number of
// indexes that need a cell. Call it after arrangeRows, which sets the edges of the table and the height of the cells,
// and before arrangeCells, which divides the width Cells.W.
func (lt *table) arrangeColumns(entries float32) {
	total := lt.right - lt.Cells.X
	numberWidth, gap := lt.columnSizes(total)

	lt.hasVotersColumn = lt.showsVoters() // columnWidth and minCellsWidth read it
	for kind := range columnCount {
		lt.columns[kind] = column{w: lt.columnWidth(kind, total, numberWidth, gap), align: draw.Center}
	}
	lt.columns[columnState].align = draw.Left

	if lt.widthLeftForCells(total, gap) < lt.minCellsWidth(entries) {
		lt.columns[columnState].w = 0
	}
	if lt.widthLeftForCells(total, gap) < lt.Pt(pitchTerm) { // not even one cell has room
		clear(lt.columns[:])
	}

	// A lesson explains beside a log why its server has refused a request. These explanations may replace all columns
	// except the commit index. The cells leave room for them.
	besideCommit := total
	if w := lt.columns[columnCommit].w; w > 0 {
		besideCommit -= w + gap
	}
	lt.Cells.W = min(lt.widthLeftForCells(total, gap), besideCommit-lt.refusalsWidth(besideCommit, entries))

	x := lt.Cells.X + lt.Cells.W + gap
	for kind := range lt.columns {
		c := &lt.columns[kind]
		c.x = x
		if c.w > 0 {
			x += c.w + gap
		}
	}
}

// columnSizes returns the width of a column with a number, and the gap before each column.
func (lt *table) columnSizes(total float32) (numberWidth, gap float32) {
	if lt.hasTallCells() && total >= lt.Pt(roomyColumns) {
		return lt.Pt(53), lt.Pt(9)
	}
	return lt.Pt(45), lt.Pt(7)
}

// columnWidth returns the width of a column, or 0 to hide it. total is the width of the cells and columns together,
// and numberWidth that of a column with a number.
func (lt *table) columnWidth(kind columnKind, total, numberWidth, gap float32) float32 {
	switch kind {
	case columnCommit:
		if lt.showsCommitIndex() {
			return numberWidth
		}
	case columnState:
		return lt.stateColumnWidth(total, numberWidth)
	case columnSession:
		if lt.showsSessions() {
			return lt.Width(SessionTitle, draw.SansBold, canvas.Small) + 2*gap
		}
	}
	return 0
}

// stateColumnWidth is columnWidth for the column that shows the voters or the value of the key.
func (lt *table) stateColumnWidth(total, numberWidth float32) (w float32) {
	const (
		votersShare = 0.3   // the largest share of total for the voters
		valueShare  = 0.165 // the share of total for the value
		minValue    = 46    // the limits of the value's width, at scale 1
		maxValue    = 140
	)
	switch {
	case lt.hasVotersColumn && lt.in.Series != nil: // all frames of a film use the width of the widest
		w = lt.in.Series.votersWidth
	case lt.hasVotersColumn:
		for i := range lt.View.Servers {
			voters := lt.Width(lt.votersText(&lt.View.Servers[i]), draw.SansBold, largeHeading)
			w = max(w, numberWidth, min(voters, total*votersShare))
		}
	case lt.showsValues():
		w = plane.Clamp(total*valueShare, lt.Pt(minValue), lt.Pt(maxValue))
	}
	return w
}

// showsValues reports whether the table should have a column with the value of the key. Two compared futures
// have a separate table of their values.
func (lt *table) showsValues() bool {
	if lt.in.Omit.Values || !lt.in.Focus.Shows(focus.Values) {
		return false
	}
	// Key is "" if there is no key to show. The recording of a student's program has no values.
	return lt.Key != "" && !lt.in.Pair.Paired && facts.CoversService(lt.View)
}

// widthLeftForCells returns the part of a total width that the visible columns and their gaps leave to the cells.
func (lt *table) widthLeftForCells(total, gap float32) float32 {
	for _, c := range lt.columns {
		if c.w > 0 {
			total -= c.w + gap
		}
	}
	return total
}

// minCellsWidth returns the width that the cells need before columnState gets room.
func (lt *table) minCellsWidth(entries float32) float32 {
	const minCells, pitchCommand = 4, pitchLetter + 8 // pitchCommand is the pitch for a short command
	w := lt.Pt(minCells * pitchLetter)
	if entries > maxWholeLog { // such logs scroll anyway, so a few cells suffice
		return w
	}
	if lt.in.ShowWholeLogs {
		w = max(w, entries*lt.Pt(pitchTerm))
	}
	if lt.in.LogsFirst && !lt.hasVotersColumn { // the commands matter more than the value
		w = max(w, entries*lt.Pt(pitchCommand))
	}
	return w
}

// columnTitle returns the heading of a column.
func (lt *table) columnTitle(kind columnKind) string {
	switch kind {
	case columnCommit:
		return "commit"
	case columnSession:
		return SessionTitle
	}
	if lt.hasVotersColumn {
		return "voters"
	}

	w := lt.columns[kind].w
	long := lt.Texts.Begin().Str("value of ").Str(lt.Key).End()
	if lt.Width(long, draw.SansBold, lt.headingFontSize()) <= w {
		return long
	}
	return lt.FitEnds(lt.Key, draw.SansBold, lt.headingFontSize(), w)
}

// columnValue is the text of a server in a column.
type columnValue struct {
	text        string
	placeholder bool              // the value is empty or unknown, so its text is dim
	spoken      string            // its name for a screen reader, such as "commit index"
	symbol      canvas.SymbolKind // selects its tooltip, or is 0
	fullValue   []byte            // the value, if text is only a part of it
}

// columnValue returns the value of a server in a column. The sessions draw their own cells, and have none.
func (lt *table) columnValue(kind columnKind, s *cluster.ServerView) columnValue {
	switch kind {
	case columnCommit:
		return lt.commitValue(s)
	case columnState:
		if lt.hasVotersColumn {
			return lt.votersValue(s)
		}
		return lt.keyValue(s)
	}
	return columnValue{}
}

// noValue is the placeholder of a server that is down, or that has no configuration.
var noValue = columnValue{text: "–", placeholder: true}

// downValue is noValue for a fact that a server loses in a crash.
var downValue = columnValue{text: noValue.text, placeholder: true, symbol: canvas.DownValue}

// commitValue returns a server's commit index.
func (lt *table) commitValue(s *cluster.ServerView) columnValue {
	switch {
	case !s.Up:
		return downValue
	case !facts.CoversField(lt.View, "commitIndex") || !facts.CoversField(lt.View, "log"): // a recording lacks them
		return columnValue{text: "?", placeholder: true}
	}
	number := lt.Texts.Begin().Num(uint64(s.Raft.Commit)).End()
	return columnValue{text: number, spoken: "commit index", symbol: canvas.CommitNumber}
}

// keyValue returns a server's value of the key, shortened to fit its column. A long value shows its end, where the
// newest Appends are. But a text of several words that a Put has written shows its start, because its last word
// would look like the whole value.
func (lt *table) keyValue(s *cluster.ServerView) columnValue {
	if !s.Up {
		return downValue
	}
	value, _ := facts.ValueAt(s, lt.Key)
	if len(value) == 0 {
		return columnValue{text: `""`, placeholder: true, symbol: canvas.EmptyValue}
	}

	w := lt.columns[columnState].w
	v := columnValue{spoken: lt.Texts.Begin().Str(lt.Key).Str(" is").End()}
	hasWords := slices.Contains(value[:min(len(value), viewtext.MaxHead)], ' ')
	if hasWords && facts.WasReplaced(lt.View, lt.Key, s.KV.Applied) {
		v.text = lt.Fit(viewtext.Head(value), draw.SansBold, canvas.Small, w)
	} else {
		v.text = lt.ValueEnd(value, draw.SansBold, w)
	}

	// A shortened value gets a tooltip. The second test excludes a whole value that itself contains an ellipsis.
	if strings.Contains(v.text, text.Ellipsis) && v.text != string(value) {
		v.symbol = canvas.ShortValue
		v.fullValue = value
	}
	return v
}

// sizeColumns chooses one font size for all values of each column, up to largest.
func (lt *table) sizeColumns(largest float32) {
	for kind := range columnCount {
		c := &lt.columns[kind]
		c.fontSize = largest
		for i := 0; i < len(lt.View.Servers) && c.w > 0; i++ {
			value := lt.columnValue(kind, &lt.View.Servers[i])
			c.fontSize = min(c.fontSize, lt.ShrunkSize(value.text, draw.SansBold, largest, c.w))
		}
	}
}

// drawColumns writes a server's values into its row, whose middle is at y, and returns them.
func (lt *table) drawColumns(s *cluster.ServerView, y float32, ink draw.Color) (values [columnCount]columnValue) {
	for kind := range columnCount {
		c := lt.columns[kind]
		if c.w == 0 {
			continue
		}
		values[kind] = lt.columnValue(kind, s)
		if values[kind].placeholder {
			lt.drawColumnText(c, y, values[kind].text, draw.Sans, c.fontSize, lt.Theme.Dim)
		} else {
			lt.drawColumnText(c, y, values[kind].text, draw.SansBold, c.fontSize, ink)
		}
		lt.addValueSymbol(c, y, values[kind])
	}
	return values
}

// addValueSymbol records the place of a value at the height y, if it has a tooltip.
func (lt *table) addValueSymbol(c column, y float32, v columnValue) {
	if v.symbol == 0 {
		return
	}

	w := max(lt.Width(v.text, draw.SansBold, c.fontSize), lt.Pt(c.fontSize))
	r := lt.TextRect(c.anchor(y), w, c.fontSize, c.align)
	symbol := canvas.Symbol{Kind: v.symbol, Rect: r}
	if v.symbol == canvas.ShortValue {
		symbol.Rect.W = c.w // the tooltip stays while the value grows
		symbol.Text = lt.valueForTooltip(v.fullValue)
	}
	lt.AddSymbol(symbol)
}

// valueForTooltip returns a value, or the end of one that is too long even for a tooltip.
func (lt *table) valueForTooltip(value []byte) string {
	const maxBytes = 200
	// A whole value can be too long to copy in each frame. The one extra byte makes Tail see that the value is too
	// long, so that it adds an ellipsis.
	end := value[max(len(value)-maxBytes-1, 0):]
	return viewtext.Tail(lt.Texts.Begin().Bytes(end).End(), maxBytes)
}

// anchor returns the point at which a text of the column is aligned.
func (c column) anchor(y float32) draw.Point {
	if c.align == draw.Center {
		return draw.Point{X: c.x + c.w/2, Y: y}
	}
	return draw.Point{X: c.x, Y: y}
}

// drawColumnText writes a text into a column at the height y. The font shrinks if the text is too wide.
func (lt *table) drawColumnText(c column, y float32, s string, font draw.Font, size float32, ink draw.Color) {
	lt.Text(c.anchor(y), s, font, lt.ShrunkSize(s, font, size, c.w), c.align, ink)
}
