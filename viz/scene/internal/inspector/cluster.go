package inspector

import (
	"raftarium/kv"
	"raftarium/viz/internal/known"
)

func (ins *inspector) describeCluster() {
	t, v := &ins.Texts, ins.View
	ins.section("CLUSTER")
	switch leader := v.Leader(); {
	case leader != nil:
		ins.add("leader", t.Begin().Server(leader.ID).Str(", term ").Num(uint64(leader.Raft.Term)).End())
	case known.WholeRun(v):
		ins.addIn("leader", "none", ins.Theme.Warning)
	default:
		ins.addIn("leader", "none in the records", ins.Theme.Warning)
	}
	ins.add("committed", t.Begin().Str("index ").Num(uint64(v.Stats.Committed)).End())
	ins.number("elections", v.Stats.Elections)
	if v.RaftName != "" {
		ins.add("raft", v.RaftName)
	}
	if !known.Internals(v) {
		return
	}

	ins.operationsSection()
	ins.networkSection()
	ins.section("RUN")
	ins.number("seed", v.Seed)
	ins.number("events", v.Stats.Events)
}

func (ins *inspector) operationsSection() {
	t, stats := &ins.Texts, &ins.View.Stats
	ins.section("OPERATIONS DONE")
	ins.number("put", stats.Puts)
	ins.number("append", stats.Appends)
	ins.number("get", stats.Gets)
	if reads := ins.View.Reads; reads != kv.ReadsByLog {
		ins.add("reads", t.Begin().Str("without the log, by ").Str(reads.String()).End())
	}
	ins.number("retries", stats.Retries)
	ins.add("duplicates", t.Begin().Num(stats.AnsweredFromSession).Str(" answered · ").Num(stats.DuplicatesSuppressed).Str(" skipped").End())
	if stats.Expired > 0 {
		ins.addIn("expired", t.Begin().Num(stats.Expired).Str(" that may or may not have happened").End(), ins.Theme.Warning)
	}
	if stats.Busy > 0 {
		ins.add("refused", t.Begin().Num(stats.Busy).Str(" as busy").End())
	}
}

func (ins *inspector) networkSection() {
	t, v := &ins.Texts, ins.View
	ins.section("NETWORK")
	ins.add("messages", t.Begin().Num(v.Stats.Messages).Str(" · ").Num(v.Stats.Lost).Str(" lost").End())
	ins.number("in flight", uint64(len(v.InFlight)))
	if n := len(v.Network.Cuts); n > 0 {
		ins.addIn("cut", t.Begin().Plural(n, "direction", "directions").End(), ins.Theme.Danger)
	}
}
