// Package cards has the cards that a click on a server, a client, a log entry or a message opens.
//
// The card of a server or a client shows its state and its common actions, and floats beside it. Every other card
// is a [Card], which takes the place of the caption. So no card moves the layout.
package cards

import (
	"strings"

	"raftarium/kv"
	"raftarium/netsim/cluster"
	"raftarium/netsim/cluster/script"
	"raftarium/viz/draw"
	"raftarium/viz/internal/widget"
	"raftarium/viz/scene"
	"raftarium/viz/ui"
)

// This file lays out the card of a server or a client: a head with the title and some links, the rows from
// server.go or client.go, and the link "Other actions". On a phone, that link moves into the head if it
// fits there, to keep the card low.

// ID is the node of the open card. The IDs of its parts begin with "card/".
const ID = "card"

// CloseID is the node of the button that closes the card.
const CloseID = ID + "/close"

// HasNode reports whether a node is a part of a card.
func HasNode(node string) bool { return strings.HasPrefix(node, ID+"/") }

// Panel has the fields of a client's card, and the last operation from one.
type Panel struct {
	client     kv.ClientID // the owner of the fields
	key, value widget.Field
	sent       script.Do // the last operation from any card

	firstControl string // the node that FirstControl returns
}

// In has all that a card may read beside the view.
type In struct {
	Of scene.Thing // a server or a client of the view
	// Actions are the buttons of a server. One without an intent is disabled.
	Actions []widget.Item
	// Question is the button of an exam question about a server. There is none if its Intent is nil.
	Question widget.Item
	// OtherActions and Details add the links "Other actions" and "Details".
	OtherActions, Details bool
	// Compact selects the low layout of a phone.
	Compact bool
	Room    Room // the places that the card may take
}

// The sizes of a card, in points. compactWidth and leastWidth are used as they are. Surface.Size scales the others
// with the text.
const (
	wideWidth    = 300
	compactWidth = 400 // on a phone, a wider card is lower
	leastWidth   = 240 // of a card that is narrowed to fit beside its subject
	padding      = 14
	lineHeight   = 22
)

// layout has the values that the rows of a card share, for one width of the card.
type layout struct {
	In
	c     widget.Surface
	view  *cluster.View
	width float32 // of the rows
}

// Draw draws the card, and returns its rectangle.
func (p *Panel) Draw(c widget.Surface, v *cluster.View, in In) draw.Rect {
	width := c.Size(wideWidth)
	if in.Compact {
		width = compactWidth
	}
	card := p.arrange(c, v, in, width)

	// On a phone, the wide card may fit neither above nor below its subject. Try a narrower one beside it.
	beside := in.Room.widthBeside()
	if in.Compact && !in.Room.accepts(card.rect) && beside >= leastWidth {
		narrower := p.arrange(c, v, in, min(beside, width))
		if in.Room.accepts(narrower.rect) {
			card = narrower
		}
	}

	c.Popover(card.rect, in.Room.Subject, ID, card.title)

	// The rows append their nodes to the tree, so those from first on are the card's contents.
	first := len(c.Tree.Nodes)
	for _, row := range card.rows {
		row.Draw(widget.CutTop(&card.inner, row.Height))
	}
	p.firstControl = firstAction(c.Tree.Nodes[first:], c.Bindings)
	return card.rect
}

// arranged is a card at its place.
type arranged struct {
	title       string
	rows        []widget.Row
	rect, inner draw.Rect // inner contains the rows
}

// arrange lays out the card at a width, and finds its place.
// It draws nothing, so Draw can try a second width.
func (p *Panel) arrange(c widget.Surface, v *cluster.View, in In, width float32) arranged {
	margin := c.Size(widget.Gap)
	if in.Compact {
		margin = 4
	}
	l := &layout{In: in, c: c, view: v, width: min(width, in.Room.Widest.W) - 2*c.Size(padding)}

	var title string
	var rows []widget.Row
	if in.Of.Kind == scene.Server {
		title, rows = l.serverRows(v.Server(in.Of.Server))
	} else {
		title, rows = l.clientRows(p, v.Client(in.Of.Client))
	}

	links := l.headLinks()
	inHead := in.OtherActions && in.Compact && l.fitsInHead(title, append(links, l.otherActions()))
	if inHead {
		links = append([]ui.Button{l.otherActions()}, links...)
	}
	rows = append([]widget.Row{l.headRow(title, links)}, rows...)
	if in.OtherActions && !inHead {
		rows = append(rows, l.footRow())
	}

	_, height := widget.Heights(rows)
	r := in.Room.Place(width, height+2*margin)
	inner := draw.Rect{X: r.X + c.Size(padding), Y: r.Y + margin, W: r.W - 2*c.Size(padding), H: height}
	return arranged{title: title, rows: rows, rect: r, inner: inner}
}

