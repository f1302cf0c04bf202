package hunt

import (
	"slices"

	"raftarium/netsim/cluster/script"
	"raftarium/raft"
)

// drawCross picks two subjects from s.crosses and combines their settings and moves under s's name. Where the settings
// conflict, the second subject wins.
func (s *subject) drawCross(d *dice, o *Options) *subject {
	var candidates []*subject
	for _, name := range s.crosses {
		i := slices.IndexFunc(subjects, func(other subject) bool { return other.name == name })
		if o.canRun(&subjects[i]) {
			candidates = append(candidates, &subjects[i])
		}
	}
	i := d.below(len(candidates))
	first := candidates[i]
	second := pick(d, slices.Delete(candidates, i, i+1)...)

	cross := &subject{
		name:           s.name,
		recovers:       s.recovers,
		configure:      inOrder(first.configure, second.configure),
		prepare:        inOrder(first.prepare, second.prepare),
		moves:          slices.Concat(first.moves, second.moves),
		extras:         slices.Concat(first.extras, second.extras),
		probed:         slices.Concat(first.probed, second.probed),
		repairs:        pick(d, first.repairs, second.repairs),
		resendPercent:  (first.resendPercent + second.resendPercent) / 2,
		reactiveFaults: max(first.reactiveFaults, second.reactiveFaults),
		slow:           pick(d, first.slow, second.slow),
	}
	cross.moves = append(cross.moves, overlapMoves(first.moves, second.moves), overlapMoves(second.moves, first.moves))
	cross.extras = append(cross.extras, transferDuringChange)
	if s.recovers {
		cross.moves = append(cross.moves, recoverMajority, interruptElections, interruptElections, interruptChange)
	}
	return cross
}

// overlapMoves returns a move that applies one move from each list to the same server. The second begins while the
// first move's messages are still in flight.
func overlapMoves(first, second []move) move {
	return func(d *driver, id raft.ID) {
		pick(d.dice, first...)(d, id)
		d.after(d.between(0, 2*(d.cfg.Latency.Max+d.cfg.Disk)), pick(d.dice, second...), id)
	}
}

// transferDuringChange transfers leadership to a server during a membership change.
func transferDuringChange(d *driver, id raft.ID) {
	handOver := func(d *driver, id raft.ID) { d.act(script.Transfer{To: id}) }
	overlapMoves([]move{changeMembers}, []move{handOver})(d, id)
}

// inOrder returns a function that calls each non-nil step in turn.
func inOrder(steps ...func(*driver)) func(*driver) {
	return func(d *driver) {
		for _, step := range steps {
			if step != nil {
				step(d)
			}
		}
	}
}
