package hunt

import (
	"slices"

	"raftarium/internal/rulename"
	"raftarium/netsim/cluster/script"
)

// optimisations tracks the Options.Spared rules in a usual long run, which switches some of them off because they can
// hide bugs. A rule is in at most one list; if it is in neither, it is off for the whole run. Each method returns the
// actions that apply its change.
type optimisations struct {
	on        []string
	suspended []string // off until the recovery
	leases    bool     // the run reads by lease, so leader stickiness must stay on
}

// suspend switches the selected rules off until the recovery. It calls selects for each rule that is on.
func (r *optimisations) suspend(selects func(rule string) bool) []script.Action {
	var off []string
	for _, rule := range r.on {
		neededByLeases := r.leases && rule == rulename.LeaderStickiness
		if selects(rule) && !neededByLeases {
			off = append(off, rule)
		}
	}
	actions := r.switchOff(off)
	r.suspended = append(r.suspended, off...)
	return actions
}

// dropElectionExtensions switches the electionExtensions off for the whole run. They make elections rare, and neither
// safety nor progress may depend on them.
func (r *optimisations) dropElectionExtensions() []script.Action {
	if r.leases {
		return nil
	}
	untracked := func(rule string) bool { return !slices.Contains(r.on, rule) && !slices.Contains(r.suspended, rule) }
	return r.switchOff(slices.DeleteFunc(slices.Clone(electionExtensions), untracked))
}

// switchOff takes rules out of both lists.
func (r *optimisations) switchOff(rules []string) []script.Action {
	if len(rules) == 0 {
		return nil
	}
	isOff := func(rule string) bool { return slices.Contains(rules, rule) }
	r.on = slices.DeleteFunc(r.on, isOff)
	r.suspended = slices.DeleteFunc(r.suspended, isOff)
	return []script.Action{script.Without{Rules: rules}}
}
