package inspector

import (
	"strings"

	"raftarium/netsim/cluster"
	"raftarium/raft"
	"raftarium/viz/internal/facts"
)

// describeServer adds the rows about a server: the state that all servers have, a section for its role, and the
// sections about its key-value service.
func (ins *inspector) describeServer(s *cluster.ServerView) {
	t := &ins.Texts
	ins.cuts.Fill(ins.View) // the table of the cut links, for addQuorumRow and addFollowersSection
	ins.addHeading(t.Begin().Str("SERVER ").Server(s.ID).Str(" · ").Str(strings.ToUpper(facts.Role(s))).End())
	if !facts.CoversInternals(ins.View) { // the run is a recording of another program, and no simulation
		ins.describeRecordedServer(s)
		return
	}

	ins.addStateRows(s)
	ins.addSnapshotRows(s)
	ins.addMemberRows(s)
	ins.addQuorumRow(s)
	// Durable is the last index on disk, and Writing is the number of writes that are not on disk yet.
	ins.addRow("disk", t.Begin().Str("synced ").Num(uint64(s.Durable)).Str(" · ").Num(uint64(s.Writing)).Str(" pending").End())
	ins.addEventRow("last event")
	ins.addTimerRow("election", s.Election)
	ins.addTimerRow("heartbeat", s.Heartbeat)
	ins.addElectionRows(s)
	ins.addReadRows(s)

	if s.Up {
		ins.addRoleSection(s)
	}
	ins.addWaitingSection(s)
	ins.addReadersSection(s)
	ins.addSessionsSection(s)
}

// addRoleSection adds the section about a running server's pre-vote, followers or votes. A follower has none.
func (ins *inspector) addRoleSection(s *cluster.ServerView) {
	switch {
	case facts.InPreVote(s):
		ins.addPreVoteSection(s)
	case s.Raft.Role == raft.Leader:
		ins.addUncommittedRow(s)
		ins.addFollowersSection(s)
	case s.Raft.Role == raft.Candidate:
		ins.addVotesSection(s)
	}
}

// addStateRows adds the state that Figure 2 lists for all servers.
func (ins *inspector) addStateRows(s *cluster.ServerView) {
	t, r := &ins.Texts, &s.Raft
	if s.Failed != "" {
		ins.addColored("stopped", s.Failed, ins.Theme.Danger)
	}
	ins.addNumber("currentTerm", uint64(r.Term))
	ins.addRow("votedFor", t.Begin().Server(r.Vote).End())
	if s.Up && r.Role != raft.Leader {
		ins.addRow("leader", t.Begin().Server(r.Leader).End())
	}
	ins.addRow("log", t.Begin().Str("last index ").Num(uint64(r.Last())).End())
	ins.addNumber("commitIndex", uint64(r.Commit))
	ins.addNumber("lastApplied", uint64(r.Applied))
}

// describeRecordedServer describes a server of a recording, which has no running timers. A field that could
// not be read stays empty.
func (ins *inspector) describeRecordedServer(s *cluster.ServerView) {
	t, r := &ins.Texts, &s.Raft
	field := func(name, value string) {
		if !facts.CoversField(ins.View, name) {
			value = ""
		}
		ins.addRow(name, value)
	}

	// A lab is a student's own program. raftarium infers its state from the names of its fields.
	if !facts.HasExactState(ins.View) {
		ins.addColored("source", "inferred from your fields", ins.Theme.Dim)
		ins.addNumber("me", uint64(s.ID-1)) // a lab numbers its servers from 0
	}

	field("currentTerm", t.Begin().Num(uint64(r.Term)).End())
	field("votedFor", t.Begin().Server(r.Vote).End())

	// The text for the row "log".
	t.Begin().Str("last ").Num(uint64(r.Last()))
	if r.Snapshot.Index > 0 {
		t.Str(" · snapshot to ").Num(uint64(r.Snapshot.Index))
	}
	field("log", t.End())

	// A crashed server has lost its commit index. The row is also omitted if the recording lacks the log.
	if s.Up && facts.CoversField(ins.View, "log") {
		field("commitIndex", t.Begin().Num(uint64(r.Commit)).End())
	}

	ins.addQuorumRow(s)
	ins.addEventRow("last event")
	if len(r.Peers) > 0 {
		ins.addFollowersSection(s)
	}
}

// addSnapshotRows adds the rows about a server's snapshot, the snapshot that it is receiving, and the size of its
// log, which triggers the next snapshot.
func (ins *inspector) addSnapshotRows(s *cluster.ServerView) {
	t := &ins.Texts
	if snap := &s.Raft.Snapshot; snap.Index > 0 {
		t.Begin().Str("through ").Num(uint64(snap.Index)).Str(" (term ").Num(uint64(snap.Term)).Str("), ")
		ins.addRow("snapshot", t.Num(uint64(snap.Size)).Str(" bytes").End())
	}
	if in := &s.Raft.Incoming; in.Index > 0 {
		t.Begin().Str("snapshot through ").Num(uint64(in.Index)).Str(": ")
		t.Num(uint64(s.Raft.Have)).Str(" of ").Num(uint64(in.Size)).Str(" bytes")
		ins.addColored("incoming", t.End(), ins.Theme.Warning)
	}
	if limit := s.KV.LogLimit; limit > 0 && s.Up {
		ins.addRow("log size", t.Begin().Num(uint64(s.KV.LogBytes)).Str(" of ").Num(uint64(limit)).Str(" bytes").End())
	}
}

// addQuorumRow lists the voters with which a server can communicate in both directions, including itself.
// Other servers do not count for a quorum.
func (ins *inspector) addQuorumRow(s *cluster.ServerView) {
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
		// A paused server is up, but not running. The server itself counts even while it is paused.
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
	// Quorum follows the server's own configuration, whereas the count above follows that of the cluster.
	if s.Quorum {
		ins.addRow("reaches", t.End())
	} else {
		ins.addColored("reaches", t.Str(", no majority").End(), ins.Theme.Warning)
	}
}
