package query

import (
	"slices"

	"raftarium/netsim/cluster"
	"raftarium/netsim/cluster/story"
	"raftarium/raft"
	"raftarium/viz/internal/caption/diagnosis"
	"raftarium/viz/internal/facts"
)

// maxEntriesRead limits how many entries a query reads from each log.
const maxEntriesRead = 64

func lastEntries(log []raft.Entry) []raft.Entry { return log[max(len(log)-maxEntriesRead, 0):] }

// Uncommitted returns the entries after s's commit index, limited to the last maxEntriesRead.
func Uncommitted(s *cluster.ServerView) []raft.Entry {
	log := lastEntries(s.Raft.Log)
	for len(log) > 0 && log[0].Index <= s.Raft.Commit {
		log = log[1:]
	}
	return log
}

// FirstUncommittedCommand returns the first command that [Uncommitted] finds, or nil.
func FirstUncommittedCommand(s *cluster.ServerView) *raft.Entry {
	entries := Uncommitted(s)
	if i := slices.IndexFunc(entries, func(e raft.Entry) bool { return e.Kind == raft.EntryCommand }); i >= 0 {
		return &entries[i]
	}
	return nil
}

// Conflicts reports whether a different entry is committed at e's index.
func Conflicts(run *diagnosis.Run, e *raft.Entry) bool {
	committed := facts.CommittedTerm(run.View, e.Index)
	return committed != 0 && committed != e.Term
}

// ConflictingEntry returns the first command that conflicts with a committed entry, and the server that holds it. Both
// are nil if there is none.
func ConflictingEntry(run *diagnosis.Run) (*cluster.ServerView, *raft.Entry) {
	for i := range run.Servers {
		s := &run.Servers[i]
		entries := Uncommitted(s)
		for k := range entries {
			if e := &entries[k]; e.Kind == raft.EntryCommand && Conflicts(run, e) {
				return s, e
			}
		}
	}
	return nil, nil
}

// OverwriteIsNear reports whether the leader reaches the server that [ConflictingEntry] returns, and so will soon
// replace that entry.
func OverwriteIsNear(run *diagnosis.Run) bool {
	s, e := ConflictingEntry(run)
	leader := run.Leader()
	return e != nil && leader != nil && leader != s && !leader.Paused && run.Connected(leader, s)
}

// SubjectOf identifies e's operation, or e itself if it has none. A retry has the same subject as the first attempt.
func SubjectOf(e *raft.Entry) story.Subject {
	if c := facts.CommandOf(e); facts.IsFromClient(&c) && c.Seq != 0 {
		return story.Subject{Client: c.Client, Seq: c.Seq}
	}
	return story.Subject{Index: e.Index, Term: e.Term}
}

// HasLostCopy reports whether op was logged at an index where a different entry is now committed.
func HasLostCopy(run *diagnosis.Run, op story.Subject) bool {
	isLostCopy := func(e raft.Entry) bool { return Conflicts(run, &e) && SubjectOf(&e) == op }
	return slices.ContainsFunc(run.Servers, func(s cluster.ServerView) bool {
		return slices.ContainsFunc(lastEntries(s.Overwritten), isLostCopy) || slices.ContainsFunc(Uncommitted(&s), isLostCopy)
	})
}

// LacksCommands reports whether s is up but hasn't applied the newest command.
func LacksCommands(run *diagnosis.Run, s cluster.ServerView) bool {
	applied := run.Service.Executions
	return s.Up && len(applied) > 0 && s.KV.Applied < applied[len(applied)-1].Index
}

// NeedsCatchUp reports whether s has missed several committed entries, so that bringing it up to date is worth watching.
// It's false under a workload, where some follower always lags. s may be nil.
func NeedsCatchUp(run *diagnosis.Run, s *cluster.ServerView) bool {
	const minEntries = 3
	return s != nil && s.Raft.Last()+minEntries <= run.Stats.Committed && !run.HasWorkload()
}

// MissingCommits returns how many committed entries s has neither in its log nor in its snapshot.
func MissingCommits(run *diagnosis.Run, s *cluster.ServerView) raft.Index {
	stored := min(s.Raft.Last(), run.Stats.Committed)
	for stored > s.Raft.Snapshot.Index && Conflicts(run, s.Raft.Entry(stored)) {
		stored--
	}
	return run.Stats.Committed - stored
}

// IsCommittedAnywhere reports whether some leader has committed e, or another entry with the same operation.
func IsCommittedAnywhere(run *diagnosis.Run, e *raft.Entry) bool {
	op := SubjectOf(e)
	return facts.CommittedTerm(run.View, e.Index) == e.Term || (op.Seq != 0 && run.Service.Find(op.Client, op.Seq) != nil)
}

// FollowersCatchUp reports whether the leader is about to bring a follower's values up to date. A follower learns of a
// commit only with the next AppendEntries, which is usually a heartbeat. It's false under a workload.
func FollowersCatchUp(run *diagnosis.Run) bool {
	leader := run.Leader()
	if leader == nil || run.HasWorkload() || run.BrokenAssumptions || !run.FollowsFigure2() {
		return false
	}
	if LacksCommands(run, *leader) { // without the no-op, a new leader commits nothing before a client's next operation
		return false
	}
	// A follower stays behind if it's outside the configuration, has a full disk, or is cut off.
	catchesUp := func(s cluster.ServerView) bool {
		return LacksCommands(run, s) && s.Standing != cluster.Outside && !s.DiskFull && run.Connected(leader, &s)
	}
	return slices.ContainsFunc(run.Servers, catchesUp) && !run.HasBlocker(leader)
}

// LogsWillChange reports whether the leader is about to commit, overwrite an entry, or update a follower.
func LogsWillChange(run *diagnosis.Run) bool {
	return isServing(run) || OverwriteIsNear(run) || FollowersCatchUp(run)
}
