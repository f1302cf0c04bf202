package shell

import (
	"raftarium/viz/internal/widget"
	"raftarium/viz/picture"
	"raftarium/viz/scene"
)

// copyFrame copies HTML that shows the present moment in another web page.
type copyFrame struct{}

func (copyFrame) apply(m *model) {
	host, ok := m.host.(Linker)
	if !ok {
		m.say("This program has no page that a frame could load.", true)
		return
	}
	l, err := m.withRun(m.inRun().link)
	if err != nil {
		m.say("The run cannot be written: "+err.Error(), true)
		return
	}
	l.Embed = true
	l.Play = true
	l.Present = false
	l.View = ""
	l.About = ""
	l.Select = ""
	state := m.captionState()
	frame := picture.Frame(m.view, scene.Options{Theme: m.settings.Palette(m.host), Asking: m.player.AtQuestion(), Hidden: m.hiddenParts()}, m.name, state.SlideCaption().Text, host.Address(l))
	m.copyText(host, frame, copyReport{
		success: "Copied an iframe. Paste it into the HTML of your page.",
		failure: "The frame was not copied",
		remedy:  widget.Item{Label: "Save it as a file", Intent: saveText{"raftarium-frame.html", frame + "\n"}},
	})
}