// FirstControl returns the node of the last layout that gets the focus when a key opens the card.
func (p *Panel) FirstControl() string { return p.firstControl }

// firstAction returns the first button that performs an action, or else the one that closes the card.
func firstAction(nodes []ui.Node, bound widget.Bindings) string {
	for _, n := range nodes {
		if _, acts := bound[n.ID].Intent.(Perform); acts && !n.Disabled {
			return n.ID
		}
	}
	return CloseID
}

// titleSize is the size of a card's title, in points before scaling.
const titleSize = ui.SizeBody + 1

// headLinks returns the links that are always beside the title.
func (l *layout) headLinks() (links []ui.Button) {
	c := l.c
	if l.Details {
		links = append(links, ui.Button{ID: c.On(ID+"/details", OpenDetails{}), Label: "Details", Kind: ui.Link})
	}
	return append(links, closeButton(c, ID, Close{}))
}

// closeButton returns the cross of the card with the given node ID.
func closeButton(c widget.Surface, card string, i widget.Intent) ui.Button {
	b := widget.CloseButton(c.On(card+"/close", i))
	b.Key = "Escape"
	return b
}

// linksWidth returns the width that links take from the title. The last link is the cross, which has a
// margin of its own and so reaches into the card's padding.
func (l *layout) linksWidth(links []ui.Button) float32 {
	width := -l.c.Size(padding - widget.Gap)
	for _, b := range links {
		width += l.c.ButtonWidth(b)
	}
	return width
}

// fitsInHead reports whether the title is whole beside the links.
func (l *layout) fitsInHead(title string, links []ui.Button) bool {
	return l.c.Width(draw.SansBold, titleSize, title)+l.linksWidth(links) <= l.width
}

// headRow returns the row with the title and the links.
func (l *layout) headRow(title string, links []ui.Button) widget.Row {
	c := l.c
	return widget.Row{Height: c.ControlHeight(), Draw: func(r draw.Rect) {
		right := widget.CutRight(&r, l.linksWidth(links))
		right.W += c.Size(padding - widget.Gap) // the part of the cross that linksWidth leaves out
		c.Text(draw.Point{X: r.X, Y: r.Center().Y}, title, draw.SansBold, titleSize, draw.Left, max(r.W, 1), c.Theme.Text)
		for _, b := range links {
			c.Button(widget.CutLeft(&right, c.ButtonWidth(b)), b)
		}
	}}
}

func (l *layout) otherActions() ui.Button {
	return ui.Button{ID: l.c.On(OtherID, OpenOtherActions{}), Label: "Other actions", Kind: ui.Link}
}

// footRow returns the row with the link to the other actions.
func (l *layout) footRow() widget.Row {
	const labelInset = 11 // of a label in its button; the row shifts by it, to align the label with the texts above
	c, b := l.c, l.otherActions()
	b.Icon = draw.IconChevronRight
	b.IconAfter = true
	return widget.Row{Height: c.ControlHeight(), Draw: func(r draw.Rect) {
		r.X -= labelInset
		c.Button(widget.CutLeft(&r, c.ButtonWidth(b)+1), b)
	}}
}

// buttonRow returns a row of buttons of equal width, with a gap below it.
func (l *layout) buttonRow(buttons ...ui.Button) widget.Row {
	c := l.c
	return widget.Row{Height: c.ControlHeight() + widget.Gap, Draw: func(r draw.Rect) {
		r.H -= widget.Gap
		width := (r.W+widget.Gap)/float32(len(buttons)) - widget.Gap
		for _, b := range buttons {
			b.Centered = true
			b.Strong = true
			c.Button(widget.CutLeftWithGap(&r, width), b)
		}
	}}
}

// gapRow returns an empty row.
func gapRow() widget.Row { return widget.Row{Height: widget.Gap, Draw: func(draw.Rect) {}} }
