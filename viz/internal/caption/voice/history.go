package voice

import (
	"iter"
	"slices"

	"raftarium/kv"
	"raftarium/netsim/cluster/script"
	"raftarium/viz/internal/rule"
)

// History records which kinds of action the user has tried. It's used to propose something new (see tour), and to find
// the operations that the user is following. A "cut" is any action that cuts links.
type History struct {
	bursts     int  // how often several clients have appended at once
	firedInCut bool // they have done so since the last cut
	healed     bool // a cut was later healed
	crashed    bool // a server was crashed
	lostReply  bool // an action asked for a reply to be lost
	singleOps  singleOperations
	// switchedOff lists the rules that actions have switched off, oldest first. Some may be on again.
	switchedOff []string
	// partitions holds the most recent actions if they're partitions: at most two, newest first.
	partitions []script.Partition

	// Scratch state for Summarise, which reads backwards: whether it has passed a heal or a cut yet. Other code should
	// use healed and firedInCut.
	hasFoundHeal bool
	hasFoundCut  bool
}

// Summarise builds a History from a run's actions, which must come newest first. It only reads the latest 256.
func Summarise(actions iter.Seq2[int, script.Step]) (h History) {
	const maxActions = 256 // there can be very many, since every slider move is an action
	read := 0
	laterActions := 0 // actions read so far, excluding commentary
	for _, step := range actions {
		// Final strips any "when ..." conditions from the action.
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

// addEarlier records an action that precedes all those recorded so far.
func (h *History) addEarlier(a script.Action) {
	switch a := a.(type) {
	case script.Fire:
		h.bursts++
	case script.Do:
		h.singleOps = append(h.singleOps, a)
	case script.Heal:
		h.hasFoundHeal = true
	case script.Without:
		h.switchedOff = slices.Concat(a.Rules, rule.Except(h.switchedOff, a.Rules))
	case script.LoseReply:
		h.lostReply = true
	case script.Tear, script.Wipe, script.Forget:
		// These crashes also damage the disk. They do not count, so that a plain crash is still proposed.
	default:
		h.addEarlierFault(script.TraitsOf(a))
	}
}

// addEarlierFault records whether an action crashes a server or cuts links.
func (h *History) addEarlierFault(traits script.Traits) {
	if traits.Crashes {
		h.crashed = true
	}
	if traits.Cuts {
		// The first cut we see is the run's last, and so far h.bursts only covers the actions after it.
		if !h.hasFoundCut {
			h.firedInCut = h.bursts > 0
		}
		h.hasFoundCut = true
		h.healed = h.healed || h.hasFoundHeal
	}
}

// singleOperations lists the operations that were assigned to individual clients. The user is assumed to be following
// these, whereas "fire" and workloads start too many to follow.
type singleOperations []script.Do

func (s singleOperations) has(client kv.ClientID, op kv.Op) bool {
	return slices.ContainsFunc(s, func(a script.Do) bool { return a.Client == client && a.Op == op })
}
