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
	const pixelsPerPoint = 2
	var file strings.Builder
	var err error
	p := s.viewPicture()
	name := "raftarium-" + views[s.screen.Tab()].name + s.requestedPicture
	switch {
	case p == nil: // only the view Two futures can be empty
		err = errors.New("there are no two futures to show")
	case s.requestedPicture == ".png":
		err = p.WritePNG(&file, pixelsPerPoint)
	default:
		err = p.WriteSVG(&file)
	}
	s.requestedPicture = ""

	if err == nil {
		name, err = s.host.Save(name, file.String())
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
	o := scene.Options{Theme: s.settings.Palette(s.host), Asking: s.player.AtQuestion(), LogsFirst: s.logsFirst()}
	switch s.screen.Tab() {
	case onscreen.TabCluster:
		const noCaption, smallestFont = "", 16
		return picture.Slide(s.view, o, noCaption, picture.Width, picture.Height, smallestFont)
	case onscreen.TabKeys: // the view Service
		return picture.Chart(s.view, o, func(f *scene.Frame, r draw.Rect, _ *scene.Plot) {
			f.Options.Labels = true
			f.Service(r, s.values.top)
		})
	}
	return s.charts.Picture(s.chart(), s.view, o, views[s.screen.Tab()].label)
}
