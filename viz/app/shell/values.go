package shell

import (
	"raftarium/netsim/cluster/story"
	"raftarium/viz/draw"
	"raftarium/viz/scene"
)

// valuesPanel is the view of the service: the values and the session table of each server.
type valuesPanel struct {
	top float32 // the scroll position
}

func (p *valuesPanel) draw(s *Shell, f frame, r draw.Rect) {
	f.Options.Labels = s.labels()
	hidden := f.Service(r, p.top)
	p.top = min(max(p.top, 0), hidden)
}

func (p *valuesPanel) scroll(_ *Shell, by draw.Point) { p.top += by.Y }

// followOperation selects an operation and opens its story.
type followOperation struct{ scene.Thing }

func (i followOperation) apply(m *model) {
	Select{i.Thing}.apply(m)
	showStory{story.Subject{Client: i.Client, Seq: i.Seq}}.apply(m)
}

// firstTab returns the view in which the open scenario starts.
func (m *model) firstTab() tab {
	if m.recording != nil && m.recording.Code.Playback.Contradiction != nil {
		return tabHistories
	}
	if m.origin.file.View() == "service" {
		return tabKeys
	}
	return tabCluster
}
