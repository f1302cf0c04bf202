package promise

import (
	"fmt"

	"raftarium/raft"
)

// origin describes how S1 gets its initial log, by following a planned leader.
type origin struct {
	term        raft.Term // 0 if S1 hasn't heard from a leader
	end, commit raft.Index
	snapshot    snapshotSource
	description string // set by withSnapshots
}

// snapshotSource says where a snapshot of the committed entries comes from.
type snapshotSource int

const (
	noSnapshot snapshotSource = iota
	compacted
	installed
)

// withSnapshots returns a variant of o for each snapshot source available at level, with its description filled in.
func (o origin) withSnapshots(level Level) []origin {
	switch {
	case o.term == 0:
		o.description = "an empty log"
		return []origin{o}
	case level == Elections:
		o.description = fmt.Sprintf("been following S%d in term %d", plannedTerms[o.term].leader, o.term)
		return []origin{o}
	}

	planned := plannedTerms[o.term]
	o.description = fmt.Sprintf("%v from S%d in term %d, committed up to index %d", planned.log.upTo(o.end), planned.leader, o.term, o.commit)
	if level < Snapshots {
		return []origin{o}
	}
	return []origin{o, o.with(compacted, " and compacted up to that index"), o.with(installed, ", with the committed part received as a snapshot")}
}

func (o origin) with(source snapshotSource, phrase string) origin {
	o.snapshot = source
	o.description += phrase
	return o
}

// begin starts a trial with this origin.
func (o origin) begin(t *trial) {
	t.begin()
	if o.term != 0 {
		var prev raft.Index
		if o.snapshot == installed {
			t.deliver(t.history.snapshot(o.term, o.commit))
			prev = o.commit
		}
		t.deliver(t.history.entries(o.term, prev, o.end, o.commit))
		t.settle()
	}
	if o.snapshot == compacted {
		t.compact()
	}
	t.describe(o.description)
}
