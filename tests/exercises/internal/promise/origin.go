package promise

import (
	"fmt"

	"raftarium/raft"
)

// origin is the way in which S1 gets its first log, as the follower of a planned leader.
type origin struct {
	term        raft.Term // 0 if it has heard from no leader
	end, commit raft.Index
	snapshot    snapshotSource
	had         string // see withSnapshots
}

// snapshotSource says where a snapshot of the committed entries comes from.
type snapshotSource int

const (
	noSnapshot snapshotSource = iota
	compacted
	installed
)

// withSnapshots returns an origin in each form that a level has, with their descriptions.
func (o origin) withSnapshots(level Level) []origin {
	switch {
	case o.term == 0:
		o.had = "an empty log"
		return []origin{o}
	case level == Elections:
		o.had = fmt.Sprintf("followed S%d in term %d", leaderships[o.term].leader, o.term)
		return []origin{o}
	}

	planned := leaderships[o.term]
	o.had = fmt.Sprintf("%v from S%d in term %d, committed up to index %d", planned.log.upTo(o.end), planned.leader, o.term, o.commit)
	if level < Snapshots {
		return []origin{o}
	}
	return []origin{o, o.with(compacted, " and compacted up to there"), o.with(installed, " by a snapshot")}
}

func (o origin) with(source snapshotSource, phrase string) origin {
	o.snapshot = source
	o.had += phrase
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
	t.describe(o.had)
}
