package shell

import (
	"raftarium/netsim/cluster/script"
	"raftarium/viz/scene"
)

// Press presses the node with the given ID. It reports whether there is such a node and whether it
// can be pressed. twice marks a double-click.
func (s *Shell) Press(id string, twice bool) bool {
	var i intent
	switch n := s.tree.Find(id); {
	case n == nil:
		i = s.hidden(id)
	case !n.Disabled:
		i = s.intentOf(id, twice)
	}
	if i == nil {
		return false
	}
	s.Apply(i)
	return true
}

// binding is the meaning of a node in the last layout.
type binding struct {
	intent  intent
	command *Command // explains the node in its tooltip; may be nil
}

// on makes a press on a node apply an intent, until the next layout. It returns the node's ID.
func (s *Shell) on(id string, i intent) string { return s.onFor(id, i, nil) }

// onFor is like on, for one of several nodes that share a command.
func (s *Shell) onFor(id string, i intent, c *Command) string {
	s.bound[id] = binding{i, c}
	return id
}

// intentOf returns the intent for a press on a node, or nil.
func (s *Shell) intentOf(id string, twice bool) intent {
	if t := s.scratch.Thing(id); t.Kind != scene.Nothing {
		return s.pressThing(t, twice)
	}
	if event, at, ok := s.scratch.Instant(id); ok {
		return visit{event, at}
	}
	if c := byNode(id); c != nil {
		return c.intent(&s.model)
	}
	return s.bound[id].intent
}

// pressThing returns the intent for a click on a thing on the stage or in the logs.
func (s *Shell) pressThing(t scene.Thing, twice bool) intent {
	switch t.Kind {
	case scene.Server:
		if s.stage.tool != noTool {
			return choose{int(t.Server)}
		}
		if twice {
			return crashOrRestart(&s.model, t.Server)
		}
	case scene.Cell:
		return followCell{t}
	case scene.Operation:
		return followOperation{t}
	case scene.Message:
		return freeze{t}
	case scene.Link:
		if s.view.IsCut(t.From, t.To) {
			return act{Action: script.Mend{From: t.From, To: t.To, OneWay: true}}
		}
		return act{Action: script.Cut{From: t.From, To: t.To, OneWay: true}}
	}
	return Select{t}
}

// hidden returns the intent of a button that is in a menu or a folded section, or nil. Programs press
// such buttons by their IDs.
func (s *Shell) hidden(id string) intent {
	if c := byNode(id); c != nil && s.offers(c) {
		return c.intent(&s.model)
	}
	for _, w := range workloads {
		if id == loadNode(w) {
			return loadIntent(w)
		}
	}
	return nil
}
