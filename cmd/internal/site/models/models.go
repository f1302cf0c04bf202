// Package models builds the book's interactive figures, in which the reader moves things around to try to break a rule.
//
// A position holds the reader's choices, such as the lengths of two logs. Package sim turns it into an outcome, using
// real servers or the history checker. The model's file in this package then turns the outcome into a view: a drawing,
// a caption, and controls that lead to other positions. See votes.go for a short example.
//
// At build time we visit every reachable position and store its view in a table. The manual's model.js just displays
// rows of that table, so it needs neither WebAssembly nor any knowledge of Raft.
package models

import (
	"fmt"
	"maps"
	"slices"

	"raftarium/cmd/internal/article"
	"raftarium/cmd/internal/site/models/internal/sim"
)

var byName = map[string]model{
	"crashes":     crashes,
	"votes":       votes,
	"check":       check,
	"restriction": restriction,
	"commit":      commit,
	"reads":       reads,
	"lists":       lists,
}

// Find returns the model with the given name.
func Find(name string) (article.Model, error) {
	m, found := byName[name]
	if !found {
		return article.Model{}, fmt.Errorf("found the model %q, want one of %v", name, slices.Sorted(maps.Keys(byName)))
	}

	printed := m.tour[len(m.tour)-1]
	wide := m.view(printed, laptop)
	narrow := m.view(printed, phone)
	return article.Model{
		WrongRule: m.wrongLabel,
		RaftRule:  m.raftLabel,
		Wide:      wide.picture.svg(m.height),
		Narrow:    narrow.picture.svg(m.height),
		Sentence:  wide.captionHTML(),
		Table:     func() ([]byte, error) { return newTable(m).script() },
	}, nil
}

type model struct {
	view   viewFunc
	height float64 // in pixels

	// Labels for the rule switch; empty unless the positions are [sim.Switchable].
	wrongLabel, raftLabel string

	// tour lists the positions shown as slides. The model opens at the first. The last is used in print, and must have
	// Raft's rule switched on.
	tour []sim.Position
}

// viewFunc renders a position for a screen size.
type viewFunc func(sim.Position, screen) view

// simulateAndDraw composes a model's two halves into a viewFunc, which accepts only positions of type P.
func simulateAndDraw[P sim.Position, Outcome any](simulate func(P) Outcome, draw func(Outcome, screen) view) viewFunc {
	return func(at sim.Position, s screen) view {
		return draw(simulate(at.(P)), s)
	}
}

// reachable returns every position that the reader can reach from the initial one.
func (m model) reachable() []sim.Position {
	all := []sim.Position{m.tour[0]}
	found := map[sim.Position]bool{m.tour[0]: true}
	for i := 0; i < len(all); i++ {
		for _, next := range m.successors(all[i]) {
			if !found[next] {
				found[next] = true
				all = append(all, next)
			}
		}
	}
	return all
}

// successors returns the positions that are one move away.
func (m model) successors(at sim.Position) []sim.Position {
	next := m.view(at, laptop).moves()
	if switchable, hasSwitch := at.(sim.Switchable); hasSwitch {
		next = append(next, switchable.WithRule(sim.WrongRule), switchable.WithRule(sim.RaftRule))
	}
	return next
}
