// Package models makes the figures of the book in which the reader moves something, and tries to break a rule.
//
// A model has three steps. A position holds the reader's choices, such as the lengths of two logs. Package sim turns
// the position into an outcome, with real servers or the history checker. The model's file in this package then turns
// the outcome into a view: a picture, a sentence, and controls that lead to other positions.
//
// The build visits every position that a reader can reach, and writes the views into a table. The manual's model.js
// only shows rows of that table, so a chapter needs no WebAssembly, and its script knows nothing about Raft.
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

// Find returns the model that a chapter names.
func Find(name string) (article.Model, error) {
	m, found := byName[name]
	if !found {
		return article.Model{}, fmt.Errorf("found the model %q, want one of %v", name, slices.Sorted(maps.Keys(byName)))
	}

	telling := m.tour[len(m.tour)-1]
	wide := m.view(telling, laptop)
	narrow := m.view(telling, phone)
	return article.Model{
		WrongRule: m.wrongLabel,
		RaftRule:  m.raftLabel,
		Wide:      wide.picture.svg(m.height),
		Narrow:    narrow.picture.svg(m.height),
		Sentence:  wide.sentenceHTML(),
		Table:     func() ([]byte, error) { return newTable(m).script() },
	}, nil
}

type model struct {
	view   viewFunc
	height float64 // of its pictures, in pixels

	// The labels of the switch. They are empty unless the positions are [sim.Switchable].
	wrongLabel, raftLabel string

	// tour has the positions of the slides. The model opens with the first one, and paper shows the last one, in
	// which Raft's rule must be on.
	tour []sim.Position
}

// viewFunc returns the view of a position on a screen.
type viewFunc func(sim.Position, screen) view

// simulateAndDraw joins the two halves of a model. All positions of that model must have the type P.
func simulateAndDraw[P sim.Position, Outcome any](simulate func(P) Outcome, draw func(Outcome, screen) view) viewFunc {
	return func(at sim.Position, s screen) view {
		return draw(simulate(at.(P)), s)
	}
}

// reachable returns every position to which the reader's moves can lead from the opening.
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

// successors returns the positions that can directly follow a position.
func (m model) successors(at sim.Position) []sim.Position {
	next := m.view(at, laptop).moves()
	if switchable, hasSwitch := at.(sim.Switchable); hasSwitch {
		next = append(next, switchable.WithRule(sim.WrongRule), switchable.WithRule(sim.RaftRule))
	}
	return next
}
