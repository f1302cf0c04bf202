package turns

import (
	"slices"

	"raftarium/netsim/cluster"
	"raftarium/netsim/cluster/lecture"
	"raftarium/netsim/cluster/script"
	"raftarium/raft"
	"raftarium/viz/draw"
	"raftarium/viz/ui"
)

// In the tray, the block of buttons on a small screen, each move has a fixed place. To save room, the moves
// of a server share a place if they are never offered together. For example, Crash needs a running server
// and Restart a crashed one. This file finds such moves from the states in which each can be offered.

// slot is one place in the tray, with the moves that share it. At most one of them is offered at a time.
type slot []*lecture.Move

// serverStates is a set of the states of a server. A state combines one role (down, notLeading or leading)
// with one state of the links (connected or cutOff). The set has a bit for each of these five.
type serverStates uint8

const (
	down serverStates = 1 << iota
	notLeading
	leading
	connected
	cutOff

	anyRole  = down | notLeading | leading
	anyLinks = connected | cutOff
)

// statesFor returns the states in which a server may offer one of its moves.
func statesFor(move *lecture.Move) serverStates {
	switch move.Actions[1].(type) { // Actions[0] only records the name of the move
	case script.Restart:
		return down | anyLinks
	case script.Crash:
		return notLeading | leading | anyLinks
	case script.Timeout, script.Transfer:
		return notLeading | anyLinks
	// A client's request to this server, which is offered only while it leads.
	case script.Do:
		return leading | anyLinks
	case script.Heal: // Reconnect heals the network, and Cut off heals it before it isolates its server
		if script.TraitsOf(lastAction(move)).Divides {
			return anyRole | connected
		}
		return anyRole | cutOff
	}
	return anyRole | anyLinks
}

// admits reports whether a move can join the slot, because no state offers it together with a move of the
// slot.
func (s slot) admits(move *lecture.Move) bool {
	return !slices.ContainsFunc(s, func(other *lecture.Move) bool {
		shared := statesFor(move) & statesFor(other)
		// Both moves are offered in one state only if they share a role and also a state of the links.
		return shared&anyRole != 0 && shared&anyLinks != 0
	})
}

// leastWidth returns the width in which each move of a slot is legible.
func (s slot) leastWidth(c *canvas) float32 {
	const padding = 8
	width := float32(ui.TouchLeast)
	for _, move := range s {
		first, second := longestLabels.split(move)
		if second == "" {
			width = max(width, labelWidth(c, first))
			continue
		}
		width = max(width, c.Width(draw.SansBold, splitType, first)+padding, c.Width(draw.SansBold, splitType, second)+padding)
	}
	return width
}

// fullWidth returns the width in which each label of a slot needs only one line.
func (s slot) fullWidth(c *canvas) (width float32) {
	for _, move := range s {
		width = max(width, labelWidth(c, move.Name+longestLabels.suffix(move)))
	}
	return width
}

// slotsOf divides the moves of a server among slots. A move joins the latest slot that admits it, so that
// Restart takes the place of Crash.
func slotsOf(moves []*lecture.Move) (slots []slot) {
	for _, move := range moves {
		i := len(slots) - 1
		for i >= 0 && !slots[i].admits(move) {
			i--
		}
		if i < 0 {
			slots = append(slots, slot{move})
		} else {
			slots[i] = append(slots[i], move)
		}
	}
	return slots
}

// slotGroups returns the slots of the task, in groups that the tray tries to keep on one line. The first
// group has the first slot of each server, the second group their second slots, and so on. Each move that
// belongs to no server then forms a group of its own.
func slotGroups(task *lecture.Task, v *cluster.View) [][]slot {
	var ofServers, others [][]slot
	for _, g := range groupByPlace(task.Moves()) {
		switch {
		case g.place.Server == raft.None:
			for _, move := range g.moves {
				others = append(others, []slot{{move}})
			}
		case v.Server(g.place.Server) != nil:
			for i, s := range slotsOf(g.moves) {
				if i == len(ofServers) {
					ofServers = append(ofServers, nil)
				}
				ofServers[i] = append(ofServers[i], s)
			}
		}
	}
	return slices.Concat(ofServers, others)
}
