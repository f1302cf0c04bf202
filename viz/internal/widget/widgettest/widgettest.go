// Package widgettest lets tests draw a panel and click its nodes without a shell. Start with [New].
package widgettest

import (
	"fmt"
	"strings"
	"testing"

	"raftarium/netsim/cluster"
	"raftarium/viz/draw"
	"raftarium/viz/internal/widget"
	"raftarium/viz/scene"
	"raftarium/viz/ui"
)

// Screen is a fake window that holds the panel under test.
type Screen struct {
	Surface widget.Surface
	Frame   *scene.Frame
	Dialog  *widget.Dialog
	Area    draw.Rect // the whole window

	t     testing.TB
	paint func(*Screen)
}

// New returns a screen that shows v, which may be nil, and lays it out once. Every layout pass calls paint.
func New(t testing.TB, v *cluster.View, paint func(*Screen)) *Screen {
	area := draw.Rect{W: 1280, H: 800}
	s := &Screen{
		Surface: widget.Surface{Context: &ui.Context{Theme: &ui.Dark}, Bindings: widget.Bindings{}},
		Frame:   &scene.Frame{View: v, List: new(draw.List), Tree: new(ui.Tree), Scratch: new(scene.Scratch), Options: scene.Options{Theme: &ui.Dark}},
		Dialog:  &widget.Dialog{Window: area},
		Area:    area,
		t:       t,
		paint:   paint,
	}
	s.Layout()
	return s
}

// Layout redraws the panel.
func (s *Screen) Layout() {
	s.Frame.List.Reset()
	s.Frame.Tree.Reset()
	s.Frame.Scratch.Begin()
	clear(s.Surface.Bindings)
	s.Surface.Begin(s.Frame.List, s.Frame.Tree)
	s.paint(s)
}

// Has reports whether the last layout pass added a node with the given ID.
func (s *Screen) Has(id string) bool { return s.Frame.Tree.Find(id) != nil }

// Node returns the node with the given ID, failing the test if there is none.
func (s *Screen) Node(id string) ui.Node {
	s.t.Helper()
	if !s.Has(id) {
		s.t.Fatalf("there is no node %q in:\n%s", id, s.Text())
	}
	return *s.Frame.Tree.Find(id)
}

// Text lists each node's ID, label and value, one node per line.
func (s *Screen) Text() string {
	var b strings.Builder
	for _, n := range s.Frame.Tree.Nodes {
		fmt.Fprintln(&b, n.ID, n.Label, n.Value)
	}
	return b.String()
}

// Press clicks a node and returns its intent. If the intent is a func(), Press instead calls it, redraws the panel and
// returns nil.
func (s *Screen) Press(id string) widget.Intent {
	s.t.Helper()
	intent := s.Surface.Bindings[s.Node(id).ID].Intent
	change, ok := intent.(func())
	if !ok {
		return intent
	}
	change()
	s.Layout()
	return nil
}

// Drag drags the pointer through points and returns the intent produced on release.
func (s *Screen) Drag(p widget.Grabber, points ...draw.Point) (last widget.Intent) {
	in := widget.Input{Input: &ui.Input{Start: points[0], Pointer: points[0]}}
	g := p.Grab(in, s.Frame.Tree.At(points[0]))
	if g.Move == nil {
		return nil
	}
	for i, at := range points {
		in.Pointer = at
		in.Released = i == len(points)-1
		last = g.Move(in)
	}
	if g.End != nil {
		g.End()
	}
	s.Layout()
	return last
}

// Store is an in-memory [widget.Store].
type Store map[string]string

// Load implements [widget.Store].
func (s Store) Load(key string) string { return s[key] }

// Store implements [widget.Store].
func (s Store) Store(key, value string) { s[key] = value }
