package inspector

import (
	"strings"

	"raftarium/netsim/cluster"
	"raftarium/raft"
	"raftarium/viz/internal/facts"
	"raftarium/viz/internal/known"
)

func (ins *inspector) describeServer(s *cluster.ServerView) {
	t, r := &ins.Texts, &s.Raft
	ins.cuts.Fill(ins.View)
	ins.section(t.Begin().Str("SERVER ").Server(s.ID).Str(" · ").Str(strings.ToUpper(facts.Role(s))).End())
	if !known.Internals(ins.View) {
		ins.describeRecordedServer(s)
		return
	}

	ins.stateRows(s)
	ins.snapshotRows(s)
	ins.describeMembers(s)
	ins.quorumRow(s)
	ins.add("disk", t.Begin().Str("synced ").Num(uint64(s.Durable)).Str(" · ").Num(uint64(s.Writing)).Str(" pending").End())
	ins.eventRow("last event")
	ins.timerRow("election", s.Election)
	ins.timerRow("heartbeat", s.Heartbeat)
	ins.electionRows(s)
	ins.readRows(s)

	switch {
	case !s.Up:
	case facts.InPreVote(s):
		ins.preVoteSection(s)
	case r.Role == raft.Leader:
		ins.uncommittedRow(s)
		ins.followersSection(s)
	case r.Role == raft.Candidate:
		ins.votesSection(s)
	}
	ins.waitingSection(s)
	ins.readersSection(s)
	ins.sessionsSection(s)
}

// stateRows adds the state that Figure 2 lists for all servers.
func (ins *inspector) stateRows(s *cluster.ServerView) {
	t, r := &ins.Texts, &s.Raft
	if s.Failed != "" {
		ins.addIn("stopped", s.Failed, ins.Theme.Danger)
	}
	ins.number("currentTerm", uint64(r.Term))
	ins.add("votedFor", t.Begin().Server(r.Vote).End())
	if s.Up && r.Role != raft.Leader {
		ins.add("leader", t.Begin().Server(r.Leader).End())
	}
	ins.add("log", t.Begin().Str("last index ").Num(uint64(r.Last())).End())
	ins.number("commitIndex", uint64(r.Commit))
	ins.number("lastApplied", uint64(r.Applied))
}

// describeRecordedServer describes a server of a recording, which has no running timers. A field that could
// not be read stays empty.
func (ins *inspector) describeRecordedServer(s *cluster.ServerView) {
	t, r := &ins.Texts, &s.Raft
	field := func(name, value string) {
		if !known.Field(ins.View, name) {
			value = ""
		}
		ins.add(name, value)
	}
	if !known.ExactState(ins.View) {
		ins.addIn("source", "inferred from your fields", ins.Theme.Dim)
		ins.number("me", uint64(s.ID-1))
	}
	field("currentTerm", t.Begin().Num(uint64(r.Term)).End())
	field("votedFor", t.Begin().Server(r.Vote).End())
	t.Begin().Str("last ").Num(uint64(r.Last()))
	if r.Snapshot.Index > 0 {
		t.Str(" · snapshot to ").Num(uint64(r.Snapshot.Index))
	}
	field("log", t.End())
	if s.Up && known.Field(ins.View, "log") {
		field("commitIndex", t.Begin().Num(uint64(r.Commit)).End())
	}

	ins.quorumRow(s)
	ins.eventRow("last event")
	if len(r.Peers) > 0 {
		ins.followersSection(s)
	}
}

// snapshotRows adds the inspector's rows about the snapshots of a server.
func (ins *inspector) snapshotRows(s *cluster.ServerView) {
	if snap := &s.Raft.Snapshot; snap.Index > 0 {
		ins.add("snapshot", ins.Texts.Begin().Str("through ").Num(uint64(snap.Index)).Str(" (term ").Num(uint64(snap.Term)).Str("), ").
			Num(uint64(snap.Size)).Str(" bytes").End())
	}
	if in := &s.Raft.Incoming; in.Index > 0 {
		ins.addIn("incoming", ins.Texts.Begin().Str("snapshot through ").Num(uint64(in.Index)).Str(": ").Num(uint64(s.Raft.Have)).Str(" of ").
			Num(uint64(in.Size)).Str(" bytes").End(), ins.Theme.Warning)
	}
	if limit := s.KV.LogLimit; limit > 0 && s.Up {
		ins.add("log size", ins.Texts.Begin().Num(uint64(s.KV.LogBytes)).Str(" of ").Num(uint64(limit)).Str(" bytes").End())
	}
}

// quorumRow lists the voters with which a server can communicate in both directions, including itself.
// Other servers do not count for a quorum.
func (ins *inspector) quorumRow(s *cluster.ServerView) {
	if !s.Up {
		return
	}
	t := ins.Texts.Begin()
	reached, voters := 0, 0
	for i := range ins.View.Servers {
		o := &ins.View.Servers[i]
		if !facts.HasVote(o) {
			continue
		}
		voters++
		answers := facts.IsRunning(o) && !ins.cuts.CutEitherWay(s.ID, o.ID)
		if answers || o.ID == s.ID {
			t.Server(o.ID).Str(" ")
			reached++
		}
	}
	if reached == 0 {
		t.Str("nobody ")
	}
	t.Str("· ").Num(uint64(reached)).Str(" of ").Num(uint64(voters))
	if s.Quorum {
		ins.add("reaches", t.End())
	} else {
		ins.addIn("reaches", t.Str(", no majority").End(), ins.Theme.Warning)
	}
}
