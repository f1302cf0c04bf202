package inspector

import (
	"raftarium/kv"
	"raftarium/netsim/cluster"
	"raftarium/viz/internal/facts"
)

// describeCluster adds the rows shown when nothing is selected: the leader and the run's counters. Recordings of other
// programs only get the first section.
func describeCluster(rows *table, v *cluster.View) {
	t := rows.texts
	rows.addHeading("CLUSTER")
	leader := v.Leader()
	switch {
	case leader != nil:
		rows.add("leader", t.Begin().Server(leader.ID).Str(", term ").Num(uint64(leader.Raft.Term)).End())
	case facts.CoversWholeRun(v):
		rows.addColored("leader", "none", warning)
	default: // the leader may be a server whose records are missing
		rows.addColored("leader", "none recorded", warning)
	}

	rows.add("committed", t.Begin().Str("index ").Num(uint64(v.Stats.Committed)).End())
	rows.addNumber("elections", v.Stats.Elections)
	if v.RaftName != "" {
		rows.add("raft", v.RaftName)
	}

	if !facts.CoversInternals(v) { // only a simulation has the counters below
		return
	}

	addOperationsSection(rows, v)
	addNetworkSection(rows, v)
	rows.addHeading("RUN")
	rows.addNumber("seed", v.Seed)
	rows.addNumber("events", v.Stats.Events)
}

func addOperationsSection(rows *table, v *cluster.View) {
	t, stats := rows.texts, &v.Stats
	rows.addHeading("OPERATIONS DONE")
	rows.addNumber("put", stats.Puts)
	rows.addNumber("append", stats.Appends)
	rows.addNumber("get", stats.Gets)
	if reads := v.Reads; reads != kv.ReadsByLog {
		rows.add("reads", t.Begin().Str("without the log, by ").Str(reads.String()).End())
	}
	rows.addNumber("retries", stats.Retries)
	// A retry is either answered from the session table at once, or gets a second log entry that is then skipped.
	t.Begin().Num(stats.AnsweredFromSession).Str(" answered · ").Num(stats.DuplicatesSuppressed).Str(" skipped")
	rows.add("duplicates", t.End())
	if stats.Expired > 0 {
		t.Begin().Num(stats.Expired).Str(" that may or may not have happened")
		rows.addColored("expired", t.End(), warning)
	}
	if stats.Busy > 0 {
		rows.add("refused", t.Begin().Num(stats.Busy).Str(" (leader was busy)").End())
	}
}

// addNetworkSection adds message counts and the number of cut links.
func addNetworkSection(rows *table, v *cluster.View) {
	t := rows.texts
	rows.addHeading("NETWORK")
	rows.add("messages", t.Begin().Num(v.Stats.Messages).Str(" · ").Num(v.Stats.Lost).Str(" lost").End())
	rows.addNumber("in flight", uint64(len(v.InFlight)))
	if n := len(v.Network.Cuts); n > 0 {
		rows.addColored("cut", t.Begin().Plural(n, "direction", "directions").End(), danger)
	}
}
