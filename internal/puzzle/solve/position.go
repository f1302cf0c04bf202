// Package solve searches the moves of a task in turns.
//
// `raftarium run --solve` and the tests of the shipped lessons and puzzles use the same search.
package solve

import (
	"fmt"
	"slices"
	"strings"

	"raftarium/netsim/cluster"
	"raftarium/netsim/cluster/lecture"
)

// Position is the state of a task after some moves. Its fields are read-only.
type Position struct {
	*cluster.Session
	Task   *lecture.Task
	Played []*lecture.Move
	Won    bool
	// DeadEnd is the text of the first dead end on the way to this position, or "".
	DeadEnd string

	history string // see appendHistory
}

// Start returns the first position of a task, on real Raft if real is set.
func Start(code cluster.Code, task *lecture.Task, real bool) (Position, error) {
	s, err := task.Start(code, cluster.Options{Trace: -1}, real)
	if err != nil {
		return Position{}, err
	}
	p := Position{Session: s, Task: task}
	p.judge()
	return p, nil
}

// judge looks for a goal, and otherwise for a dead end.
func (p *Position) judge() {
	p.Won = p.Task.Won(p.Session) != nil
	if !p.Won && p.DeadEnd == "" {
		p.DeadEnd = p.Task.DeadEnd(p.Session)
	}
}

// Offered returns the possible moves. A win has none.
func (p Position) Offered() []*lecture.Move {
	if p.Won {
		return nil
	}
	return p.Task.Offered(p.Session, p.Played)
}

// After returns the position after one more move, and leaves p unchanged.
func (p Position) After(m *lecture.Move) (Position, error) {
	if isOperation(m) {
		p.history = string(p.appendHistory(m))
	}
	p.Session = p.Clone()
	p.Played = append(slices.Clip(p.Played), m)
	if err := p.Task.Play(p.Session, m); err != nil {
		return p, fmt.Errorf("after the moves %v: %w", p, err)
	}
	p.judge()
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

// String returns the played moves, as a solution lists them.
func (p Position) String() string { return strings.Join(p.Names(), ", ") }
