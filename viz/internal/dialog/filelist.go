package dialog

import (
	"path/filepath"
	"slices"
	"strconv"

	"raftarium/viz/draw"
	"raftarium/viz/internal/widget"
	"raftarium/viz/ui"
)

// File list dimensions, in points.
const (
	filesWidth  = 560
	filesRowGap = 4
)

// FileList is a scenario file picker for platforms with no native file dialog. It lists the folder as it was when the
// dialog opened.
type FileList struct {
	Folder string
	Names  []string // a file in another folder has its full path
}

// Draw draws the dialog.
func (p *FileList) Draw(c widget.Surface, d *widget.Dialog) {
	width, help := d.Width(filesWidth), p.help()
	helpHeight := c.ParagraphHeight(width-widget.DialogPadding, help, draw.Sans, ui.SizeBody)
	rowHeight := c.ControlHeight() + filesRowGap
	height := d.ListHeight(helpHeight + float32(len(p.Names))*rowHeight + widget.DialogChrome)
	r := c.Dialog(d.Window, "dialog", "Open a file", width, height)

	c.Paragraph(r, help, draw.Sans, ui.SizeBody, c.Theme.Dim)
	c.Add(ui.Node{ID: "files/help", Role: ui.RoleText, Label: help, Rect: draw.Rect{X: r.X, Y: r.Y, W: r.W, H: helpHeight}})
	widget.CutTop(&r, helpHeight+widget.ParagraphGap)
	if len(p.Names) == 0 {
		return
	}

	heights := slices.Repeat([]float32{rowHeight}, len(p.Names))
	d.List(c, r, "files", "Scenario files", heights, func(i int, r draw.Rect) {
		r.H -= filesRowGap
		c.Button(r, ui.Button{ID: c.On("file/"+strconv.Itoa(i), OpenFile{p.Names[i]}), Label: p.label(p.Names[i])})
	})
}

// label returns the text of a file's button. Any folder comes last, so that a long path can't push the name out of view.
func (p *FileList) label(name string) string {
	folder, file := filepath.Split(name)
	if folder == "" {
		return file
	}
	if relative, err := filepath.Rel(p.Folder, folder); err == nil && filepath.IsLocal(relative) {
		folder = relative
	}
	return file + "  ·  " + filepath.Clean(folder)
}

func (p *FileList) help() string {
	const drop = " You can also drop a file on the window, or paste a link."
	if len(p.Names) == 0 {
		return "There is no scenario file in " + p.Folder + ". Press Save to create one." + drop
	}
	return "The newest files come first. The working folder is " + p.Folder + "." + drop
}
