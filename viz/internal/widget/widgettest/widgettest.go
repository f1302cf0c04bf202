// Package widgettest lets a test draw a panel and press its nodes, without a shell.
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

// Screen is a window in which a test draws one panel.
type Screen struct {
	Surface widget.Surface
	Frame   *scene.Frame
	Dialog  *widget.Dialog
	Area    draw.Rect // the whole window

	t     testing.TB
	paint func(*Screen)
}

// New returns a screen that shows a view, which may be nil. It calls paint for each layout, and
// makes the first one.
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

// Layout draws the panel again.
func (s *Screen) Layout() {
	s.Frame.List.Reset()
	s.Frame.Tree.Reset()
	s.Frame.Scratch.Begin()
	clear(s.Surface.Bindings)
	s.Surface.Begin(s.Frame.List, s.Frame.Tree)
	s.paint(s)
}

// Has reports whether the last layout has a node.
func (s *Screen) Has(id string) bool { return s.Frame.Tree.Find(id) != nil }

// Node returns a node of the last layout. The test fails if there is none.
func (s *Screen) Node(id string) ui.Node {
	s.t.Helper()
	if !s.Has(id) {
		s.t.Fatalf("there is no node %q in:\n%s", id, s.Text())
	}
	return *s.Frame.Tree.Find(id)
}

// Text returns the ID, the label and the value of each node, one node in a line.
func (s *Screen) Text() string {
	var b strings.Builder
	for _, n := range s.Frame.Tree.Nodes {
		fmt.Fprintln(&b, n.ID, n.Label, n.Value)
	}
	return b.String()
}

// Press returns the intent of a node. If that changes the panel's own state, Press applies it, draws
// the panel again and returns nil.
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

// Drag presses the pointer at the first point, and releases it at the last. It returns the intent
// of the release.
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

// Store is a [widget.Store] in memory.
type Store map[string]string

// Load implements [widget.Store].
func (s Store) Load(key string) string { return s[key] }

// Store implements [widget.Store].
func (s Store) Store(key, value string) { s[key] = value }
