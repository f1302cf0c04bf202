// Package cards draws the cards that open when the user clicks a server, client, log entry or message.
//
// [Panel] draws server and client cards, which float beside their subject and show its state and common actions. Every
// other card is a [Card], which replaces the caption. Either way, opening a card doesn't shift the layout.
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

// This file lays out server and client cards: a header with the title and links, the rows from server.go or client.go,
// and an "Other actions" link. On a phone, that link moves into the header if it fits, to save height.

// ID is the open card's node ID. Its children's IDs start with "card/".
const ID = "card"

// CloseID is the node ID of the card's close button.
const CloseID = ID + "/close"

// HasNode reports whether node is part of a card.
func HasNode(node string) bool { return strings.HasPrefix(node, ID+"/") }

// Panel holds the client card's text fields and the last operation sent from it.
type Panel struct {
	client     kv.ClientID // the client that the fields belong to
	key, value widget.Field
	sent       script.Do // the last operation sent, by any client

	firstControl string // see FirstControl
}

// In holds the inputs to [Panel.Draw], other than the view.
type In struct {
	Of scene.Thing // a server or client in the view
	// Actions lists a server's buttons. Those without an intent are disabled.
	Actions []widget.Item
	// Question is a server's exam question button, which is omitted if its Intent is nil.
	Question widget.Item
	// OtherActions and Details enable the links with those names.
	OtherActions, Details bool
	// Compact selects the shorter layout for phones.
	Compact   bool
	Placement Placement // where the card can go
}

// Card dimensions, in points. All but compactWidth and minWidth scale with the text, through Surface.Size.
const (
	wideWidth    = 300
	compactWidth = 400 // wider, to save height on a phone
	minWidth     = 240 // when narrowed to fit beside the subject
	padding      = 14
	lineHeight   = 22
)

// layout holds the state for building a card's rows at one particular width.
type layout struct {
	In
	c     widget.Surface
	view  *cluster.View
	width float32 // excluding padding
}

// Draw draws the card and returns its bounds.
func (p *Panel) Draw(c widget.Surface, v *cluster.View, in In) draw.Rect {
	width := c.Size(wideWidth)
	if in.Compact {
		width = compactWidth
	}
	card := p.arrange(c, v, in, width)

	// On a phone, the wide card may fit neither above nor below its subject. Try a narrower one beside it.
	beside := in.Placement.widthBeside()
	if in.Compact && !in.Placement.accepts(card.rect) && beside >= minWidth {
		narrower := p.arrange(c, v, in, min(beside, width))
		if in.Placement.accepts(narrower.rect) {
			card = narrower
		}
	}

	c.Popover(card.rect, in.Placement.Subject, ID, card.title)

	// Remember where the card's own nodes start in the tree.
	first := len(c.Tree.Nodes)
	for _, row := range card.rows {
		row.Draw(widget.CutTop(&card.inner, row.Height))
	}
	p.firstControl = firstAction(c.Tree.Nodes[first:], c.Bindings)
	return card.rect
}

// arranged is a card that has been measured and positioned.
type arranged struct {
	title       string
	rows        []widget.Row
	rect, inner draw.Rect // inner contains the rows
}

// arrange measures and positions the card at the given width. It draws nothing, so Draw can try a second width.
func (p *Panel) arrange(c widget.Surface, v *cluster.View, in In, width float32) arranged {
	margin := c.Size(widget.Gap)
	if in.Compact {
		margin = 4
	}
	l := &layout{In: in, c: c, view: v, width: min(width, in.Placement.Widest.W) - 2*c.Size(padding)}

	var title string
	var rows []widget.Row
	if in.Of.Kind == scene.Server {
		title, rows = l.serverRows(v.Server(in.Of.Server))
	} else {
		title, rows = l.clientRows(p, v.Client(in.Of.Client))
	}

	links := l.headerLinks()
	inHeader := in.OtherActions && in.Compact && l.fitsInHeader(title, append(links, l.otherActions()))
	if inHeader {
		links = append([]ui.Button{l.otherActions()}, links...)
	}
	rows = append([]widget.Row{l.headerRow(title, links)}, rows...)
	if in.OtherActions && !inHeader {
		rows = append(rows, l.footerRow())
	}

	_, height := widget.Heights(rows)
	r := in.Placement.Place(width, height+2*margin)
	inner := draw.Rect{X: r.X + c.Size(padding), Y: r.Y + margin, W: r.W - 2*c.Size(padding), H: height}
	return arranged{title: title, rows: rows, rect: r, inner: inner}
}

// FirstControl returns the node to focus when the card is opened from the keyboard. It's set by Draw.
func (p *Panel) FirstControl() string { return p.firstControl }

// firstAction returns the ID of the first enabled action button, falling back to the close button.
func firstAction(nodes []ui.Node, bound widget.Bindings) string {
	for _, n := range nodes {
		if _, acts := bound[n.ID].Intent.(Perform); acts && !n.Disabled {
			return n.ID
		}
	}
	return CloseID
}

// titleSize is the title's font size, before scaling.
const titleSize = ui.SizeBody + 1

// headerLinks returns the links that always go beside the title.
func (l *layout) headerLinks() (links []ui.Button) {
	c := l.c
	if l.Details {
		links = append(links, ui.Button{ID: c.On(ID+"/details", OpenDetails{}), Label: "Details", Kind: ui.Link})
	}
	return append(links, closeButton(c, ID, Close{}))
}

// closeButton returns the close button for the card with the given node ID.
func closeButton(c widget.Surface, card string, i widget.Intent) ui.Button {
	b := widget.CloseButton(c.On(card+"/close", i))
	b.Key = "Escape"
	return b
}

// linksWidth returns how much of the header's width links use. The last one is the close button, which has its own
// margin and so can extend into the card's padding.
func (l *layout) linksWidth(links []ui.Button) float32 {
	width := -l.c.Size(padding - widget.Gap)
	for _, b := range links {
		width += l.c.ButtonWidth(b)
	}
	return width
}

// fitsInHeader reports whether title fits beside links without being truncated.
func (l *layout) fitsInHeader(title string, links []ui.Button) bool {
	return l.c.Width(draw.SansBold, titleSize, title)+l.linksWidth(links) <= l.width
}

func (l *layout) headerRow(title string, links []ui.Button) widget.Row {
	c := l.c
	return widget.Row{Height: c.ControlHeight(), Draw: func(r draw.Rect) {
		right := widget.CutRight(&r, l.linksWidth(links))
		right.W += c.Size(padding - widget.Gap) // add back the close button's overhang
		c.Text(draw.Point{X: r.X, Y: r.Center().Y}, title, draw.SansBold, titleSize, draw.Left, max(r.W, 1), c.Theme.Text)
		for _, b := range links {
			c.Button(widget.CutLeft(&right, c.ButtonWidth(b)), b)
		}
	}}
}

func (l *layout) otherActions() ui.Button {
	return ui.Button{ID: l.c.On(OtherID, OpenOtherActions{}), Label: "Other actions", Kind: ui.Link}
}

// footerRow returns the row with the "Other actions" link.
func (l *layout) footerRow() widget.Row {
	const labelInset = 11 // the button's padding; shift by it to align the label with the text above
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

func gapRow() widget.Row { return widget.Row{Height: widget.Gap, Draw: func(draw.Rect) {}} }
