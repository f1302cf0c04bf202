package shell

import (
	"errors"
	"strings"

	"raftarium/viz/draw"
	"raftarium/viz/internal/frame/onscreen"
	"raftarium/viz/internal/widget"
	"raftarium/viz/picture"
	"raftarium/viz/scene"
)

// This file saves the open view as a PNG or SVG file. The intent only records the request, and the next layout
// makes the file after it has drawn the view.

// saveView requests a picture of the view. Its value is the extension of the file: ".png" or ".svg".
type saveView string

func (i saveView) apply(m *model) {
	m.requestedPicture = string(i)
	m.screen.CloseMenu()
}

// The menu entries that save the view.
var (
	savePNG = widget.Item{Label: "Save this view as PNG", Intent: saveView(".png")}
	saveSVG = widget.Item{Label: "Save this view as SVG", Intent: saveView(".svg")}
)

// savePicture gives the user the requested picture.
func (s *Shell) savePicture() {
	m := &s.model
	const pixelsPerPoint = 2
	var file strings.Builder
	var err error
	p := s.viewPicture()
	name := "raftarium-" + views[m.screen.Tab()].name + m.requestedPicture
	switch {
	case p == nil: // only the view Two futures can be empty
		err = errors.New("there are no two futures to show")
	case m.requestedPicture == ".png":
		err = p.WritePNG(&file, pixelsPerPoint)
	default:
		err = p.WriteSVG(&file)
	}
	m.requestedPicture = ""

	if err == nil {
		name, err = m.host.Save(name, file.String())
	}
	if err != nil {
		s.Say("The picture was not saved: "+err.Error(), true)
		return
	}
	s.Say("Saved as "+name, false)
}

// viewPicture draws the contents of the view without its controls, in a size that does not depend on
// the window. It returns nil if the view is empty.
func (s *Shell) viewPicture() *picture.Picture {
	m := &s.model
	o := scene.Options{Theme: m.settings.Palette(m.host), Asking: m.player.AtQuestion(), LogsFirst: m.logsFirst()}
	switch m.screen.Tab() {
	case onscreen.TabCluster:
		const noCaption, smallestFont = "", 16
		return picture.Slide(m.view, o, noCaption, picture.Width, picture.Height, smallestFont)
	case onscreen.TabKeys: // the view Service
		return picture.Chart(m.view, o, func(f *scene.Frame, r draw.Rect, _ *scene.Plot) {
			f.Options.Labels = true
			f.Service(r, m.values.top)
		})
	}
	return m.charts.Picture(m.chart(), m.view, o, views[m.screen.Tab()].label)
}
