package shell

import (
	"strconv"

	"raftarium/viz/draw"
	"raftarium/viz/internal/widget"
	"raftarium/viz/ui"
)

// Chooser is a [Host] with its own file dialog, such as a browser.
type Chooser interface {
	// Choose opens the dialog and returns at once.
	Choose()
	// Chosen returns the chosen file, once.
	Chosen() (f File, ok bool)
}

// Folder is a [Host] that can list the scenario files of a folder. The interface shows them in a
// dialog.
type Folder interface {
	// Scenarios returns the folder and the names of its scenario files, the newest first.
	Scenarios() (folder string, names []string, err error)
	// ReadScenario reads the file of that name.
	ReadScenario(name string) File
}

// openable contains the scenario files in the dialog.
type openable struct {
	folder string
	names  []string
}

// The intents of opening a file.
type (
	// chooseFile asks the user for a scenario file.
	chooseFile struct{}
	// openFile opens a file of the list in the dialog.
	openFile struct{ at int }
)

func (chooseFile) apply(m *model) {
	switch h := m.host.(type) {
	case Chooser:
		h.Choose()
	case Folder:
		folder, names, err := h.Scenarios()
		if err != nil {
			m.say("The scenario files cannot be listed: "+err.Error(), true)
			return
		}
		m.openable = openable{folder, names}
		showDialog{dialogOpen}.apply(m)
	default:
		m.say("Drop a scenario file on the window to open it.", false)
	}
}

func (i openFile) apply(m *model) {
	h, ok := m.host.(Folder)
	if !ok || i.at < 0 || i.at >= len(m.openable.names) {
		return
	}
	m.take(h.ReadScenario(m.openable.names[i.at]))
}

// take opens a file that was dropped or chosen.
func (m *model) take(f File) {
	if f.Err != nil {
		m.showError(f.Name+" was not opened", f.Err.Error())
		return
	}
	if isHistory(f.Text) {
		openHistory{text: f.Text}.apply(m)
		return
	}
	m.inNewEntry(func() { Open{f.Name, f.Text}.apply(m) })
}

// takeChosen opens the file that the user chose in the dialog of the host.
func (s *Shell) takeChosen() {
	if h, ok := s.host.(Chooser); ok {
		if f, ok := h.Chosen(); ok {
			s.take(f)
			s.dirty = true
		}
	}
}

// drawOpen lists the scenario files of the folder.
func (s *Shell) drawOpen() {
	c, a := &s.ctx, &s.areas
	width, list := min(560, a.Whole.W-16), s.openable.names
	help := "Scenario files in " + s.openable.folder + ". You can also drop a file on the window."
	if len(list) == 0 {
		help = "There is no scenario file in " + s.openable.folder + ". Save writes one. You can also drop a file on the window."
	}
	helpH := c.ParagraphHeight(width-36, help, draw.Sans, ui.SizeBody)
	high := make([]float32, len(list))
	for i := range high {
		high[i] = c.ControlHeight() + 4
	}
	height := float32(len(list)) * (c.ControlHeight() + 4)
	in := c.Dialog(a.Whole, "dialog", "Open a scenario", width, min(helpH+height+90, a.Whole.H-40))
	c.Paragraph(in, help, draw.Sans, ui.SizeBody, c.Theme.Dim)
	c.Add(ui.Node{ID: "files/help", Role: ui.RoleText, Label: help, Rect: draw.Rect{X: in.X, Y: in.Y, W: in.W, H: helpH}})
	widget.CutTop(&in, helpH+8)
	if len(list) == 0 {
		return
	}
	s.dialogFrame.List(s.surface(), in, "files", "Scenario files", high, func(i int, r draw.Rect) {
		r.H -= 4
		c.Button(r, ui.Button{ID: s.on("file/"+strconv.Itoa(i), openFile{i}), Label: list[i]})
	})
}
