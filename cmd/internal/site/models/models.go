// Package models makes the figures of the book in which the reader moves something, and tries to break a rule.
//
// A position is a few small numbers, its knobs, such as the lengths of two logs. A model is one function, which puts
// real servers or the checker of histories into a position, and draws what they did. The build visits every position
// that a reader can reach, and writes the pictures into a table. The manual's model.js only shows rows of that table,
// so a chapter needs no WebAssembly, and its script knows nothing about Raft.
package models

import (
	"fmt"
	"maps"
	"slices"
	"strings"

	"raftarium/cmd/internal/article"
)

// position has the value of each knob. It is never changed in place.
type position []int

// In a model with a switch, the first knob is that switch.
const (
	ruleKnob = 0

	wrongRule = 0
	raftRule  = 1
)

// key returns the name of a position in a table, such as "1 3 2".
func (p position) key() string { return strings.Trim(fmt.Sprint([]int(p)), "[]") }

func (p position) with(knob, value int) position {
	changed := slices.Clone(p)
	changed[knob] = value
	return changed
}

// rulesOff returns the rules of raft/core that are off in a position whose switch controls the named rule.
func (p position) rulesOff(rule string) []string {
	if p[ruleKnob] == raftRule {
		return nil
	}
	return []string{rule}
}

type model struct {
	draw                  func(*picture, position)
	height                float64 // of its pictures, in pixels
	wrongLabel, raftLabel string  // of the switch, or ""

	// tour has the positions of the slides. The model opens with the first one, and paper shows the last one, in
	// which Raft's rule must be on.
	tour []position
}

var byName = map[string]model{
	"crashes": crashes, "votes": votes, "check": check, "restriction": restriction,
	"commit": commit, "reads": reads, "lists": lists,
}

// Find returns the model that a chapter names.
func Find(name string) (article.Model, error) {
	m, found := byName[name]
	if !found {
		return article.Model{}, fmt.Errorf("found the model %q, want one of %v", name, slices.Sorted(maps.Keys(byName)))
	}
	telling := m.tour[len(m.tour)-1]
	wide := m.pictureOf(telling, laptop)
	return article.Model{
		WrongRule: m.wrongLabel, RaftRule: m.raftLabel,
		Wide: wide.still(m.height), Narrow: m.pictureOf(telling, phone).still(m.height),
		Sentence: wide.sentence, Table: m.script,
	}, nil
}

func (m model) pictureOf(at position, s screen) *picture {
	p := &picture{screen: s, at: at}
	m.draw(p, at)
	return p
}
