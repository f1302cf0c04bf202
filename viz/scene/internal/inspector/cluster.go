package inspector

import (
	"raftarium/kv"
	"raftarium/viz/internal/facts"
)

// describeCluster adds the rows that the inspector shows if nothing is selected: the leader, and the counters of
// the run. A recording of another program has only the first section.
func (ins *inspector) describeCluster() {
	t, v := &ins.Texts, ins.View
	ins.addHeading("CLUSTER")
	leader := v.Leader()
	switch {
	case leader != nil:
		ins.addRow("leader", t.Begin().Server(leader.ID).Str(", term ").Num(uint64(leader.Raft.Term)).End())
	case facts.CoversWholeRun(v):
		ins.addColored("leader", "none", ins.Theme.Warning)
	default: // the leader may be a server whose records are missing
		ins.addColored("leader", "none in the records", ins.Theme.Warning)
	}

	ins.addRow("committed", t.Begin().Str("index ").Num(uint64(v.Stats.Committed)).End())
	ins.addNumber("elections", v.Stats.Elections)
	if v.RaftName != "" {
		ins.addRow("raft", v.RaftName)
	}

	if !facts.CoversInternals(v) { // only a simulation has the counters below
		return
	}

	ins.addOperationsSection()
	ins.addNetworkSection()
	ins.addHeading("RUN")
	ins.addNumber("seed", v.Seed)
	ins.addNumber("events", v.Stats.Events)
}

// addOperationsSection adds the counters of the clients' operations.
func (ins *inspector) addOperationsSection() {
	t, stats := &ins.Texts, &ins.View.Stats
	ins.addHeading("OPERATIONS DONE")
	ins.addNumber("put", stats.Puts)
	ins.addNumber("append", stats.Appends)
	ins.addNumber("get", stats.Gets)
	if reads := ins.View.Reads; reads != kv.ReadsByLog {
		ins.addRow("reads", t.Begin().Str("without the log, by ").Str(reads.String()).End())
	}
	ins.addNumber("retries", stats.Retries)
	// A retry is either answered from the session table at once, or gets a second log entry that is then skipped.
	t.Begin().Num(stats.AnsweredFromSession).Str(" answered · ").Num(stats.DuplicatesSuppressed).Str(" skipped")
	ins.addRow("duplicates", t.End())
	if stats.Expired > 0 {
		t.Begin().Num(stats.Expired).Str(" that may or may not have happened")
		ins.addColored("expired", t.End(), ins.Theme.Warning)
	}
	if stats.Busy > 0 {
		ins.addRow("refused", t.Begin().Num(stats.Busy).Str(" as busy").End())
	}
}

// addNetworkSection adds the counters of the messages, and the number of cut links.
func (ins *inspector) addNetworkSection() {
	t, v := &ins.Texts, ins.View
	ins.addHeading("NETWORK")
	ins.addRow("messages", t.Begin().Num(v.Stats.Messages).Str(" · ").Num(v.Stats.Lost).Str(" lost").End())
	ins.addNumber("in flight", uint64(len(v.InFlight)))
	if n := len(v.Network.Cuts); n > 0 {
		ins.addColored("cut", t.Begin().Plural(n, "direction", "directions").End(), ins.Theme.Danger)
	}
}
