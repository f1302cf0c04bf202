package widget

import (
	"raftarium/viz/draw"
	"raftarium/viz/ui"
)

// Dialog is the place and the scroll position of the open dialog. All dialogs share one.
type Dialog struct {
	Window draw.Rect // the whole window, which the dialog covers
	Top    float32   // the scroll position
}

// The measures of a dialog, in points.
const (
	// DialogPadding is the part of a dialog's width that its contents do not get.
	DialogPadding = 36
	// DialogChrome is the height that a dialog needs beside its contents, for its title and margins.
	DialogChrome = 90
	// DialogChromeWithFoot is DialogChrome with the space above a row of buttons.
	DialogChromeWithFoot = 110
	// ParagraphGap is the space below a dialog's introduction.
	ParagraphGap = 8

	dialogMargins     = 16 // between a dialog and both sides of the window
	tallDialogMargins = 40 // above and below a dialog with a long list
)

// Width limits the wanted width of a dialog to the window, less its margins.
func (d *Dialog) Width(want float32) float32 { return min(want, d.Window.W-dialogMargins) }

// ListHeight limits the wanted height of a dialog with a long list to the window, less its margins.
func (d *Dialog) ListHeight(want float32) float32 { return min(want, d.Window.H-tallDialogMargins) }

// Scroll implements [Scroller]. Content and List limit the position when they next draw.
func (d *Dialog) Scroll(by draw.Point) { d.Top += by.Y }

// Content draws content of a height in a scrollable area. body receives the top of the content.
func (d *Dialog) Content(c Surface, r draw.Rect, height float32, body func(top float32)) {
	const gapBelow = 10 // between the content and the dialog's buttons
	r.H = max(r.H-gapBelow, 0)
	most := c.ScrollContent(r, height, d.Top, body)
	d.Top = min(max(d.Top, 0), most)
}

// List draws rows of the given heights in a scrollable area. It calls row for the visible ones.
func (d *Dialog) List(c Surface, r draw.Rect, id, label string, heights []float32, row func(i int, r draw.Rect)) {
	most := c.Scroll(r, ui.ScrollArea{ID: id, Label: label, Offset: d.Top, Heights: heights}, row)
	d.Top = min(max(d.Top, 0), most)
}

// SubmitButton draws the button that ends a dialog, at the right of its foot.
func (c Surface) SubmitButton(foot draw.Rect, label string) {
	b := ui.Button{ID: c.On("dialog/ok", Submit{}), Label: label, Kind: ui.Primary, Centered: true}
	const leastWidth = 96
	w := max(c.ButtonWidth(b), leastWidth)
	c.Button(draw.Rect{X: foot.X + foot.W - w, Y: foot.Y, W: w, H: foot.H}, b)
}

// Row is a row of a list whose rows differ in kind.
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
