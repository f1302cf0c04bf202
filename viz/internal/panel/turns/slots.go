package turns

import (
	"slices"

	"raftarium/netsim/cluster/lecture"
	"raftarium/netsim/cluster/script"
	"raftarium/raft"
)

// slot has the moves that share a place in the tray. No position offers two of them.
type slot []*lecture.Move

// serverStates is a set of the states of a server. It has a bit for each role, and one for each state of its links.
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
	switch move.Actions[1].(type) { // the first one is its press
	case script.Restart:
		return down | anyLinks
	case script.Crash:
		return notLeading | leading | anyLinks
	case script.Timeout, script.Transfer:
		return notLeading | anyLinks
	case script.Do:
		return leading | anyLinks
	case script.Heal:
		if script.TraitsOf(lastAction(move)).Divides {
			return anyRole | connected
		}
		return anyRole | cutOff
	}
	return anyRole | anyLinks
}

// admits reports whether a server never offers a move together with one of the slot.
func (s slot) admits(move *lecture.Move) bool {
	return !slices.ContainsFunc(s, func(other *lecture.Move) bool {
		shared := statesFor(move) & statesFor(other)
		return shared&anyRole != 0 && shared&anyLinks != 0
	})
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

// slotGroups returns the slots of the task. A group has the same slot of all servers, or a move of no server.
func (in *In) slotGroups() [][]slot {
	var ofServers, others [][]slot
	for _, g := range (offer{moves: in.Task.Moves()}).groups() {
		switch {
		case g.place.Server == raft.None:
			for _, move := range g.moves {
				others = append(others, []slot{{move}})
			}
		case in.View.Server(g.place.Server) != nil:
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
