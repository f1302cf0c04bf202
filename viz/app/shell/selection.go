package shell

import (
	"cmp"

	"raftarium/kv"
	"raftarium/netsim"
	"raftarium/netsim/cluster"
	"raftarium/raft"
	"raftarium/viz/scene"
)

// selection has the things that the user points at. All panels share it.
type selection struct {
	selected scene.Thing
	hover    scene.Thing
	frozen   netsim.EventID // the message on which the run was paused, 0 if none
	byMenu   bool           // the thing is selected only while its menu is open
}

// Select selects a thing for the inspector. The zero value clears the selection.
type Select struct{ Thing scene.Thing }

func (i Select) apply(m *model) {
	m.selected, m.byMenu = i.Thing, false
	m.menu, m.story = nil, storyPanel{}
	if i.Thing.Kind != scene.Message {
		m.frozen = 0
	}
}

// freeze pauses the run on a message.
type freeze struct{ Thing scene.Thing }

func (i freeze) apply(m *model) {
	m.selected, m.byMenu = i.Thing, false
	m.halt()
	m.frozen, m.story = i.Thing.Message, storyPanel{}
}

// forget clears references to things that no longer exist.
func (m *model) forget() {
	if !m.exists(m.selected) {
		m.selected = scene.Thing{}
	}
	if m.frozen != 0 && m.message(m.frozen) == nil {
		m.frozen = 0
	}
	if m.menu != nil && !m.exists(m.menu.Of) {
		m.menu = nil
	}
}

// exists reports whether t is in the view. The thing Nothing always exists.
func (m *model) exists(t scene.Thing) bool {
	switch t.Kind {
	case scene.Server:
		return m.server(t.Server) != nil
	case scene.Client:
		return m.client(t.Client) != nil
	case scene.Message:
		return m.message(t.Message) != nil
	case scene.Cell:
		s := m.server(t.Server)
		return s != nil && t.Index <= s.Raft.Last()
	}
	return true
}

// subject returns the server for a command: the one that the user points at, else the leader.
func (m *model) subject() raft.ID { return cmp.Or(m.pointed(), m.leader()) }

// pointed returns the selected server, else the server under the pointer, else None.
func (m *model) pointed() raft.ID {
	for _, t := range [...]scene.Thing{m.selected, m.hover} {
		if (t.Kind == scene.Server || t.Kind == scene.Cell) && m.server(t.Server) != nil {
			return t.Server
		}
	}
	return raft.None
}

// asker returns the client for a command: the selected client, else the first idle client, else the
// first client. It returns 0 without clients. A client that has left accepts no operations.
func (m *model) asker() kv.ClientID {
	active := m.view.Clients[:m.view.Active]
	if id := m.selected.Client; m.selected.Kind == scene.Client && int(id) <= len(active) {
		return id
	}
	for i := range active {
		if c := &active[i]; !c.Busy && c.Queued == 0 {
			return c.ID
		}
	}
	if len(active) > 0 {
		return active[0].ID
	}
	return 0
}

// target returns the message that D drops: the message under the pointer, else the selected
// message, else the next one to arrive.
func (m *model) target() netsim.EventID {
	for _, t := range [...]scene.Thing{m.hover, m.selected} {
		if t.Kind == scene.Message {
			if msg := m.message(t.Message); msg != nil && !msg.Lost {
				return t.Message
			}
		}
	}
	var first *cluster.MessageView
	for i := range m.view.InFlight {
		if msg := &m.view.InFlight[i]; first == nil || msg.Due < first.Due {
			first = msg
		}
	}
	if first == nil {
		return 0
	}
	return first.ID
}
