package widget

import (
	"raftarium/viz/draw"
	"raftarium/viz/ui"
)

// Dialog holds the open dialog's bounds and scroll position. All dialogs share a single instance.
type Dialog struct {
	Window  draw.Rect // the whole window, which the dialog covers
	ScrollY float32   // scroll position, in points
}

// Dialog dimensions, in points.
const (
	// DialogPadding is a dialog's total horizontal padding.
	DialogPadding = 36
	// DialogChrome is the height taken up by a dialog's title and margins.
	DialogChrome = 90
	// DialogChromeWithFoot is DialogChrome plus the gap above a row of footer buttons.
	DialogChromeWithFoot = 110
	// ParagraphGap is the space below a dialog's introduction.
	ParagraphGap = 8

	dialogMargins     = 16 // left and right margins combined
	tallDialogMargins = 40 // top and bottom margins combined, for long lists
)

// Width clamps want to the window's width, minus margins.
func (d *Dialog) Width(want float32) float32 { return min(want, d.Window.W-dialogMargins) }

// ListHeight clamps want to the window's height, minus margins. It's meant for dialogs with long lists.
func (d *Dialog) ListHeight(want float32) float32 { return min(want, d.Window.H-tallDialogMargins) }

// Scroll implements [Scroller]. The next call to Content or List clamps the position.
func (d *Dialog) Scroll(by draw.Point) { d.ScrollY += by.Y }

// Content draws a scrollable area in r for content of the given height. body draws the content, starting at the y
// coordinate that it's given.
func (d *Dialog) Content(c Surface, r draw.Rect, height float32, body func(top float32)) {
	const gapBelow = 10 // between the content and the dialog's buttons
	r.H = max(r.H-gapBelow, 0)
	maxScroll := c.ScrollContent(r, height, d.ScrollY, body)
	d.ScrollY = min(max(d.ScrollY, 0), maxScroll)
}

// List draws rows of the given heights in a scrollable area. It calls row for each visible row.
func (d *Dialog) List(c Surface, r draw.Rect, id, label string, heights []float32, row func(i int, r draw.Rect)) {
	maxScroll := c.Scroll(r, ui.ScrollArea{ID: id, Label: label, Offset: d.ScrollY, Heights: heights}, row)
	d.ScrollY = min(max(d.ScrollY, 0), maxScroll)
}

// SubmitButton draws a dialog's main button at the right end of its footer.
func (c Surface) SubmitButton(footer draw.Rect, label string) {
	b := ui.Button{ID: c.On("dialog/ok", Submit{}), Label: label, Kind: ui.Primary, Centered: true}
	const minWidth = 96
	w := max(c.ButtonWidth(b), minWidth)
	c.Button(draw.Rect{X: footer.X + footer.W - w, Y: footer.Y, W: w, H: footer.H}, b)
}

// Row is a list row that draws itself, so that one list can mix different kinds of rows.
type Row struct {
	Height float32
	Draw   func(r draw.Rect)
}

// Heights returns the height of each row, and their sum.
func Heights(rows []Row) (heights []float32, total float32) {
	for _, row := range rows {
		heights = append(heights, row.Height)
		total += row.Height
	}
	return heights, total
}
