package inspector

import (
	"strings"

	"raftarium/netsim"
	"raftarium/netsim/cluster"
	"raftarium/raft"
	"raftarium/viz/internal/facts"
)

// describeServer adds the state that every server has, a section for s's role, and sections for its key-value service.
func describeServer(rows *table, v *cluster.View, s *cluster.ServerView, lastEvent *netsim.Record) {
	t := rows.texts
	rows.addHeading(t.Begin().Str("SERVER ").Server(s.ID).Str(" · ").Str(strings.ToUpper(facts.Role(s))).End())
	if !facts.CoversInternals(v) { // a recording rather than a simulation
		describeRecordedServer(rows, v, s, lastEvent)
		return
	}

	addStateRows(rows, v, s)
	addSnapshotRows(rows, s)
	addMemberRows(rows, s)
	addQuorumRow(rows, v, s)
	// Durable is the last index on disk, and Writing is the number of writes that are not on disk yet.
	rows.add("disk", t.Begin().Str("synced ").Num(uint64(s.Durable)).Str(" · ").Num(uint64(s.Writing)).Str(" pending").End())
	addEventRow(rows, v, "last event", lastEvent)
	rows.addTimer("election", s.Election)
	rows.addTimer("heartbeat", s.Heartbeat)
	addElectionRows(rows, v, s)
	addReadRows(rows, v, s)

	if s.Up {
		addRoleSection(rows, v, s)
	}
	addWaitingSection(rows, s.KV.Waiting)
	addReadersSection(rows, s.KV.Reading)
	addSessionsSection(rows, s)
}

// addRoleSection describes a running server's pre-vote, followers or votes. It adds nothing for an ordinary follower.
func addRoleSection(rows *table, v *cluster.View, s *cluster.ServerView) {
	switch {
	case facts.InPreVote(s):
		addPreVoteSection(rows, v, s)
	case s.Raft.Role == raft.Leader:
		addUncommittedRow(rows, s)
		addFollowersSection(rows, v, s)
	case s.Raft.Role == raft.Candidate:
		addVotesSection(rows, v, s)
	}
}

// addStateRows adds the state that Figure 2 lists for all servers.
func addStateRows(rows *table, v *cluster.View, s *cluster.ServerView) {
	t, r := rows.texts, &s.Raft
	if s.Failed != "" {
		rows.addColored("stopped", s.Failed, danger)
	}
	rows.addNumber("currentTerm", uint64(r.Term))
	if facts.CoversField(v, "votedFor") {
		rows.add("votedFor", t.Begin().Server(r.Vote).End())
	}
	if s.Up && r.Role != raft.Leader {
		rows.add("leader", t.Begin().Server(r.Leader).End())
	}
	rows.add("log", t.Begin().Str("last index ").Num(uint64(r.Last())).End())
	rows.addNumber("commitIndex", uint64(r.Commit))
	rows.addNumber("lastApplied", uint64(r.Applied))
}

// describeRecordedServer describes a server in a recording, which has no running timers. Fields that couldn't be read
// are left empty.
func describeRecordedServer(rows *table, v *cluster.View, s *cluster.ServerView, lastEvent *netsim.Record) {
	t, r := rows.texts, &s.Raft
	field := func(name, value string) {
		if !facts.CoversField(v, name) {
			value = ""
		}
		rows.add(name, value)
	}

	// In a student's lab program, raftarium infers the state from field names.
	if !facts.HasExactState(v) {
		rows.addColored("source", "inferred from your fields", dim)
		rows.addNumber("me", uint64(s.ID-1)) // a lab numbers its servers from 0
	}

	field("currentTerm", t.Begin().Num(uint64(r.Term)).End())
	field("votedFor", t.Begin().Server(r.Vote).End())

	t.Begin().Str("last ").Num(uint64(r.Last()))
	if r.Snapshot.Index > 0 {
		t.Str(" · snapshot to ").Num(uint64(r.Snapshot.Index))
	}
	field("log", t.End())

	// A crashed server has lost its commit index. The row is also omitted if the recording lacks the log.
	if s.Up && facts.CoversField(v, "log") {
		field("commitIndex", t.Begin().Num(uint64(r.Commit)).End())
	}

	addQuorumRow(rows, v, s)
	addEventRow(rows, v, "last event", lastEvent)
	if len(r.Peers) > 0 {
		addFollowersSection(rows, v, s)
	}
}

// addSnapshotRows describes s's snapshot, any incoming snapshot, and the log size that triggers the next one.
func addSnapshotRows(rows *table, s *cluster.ServerView) {
	t := rows.texts
	if snap := &s.Raft.Snapshot; snap.Index > 0 {
		t.Begin().Str("through ").Num(uint64(snap.Index)).Str(" (term ").Num(uint64(snap.Term)).Str("), ")
		rows.add("snapshot", t.Num(uint64(snap.Size)).Str(" bytes").End())
	}
	if in := &s.Raft.Incoming; in.Index > 0 {
		t.Begin().Str("snapshot through ").Num(uint64(in.Index)).Str(": ")
		t.Num(uint64(s.Raft.Have)).Str(" of ").Num(uint64(in.Size)).Str(" bytes")
		rows.addColored("incoming", t.End(), warning)
	}
	if limit := s.KV.LogLimit; limit > 0 && s.Up {
		rows.add("log size", t.Begin().Num(uint64(s.KV.LogBytes)).Str(" of ").Num(uint64(limit)).Str(" bytes").End())
	}
}

// addQuorumRow lists the voters that s can reach in both directions, including itself if it's a voter. Non-voters don't
// count towards a quorum.
func addQuorumRow(rows *table, v *cluster.View, s *cluster.ServerView) {
	if !s.Up {
		return
	}
	if s.Paused {
		rows.addColored("reaches", "nobody while it is paused", warning)
		return
	}
	var cuts facts.CutTable
	cuts.Fill(v)
	config := configOf(v, s)
	reaches := func(id raft.ID) bool { return facts.IsRunning(v.Server(id)) && !cuts.CutEitherWay(s.ID, id) }

	t := rows.texts.Begin()
	reached := 0
	for i := range v.Servers {
		if id := v.Servers[i].ID; config.IsVoter(id) && reaches(id) {
			t.Server(id).Str(" ")
			reached++
		}
	}

	if reached == 0 {
		t.Str("nobody ")
	}
	writeVoterCount(t.Str("· "), &config, reaches)
	if s.Quorum {
		rows.add("reaches", t.End())
	} else {
		rows.addColored("reaches", t.Str(", no majority").End(), warning)
	}
}
