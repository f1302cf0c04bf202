package voice

import (
	"iter"
	"slices"

	"raftarium/kv"
	"raftarium/netsim/cluster/script"
)

// History records the kinds of actions that the user has already tried. The caption uses it to propose a step that
// is new to them (see tour), and to find the operations that they follow. A cut is any action that cuts links.
type History struct {
	fired      bool // several clients have appended at once
	firedInCut bool // they have done so after the last cut
	healed     bool // a heal has followed a cut
	crashed    bool // a server was crashed
	lostReply  bool // an action has asked for the loss of a reply
	singleOps  singleOperations
	// partitions has the last two actions, newest first, as far as they are partitions.
	partitions []script.Partition

	// Summarise reads backwards. These flags tell it whether a heal or a cut is later than the action that it reads.
	// They are working state, so read healed and firedInCut instead.
	hasFoundHeal bool
	hasFoundCut  bool
}

// Summarise returns the history of a run from its actions, newest first.
func Summarise(actions iter.Seq2[int, script.Step]) (h History) {
	const maxActions = 256 // there may be very many, because each move of a slider is an action
	read := 0
	laterActions := 0 // those that were read so far, without the commentary of a lesson
	for _, step := range actions {
		// Final removes the conditions of a step ("when ..."), and leaves its action.
		h.addEarlier(script.Final(step.Action))

		onlyPartitionsFollow := laterActions == len(h.partitions)
		if a, ok := step.Action.(script.Partition); ok && laterActions < 2 && onlyPartitionsFollow {
			h.partitions = append(h.partitions, a)
		}
		if !script.Commentary(step.Action) {
			laterActions++
		}

		read++
		if read == maxActions {
			break
		}
	}
	return h
}

// addEarlier records an action that is earlier than all recorded ones.
func (h *History) addEarlier(a script.Action) {
	switch a := a.(type) {
	case script.Fire:
		h.fired = true
	case script.Do:
		h.singleOps = append(h.singleOps, a)
	case script.Heal:
		h.hasFoundHeal = true
	case script.LoseReply:
		h.lostReply = true
	case script.Tear, script.Wipe, script.Forget:
		// These crashes also damage the disk. They do not count, so that a plain crash is still proposed.
	default:
		h.addEarlierFault(script.TraitsOf(a))
	}
}

// addEarlierFault is addEarlier for any other action that crashes a server or cuts links.
func (h *History) addEarlierFault(traits script.Traits) {
	if traits.Crashes {
		h.crashed = true
	}
	if traits.Cuts {
		// The first cut that Summarise meets is the last one of the run, and h.fired so far covers only later actions.
		if !h.hasFoundCut {
			h.firedInCut = h.fired
		}
		h.hasFoundCut = true
		h.healed = h.healed || h.hasFoundHeal
	}
}

// singleOperations has the operations that an action has given to one client alone. The user follows such an operation.
// Those of the action "fire" and of a workload are too many for that.
type singleOperations []script.Do

func (s singleOperations) has(client kv.ClientID, op kv.Op) bool {
	return slices.ContainsFunc(s, func(a script.Do) bool { return a.Client == client && a.Op == op })
}
