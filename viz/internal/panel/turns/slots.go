package turns

import (
	"slices"

	"raftarium/internal/teach/lecture"
	"raftarium/netsim/cluster"
	"raftarium/netsim/cluster/script"
	"raftarium/raft"
	"raftarium/viz/draw"
	"raftarium/viz/ui"
)

// Every move has a fixed position in the tray. To save space, a server's moves share a position if they're mutually
// exclusive. For example, Crash needs a running server and Restart needs a crashed one. This file finds such moves by
// comparing the states in which they're available.

// slot lists the moves that share one tray position. At most one is available at a time.
type slot []*lecture.Move

// serverStates is a bitmask of possible server states. A state combines a role (down, notLeading or leading) with a
// link status (connected or cutOff).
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

// statesFor returns the server states in which move may be available.
func statesFor(move *lecture.Move) serverStates {
	switch move.Actions[1].(type) { // Actions[0] just records the move's name
	case script.Restart:
		return down | anyLinks
	case script.Crash:
		return notLeading | leading | anyLinks
	case script.Timeout, script.Transfer:
		return notLeading | anyLinks
	// Client requests can only be sent to a leader.
	case script.Do:
		return leading | anyLinks
	case script.Heal: // both Reconnect and Cut off start by healing the network
		if script.TraitsOf(lastAction(move)).Divides {
			return anyRole | connected
		}
		return anyRole | cutOff
	}
	return anyRole | anyLinks
}

// admits reports whether move is mutually exclusive with every move in s.
func (s slot) admits(move *lecture.Move) bool {
	return !slices.ContainsFunc(s, func(other *lecture.Move) bool {
		shared := statesFor(move) & statesFor(other)
		// Two moves can be available together only if they share both a role and a link status.
		return shared&anyRole != 0 && shared&anyLinks != 0
	})
}

// minWidth returns the width that s needs if its labels can split over two lines.
func (s slot) minWidth(c *canvas) float32 {
	const padding = 8
	width := float32(ui.TouchLeast)
	for _, move := range s {
		first, second := longestLabels.split(move)
		if second == "" {
			width = max(width, labelWidth(c, first))
			continue
		}
		width = max(width, c.Width(draw.SansBold, splitFontSize, first)+padding, c.Width(draw.SansBold, splitFontSize, second)+padding)
	}
	return width
}

// fullWidth returns the width that s needs for one-line labels.
func (s slot) fullWidth(c *canvas) (width float32) {
	for _, move := range s {
		width = max(width, labelWidth(c, move.Name+longestLabels.suffix(move)))
	}
	return width
}

// slotsOf assigns a server's moves to slots. Each move joins the last slot that admits it, so that Restart replaces
// Crash.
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

// slotGroups returns the task's slots, in groups that the tray tries to keep on one line. The first group holds each
// server's first slot, the next holds their second slots, and so on. After those, each non-server move gets its own
// group.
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
