package shell

import (
	"raftarium/kv"
	"raftarium/netsim"
	"raftarium/netsim/cluster"
	"raftarium/netsim/cluster/script"
	"raftarium/netsim/cluster/story"
	"raftarium/raft"
	"raftarium/viz/draw"
	"raftarium/viz/scene"
	"raftarium/viz/ui"
)

// inspectorPanel describes the selected thing.
type inspectorPanel struct {
	top  float32 // the scroll position
	last lastEvent
}

func (p *inspectorPanel) draw(s *Shell, f frame, r draw.Rect) {
	s.list.Rect(r, 0, s.ctx.Theme.Panel)
	if about := s.storyOf(s.selected); about != (story.Subject{}) && r.H > 2.5*s.ctx.ControlHeight() {
		// The button comes after the panel in the tree.
		defer s.ctx.Button(cutBottom(&r, s.ctx.ControlHeight()), ui.Button{
			ID: s.on("inspector/story", showStory{about}), Label: about.Title(), Kind: ui.Link, Icon: draw.IconChevronRight, IconAfter: true,
		})
	}
	if b, ok := s.outlookButton("inspector/outlook"); ok && r.H > 2.5*s.ctx.ControlHeight() {
		defer s.ctx.Button(cutBottom(&r, s.ctx.ControlHeight()), b)
	}
	f.Options.Event = p.eventOf(s)
	height := f.Inspector(r, p.top)
	p.top = min(max(p.top, 0), max(height-r.H, 0))
}

func (p *inspectorPanel) scroll(_ *Shell, by draw.Point) { p.top += by.Y }

// lastEvent caches the newest event of the selected thing and the end of the searched part of the
// trace, so that a frame searches only new events.
type lastEvent struct {
	of    scene.Thing
	world *cluster.Session
	term  raft.Term // the term of a selected log entry, because another entry can replace it at its index
	upTo  netsim.EventID
	found netsim.Record
}

// eventOf returns the newest event of the selected thing. It returns the zero value if there is
// none or if the trace no longer contains it.
func (p *inspectorPanel) eventOf(s *Shell) netsim.Record {
	now := lastEvent{of: s.selected, world: s.world}
	var mine func(r *netsim.Record) bool
	switch t := s.selected; t.Kind {
	case scene.Server:
		mine = func(r *netsim.Record) bool { return r.Node == netsim.NodeID(t.Server) && r.Kind != netsim.Lost }
	case scene.Client:
		mine = func(r *netsim.Record) bool {
			return r.Node == script.MaxServers+netsim.NodeID(t.Client) && r.Kind != netsim.Lost
		}
	case scene.Message:
		mine = func(r *netsim.Record) bool { return r.Kind == netsim.Lost && r.Number == t.Message }
	case scene.Cell:
		v := s.server(t.Server)
		if v == nil || v.Raft.Entry(t.Index) == nil {
			return netsim.Record{}
		}
		e := v.Raft.Entry(t.Index)
		now.term = e.Term
		cmd, err := kv.DecodeCommand(e.Data)
		command := err == nil && e.Kind == raft.EntryCommand
		mine = func(r *netsim.Record) bool {
			if r.Kind != netsim.Delivery || r.Node != netsim.NodeID(t.Server) {
				return false
			}
			switch m := r.Payload.(type) {
			case *raft.AppendEntries:
				return carriesEntry(m, e)
			case *kv.Request:
				return command && m.Client == cmd.Client && m.Seq == cmd.Seq
			}
			return false
		}
	default:
		return netsim.Record{}
	}
	if l := &p.last; l.of == now.of && l.world == now.world && l.term == now.term && l.upTo <= s.view.Events {
		now.upTo, now.found = l.upTo, l.found
	}
	for id := s.view.Events; id > now.upTo; id-- {
		r, ok := s.world.Trace(id)
		if !ok {
			break
		}
		if mine(r) {
			now.found = *r
			break
		}
	}
	now.upTo = s.view.Events
	p.last = now
	return now.found
}

// carriesEntry reports whether an AppendEntries request contains an entry.
func carriesEntry(m *raft.AppendEntries, e *raft.Entry) bool {
	i := int64(e.Index) - int64(m.PrevIndex) - 1
	return i >= 0 && i < int64(len(m.Entries)) && m.Entries[i].Term == e.Term
}
