package voice

import (
	"iter"

	"raftarium/netsim/cluster/script"
)

// History summarises the last actions of a run.
type History struct {
	fired        bool
	firedInCut   bool // Appends were fired after the last cut
	healed       bool // a cut was healed
	hasFoundHeal bool
	crashed      bool // a server was crashed
	lostReply    bool
	singleOps    []script.Do // operations that an action gave to one client
	hasFoundCut  bool
	// partitions has the last two actions, newest first, as far as they are partitions.
	partitions []script.Partition
}

// Summarise returns the history of a run from its actions, newest first.
func Summarise(actions iter.Seq2[int, script.Step]) (h History) {
	const most = 256 // each move of a slider is an action
	n, later := 0, 0
	for _, step := range actions {
		h.addEarlier(script.Final(step.Action))
		if a, ok := step.Action.(script.Partition); ok && later < 2 && later == len(h.partitions) {
			h.partitions = append(h.partitions, a)
		}
		if !script.Commentary(step.Action) {
			later++
		}
		n++
		if n == most {
			break
		}
	}
	return h
}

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
		// They damage the disk, so the user has yet to see a plain crash.
	default:
		h.addEarlierFault(script.TraitsOf(a))
	}
}

func (h *History) addEarlierFault(traits script.Traits) {
	if traits.Crashes {
		h.crashed = true
	}
	if traits.Cuts {
		if !h.hasFoundCut {
			h.firedInCut = h.fired
		}
		h.hasFoundCut = true
		h.healed = h.healed || h.hasFoundHeal
	}
}
