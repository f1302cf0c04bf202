package cluster

import "raftarium/netsim/cluster/script"

// taskVerbs are the actions that describe a turn-based task. Package lecture reads them from the journal.
var taskVerbs = []verb{
	nonFault(planTaskLine[script.Move]).withFormerMembers(),
	nonFault(planTaskLine[script.Turn]),
	nonFault(planTaskLine[script.Goal]).withFormerMembers(),
	nonFault(planTaskLine[script.DeadEnd]).withFormerMembers(),
	nonFault(planTaskLine[script.Solution]),
	nonFault(planTaskLine[script.Flaw]),
	nonFault(planTaskLine[script.Moment]),
}

// planTaskLine plans one line of a task description, which has no effect beyond appearing in the journal.
func planTaskLine[A script.Action](_ *system, a A) (actionFunc, error) {
	return func(w *World) string {
		w.obs.omitNarration()
		return "The next task has a line `" + a.Verb() + "`"
	}, nil
}
