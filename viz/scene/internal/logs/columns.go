package logs

import (
	"slices"
	"strings"

	"raftarium/netsim/cluster"
	"raftarium/viz/draw"
	"raftarium/viz/internal/facts"
	"raftarium/viz/internal/known"
	"raftarium/viz/internal/plane"
	"raftarium/viz/scene/internal/canvas"
	"raftarium/viz/scene/internal/focus"
	"raftarium/viz/scene/internal/words"
	"raftarium/viz/text"
)

// This file has the columns to the right of the cells. A new column needs a kind, and a case in columnWidth,
// columnTitle and columnValue. Give it no width if In.Hidden has its subject, or if package known says that the
// run lacks it.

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
	x, w  float32
	align draw.Align
	size  float32 // the font size of its values
}

// roomyColumns is the width of the cells and columns together, at scale 1, from which columns are generous.
const roomyColumns = 400

// arrangeColumns places the columns at the right, and gives the remaining width to the cells. A whole
// log of a number of entries matters more than the value.
func (lt *table) arrangeColumns(entries float32) {
	all := lt.right - lt.Cells.X
	usual, gap := lt.columnSizes(all)
	lt.members = lt.showsVoters()
	for kind := range columnCount {
		lt.columns[kind] = column{w: lt.columnWidth(kind, all, usual, gap), align: draw.Center}
	}
	lt.columns[columnState].align = draw.Left

	if lt.besideColumns(all, gap) < lt.minCellsWidth(entries) {
		lt.columns[columnState].w = 0
	}
	if lt.besideColumns(all, gap) < lt.Pt(pitchTerm) { // not even one cell has room
		clear(lt.columns[:])
	}
	besideCommit := all
	if w := lt.columns[columnCommit].w; w > 0 { // it stays while the reasons replace the other columns
		besideCommit -= w + gap
	}
	lt.Cells.W = min(lt.besideColumns(all, gap), besideCommit-lt.reasonsWidth(besideCommit, entries))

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
func (lt *table) columnSizes(all float32) (usual, gap float32) {
	if lt.stacked() && all >= lt.Pt(roomyColumns) {
		return lt.Pt(53), lt.Pt(9)
	}
	return lt.Pt(45), lt.Pt(7)
}

// columnWidth returns the width of a column, or 0 to hide it. all is the width of the cells and columns together.
func (lt *table) columnWidth(kind columnKind, all, usual, gap float32) float32 {
	switch kind {
	case columnCommit:
		if lt.showsCommitIndex() {
			return usual
		}
	case columnState:
		return lt.stateWidth(all, usual)
	case columnSession:
		if lt.showsSessions() {
			return lt.Width(SessionTitle, draw.SansBold, canvas.Small) + 2*gap
		}
	}
	return 0
}

func (lt *table) stateWidth(all, usual float32) (w float32) {
	const (
		votersShare = 0.3
		valueShare  = 0.165
		minValue    = 46
		maxValue    = 140
	)
	switch {
	case lt.members && lt.in.Series != nil:
		w = lt.in.Series.voters
	case lt.members:
		for i := range lt.View.Servers {
			voters := lt.Width(lt.voters(&lt.View.Servers[i]), draw.SansBold, largeHeading)
			w = max(w, usual, min(voters, all*votersShare))
		}
	case lt.in.Omit.Values:
	case !lt.in.Focus.Shows(focus.Values):
	case lt.Key != "" && !lt.in.Pair.Paired && known.Service(lt.View): // two futures have a table of their values
		w = plane.Clamp(all*valueShare, lt.Pt(minValue), lt.Pt(maxValue))
	}
	return w
}

// besideColumns returns the part of a width that the columns leave.
func (lt *table) besideColumns(all, gap float32) float32 {
	for _, c := range lt.columns {
		if c.w > 0 {
			all -= c.w + gap
		}
	}
	return all
}

// minCellsWidth returns the width that the cells need before columnState gets room.
func (lt *table) minCellsWidth(entries float32) float32 {
	const minCells, pitchCommand = 4, pitchLetter + 8
	w := lt.Pt(minCells * pitchLetter)
	if entries > maxWholeLog {
		return w
	}
	if lt.in.Whole {
		w = max(w, entries*lt.Pt(pitchTerm))
	}
	if lt.in.LogsFirst && !lt.members { // the commands matter more than the value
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
	if lt.members {
		return "voters"
	}
	w := lt.columns[kind].w
	if long := lt.Texts.Begin().Str("value of ").Str(lt.Key).End(); lt.Width(long, draw.SansBold, lt.headSize()) <= w {
		return long
	}
	return lt.FitEnds(lt.Key, draw.SansBold, lt.headSize(), w)
}

// columnValue is the text of a server in a column.
type columnValue struct {
	text        string
	placeholder bool              // the value is empty or unknown
	spoken      string            // its name for a screen reader, such as "commit index"
	symbol      canvas.SymbolKind // selects its tooltip, or is 0
	whole       []byte            // the value, if text is only a part of it
}

// columnValue returns the value of a server in a column. The sessions draw their own cells, and have none.
func (lt *table) columnValue(kind columnKind, s *cluster.ServerView) columnValue {
	switch kind {
	case columnCommit:
		return lt.commitValue(s)
	case columnState:
		if lt.members {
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

func (lt *table) commitValue(s *cluster.ServerView) columnValue {
	switch {
	case !s.Up:
		return downValue
	case !known.Field(lt.View, "commitIndex") || !known.Field(lt.View, "log"):
		return columnValue{text: "?", placeholder: true}
	}
	return columnValue{text: lt.Texts.Begin().Num(uint64(s.Raft.Commit)).End(), spoken: "commit index", symbol: canvas.CommitNumber}
}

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
	hasWords := slices.Contains(value[:min(len(value), words.MaxHead)], ' ')
	if hasWords && facts.WasReplaced(lt.View, lt.Key, s.KV.Applied) { // its last word would pass for the value
		v.text = lt.Fit(words.Head(value), draw.SansBold, canvas.Small, w)
	} else {
		v.text = lt.ValueEnd(value, draw.SansBold, w)
	}
	if strings.Contains(v.text, text.Ellipsis) && v.text != string(value) {
		v.symbol = canvas.ShortValue
		v.whole = value
	}
	return v
}

// sizeColumns chooses one font size for all values of each column, up to largest.
func (lt *table) sizeColumns(largest float32) {
	for kind := range columnCount {
		c := &lt.columns[kind]
		c.size = largest
		for i := 0; i < len(lt.View.Servers) && c.w > 0; i++ {
			value := lt.columnValue(kind, &lt.View.Servers[i])
			c.size = min(c.size, lt.Shrunk(value.text, draw.SansBold, largest, c.w))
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
			lt.columnText(c, y, values[kind].text, draw.Sans, c.size, lt.Theme.Dim)
		} else {
			lt.columnText(c, y, values[kind].text, draw.SansBold, c.size, ink)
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
	w := max(lt.Width(v.text, draw.SansBold, c.size), lt.Pt(c.size))
	r := lt.TextRect(c.anchor(y), w, c.size, c.align)
	symbol := canvas.Symbol{Kind: v.symbol, Rect: r}
	if v.symbol == canvas.ShortValue {
		symbol.Rect.W = c.w // the tooltip stays while the value grows
		symbol.Text = lt.valueForTooltip(v.whole)
	}
	lt.AddSymbol(symbol)
}

// valueForTooltip returns a value, or the end of one that is too long even for a tooltip.
func (lt *table) valueForTooltip(value []byte) string {
	const maxBytes = 200
	end := value[max(len(value)-maxBytes-1, 0):] // a whole value can be too long to copy in each frame
	return words.Tail(lt.Texts.Begin().Bytes(end).End(), maxBytes)
}

// anchor returns the point at which a text of the column is aligned.
func (c column) anchor(y float32) draw.Point {
	if c.align == draw.Center {
		return draw.Point{X: c.x + c.w/2, Y: y}
	}
	return draw.Point{X: c.x, Y: y}
}

func (lt *table) columnText(c column, y float32, s string, font draw.Font, size float32, ink draw.Color) {
	lt.Text(c.anchor(y), s, font, lt.Shrunk(s, font, size, c.w), c.align, ink)
}
