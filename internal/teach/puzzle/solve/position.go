// Package solve explores the possible moves in a turn-based task. [Start] returns the initial [Position], and [Search]
// visits those reachable from it.
//
// It's used by `raftarium run --solve`, and to test the built-in lessons and puzzles.
package solve

import (
	"fmt"
	"slices"
	"strings"

	"raftarium/internal/teach/lecture"
	"raftarium/netsim/cluster"
)

// Position is a task's state after some moves. Its fields are read-only.
type Position struct {
	*cluster.Session
	Task   *lecture.Task
	Played []*lecture.Move
	Won    bool
	// DeadEnd is the text of the first dead end hit so far, or "".
	DeadEnd string

	history string // see appendHistory
}

// Start returns a task's initial position. If realRaft is set, the rules that a puzzle disables are switched back on.
func Start(code cluster.Code, task *lecture.Task, realRaft bool) (Position, error) {
	s, err := task.Start(code, cluster.Options{Trace: -1}, realRaft)
	if err != nil {
		return Position{}, err
	}
	p := Position{Session: s, Task: task}
	p.evaluate()
	return p, nil
}

// evaluate checks whether a goal or dead end has been reached.
func (p *Position) evaluate() {
	p.Won = p.Task.Won(p.Session) != nil
	if !p.Won && p.DeadEnd == "" {
		p.DeadEnd = p.Task.DeadEnd(p.Session)
	}
}

// Offered returns the available moves, or none once the task is won.
func (p Position) Offered() []*lecture.Move {
	if p.Won {
		return nil
	}
	return p.Task.Offered(p.Session, p.Played)
}

// After returns the position after one more move, and leaves p unchanged.
func (p Position) After(m *lecture.Move) (Position, error) {
	if m.IsOperation() {
		p.history = string(p.appendHistory(m))
	}
	p.Session = p.Clone()
	p.Played = append(slices.Clip(p.Played), m)
	if err := p.Task.Play(p.Session, m); err != nil {
		return p, fmt.Errorf("after the moves %v: %w", p, err)
	}
	p.evaluate()
	return p, nil
}

// Names returns the names of the played moves.
func (p Position) Names() []string {
	names := make([]string, len(p.Played))
	for i, m := range p.Played {
		names[i] = m.Name
	}
	return names
}

// String formats the moves played as a solution.
func (p Position) String() string { return strings.Join(p.Names(), ", ") }
