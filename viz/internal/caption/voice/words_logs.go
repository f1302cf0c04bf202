package voice

import (
	"slices"

	"raftarium/netsim/cluster"
	"raftarium/netsim/cluster/script"
	"raftarium/raft"
	"raftarium/viz/internal/caption/diagnosis"
	"raftarium/viz/internal/caption/voice/internal/query"
	"raftarium/viz/internal/facts"
)

// This file holds the captions for log changes: commits, rejected and overwritten entries, and snapshots. The view may
// be ahead of a note, so anything read from it must be checked against the event.

// tellCommit announces that a leader has committed an entry. Commits in the same term share a topic, so playback only
// shows the first one after each action.
func tellCommit(run *diagnosis.Run, n *cluster.Note, before beforeNote, single singleOperations) fact {
	s := run.Server(n.Server)
	e := s.Raft.Entry(n.Index)
	if e == nil || !diagnosis.LeadsTerm(s, n.Term) || s.Raft.Commit < n.Index {
		return fact{} // the view has moved on
	}

	// Committing a configuration can change the voters, so the view must confirm the note's majority.
	voters := slices.Clone(run.Voters(s))
	c := commitEvent{leader: s.ID, term: n.Term, entry: *e, voters: voters}
	confirmed := facts.Count(voters, func(id raft.ID) bool {
		return n.Named.Has(script.Endpoint{Server: id}) && storesDurably(run.Server(id), e)
	})
	if n.Because == cluster.BecauseMajorityStored && len(voters) > 1 && diagnosis.IsMajority(confirmed, len(voters)) {
		c.confirmed = confirmed
	}
	c.olderCommands = committedWith(run, e, s, before)

	// c.fact only supplies the wording, so add a rank and topic.
	f := c.fact(run)
	f = f.asNews(rankMajor, topic{kind: topicCommit, term: n.Term})
	isPlainNoOp := e.Kind == raft.EntryNoOp && c.olderCommands.text == ""
	isRetry := query.HasLostCopy(run, query.SubjectOf(e)) // the result's caption will cover it
	switch {
	case isPlainNoOp || isRetry:
		f = f.asNews(rankSilent, topic{kind: topicSilentCommit})
	// A workload or a recording has too many commits to slow down for each.
	case run.HasWorkload() || !facts.AcceptsActions(run.View):
		f.rank = rankRoutine
	default:
		if retries := tellRetriesAtLeader(run, s, entryNoun(e), single); retries.Text != "" {
			return retries
		}
	}
	f.rebuild = c.fact // the badge depends on the current view
	return f.trueWhile(func(run *diagnosis.Run) bool {
		s := run.Server(c.leader)
		return diagnosis.LeadsTerm(s, c.term) && slices.Equal(run.Voters(s), c.voters)
	})
}

// committedWith returns a sentence about the entries that commit along with e, if they include a command from an
// earlier term. It names either all of them or none.
func committedWith(run *diagnosis.Run, e *raft.Entry, leader *cluster.ServerView, before beforeNote) phrase {
	var commands []noun
	for _, older := range before.uncommitted {
		isNewlyCommitted := older.Index > before.committed && facts.Stores(leader, &older)
		if isNewlyCommitted && older.Kind == raft.EntryCommand && older.Term < e.Term {
			commands = append(commands, entryNoun(&older))
		}
	}
	if len(commands) == 0 {
		return phrase{}
	}

	// Count the distinct names, because a retried operation can have two entries with the same name.
	names := map[string]bool{entryNoun(e).name: true}
	term := commands[0].term
	for _, command := range commands {
		if command.term == term {
			names[command.name] = true
		}
	}
	commands[0] = commands[0].capitalized()
	named := compose("%v, from term %v, committed with it.", list(commands), term)
	// e.Index-before.committed is the number of entries in this commit. To be listed, each needs a distinct name, and
	// half the caption must be left for the commit itself.
	namesAll := len(names) == int(e.Index-before.committed)
	if !namesAll || run.HasWorkload() || named.length() > MaxCaptionLength/2 {
		return compose("All earlier entries are now committed too.")
	}
	return named
}

// commitEvent holds what's needed to describe a commit after the view has moved on.
type commitEvent struct {
	leader raft.ID
	term   raft.Term // the leader's term
	entry  raft.Entry
	voters []raft.ID // at the time of the commit
	// olderCommands is the result of committedWith, which may be empty.
	olderCommands phrase
	// confirmed is how many voters, including the leader, were known to store the entry when it committed. It's 0
	// unless Figure 2's majority rule explains the commit.
	confirmed int
}

// fact describes the commit, citing the acknowledgements that triggered it. Every server soon stores the entry, so
// counting current copies would hide that a majority is enough. It uses the past tense because more entries may commit
// before anyone can read it.
func (c commitEvent) fact(run *diagnosis.Run) fact {
	entry := entryNoun(&c.entry)
	if c.entry.Kind == raft.EntryNoOp && c.entry.Term == c.term {
		entry.name = "its no-op"
	}
	if c.confirmed == 0 {
		return stateFact(compose("%v committed %v at index %v.", c.leader, entry, entry.index)).aboutServer(c.leader).about(entry)
	}

	entry = entry.asShownInLogs(run)
	commits := compose("%v committed %v", c.leader, entry)
	when := compose("%v when %v of %v", commits, c.confirmed, voterTotal(run.Group(c.voters)))
	brief := compose("%v had confirmed it.", when)
	wordings := []phrase{compose("%v, a majority, had confirmed it.", when), brief}
	if c.olderCommands.text != "" { // their own copies would not be enough (§5.4.2)
		wordings = []phrase{compose("%v %v", brief, c.olderCommands), compose("%v. %v", commits, c.olderCommands), brief}
	}
	f := stateFact(wordings...).aboutServer(c.leader).about(entry)

	// The badge below the logs repeats the caption's numbers, and mustn't contradict the cells above it. With
	// olderCommands, the caption only has numbers if the first wording fits.
	hasNumbers := c.olderCommands.text == "" || wordings[0].length() <= MaxCaptionLength
	copies := facts.Count(c.voters, func(id raft.ID) bool { return storesDurably(run.Server(id), &c.entry) })
	if hasNumbers && copies == c.confirmed {
		f = f.withBadge(c.confirmed, len(c.voters))
	}
	return f
}

// tellRefusedEntries announces that a follower rejected an AppendEntries. n.Server is the leader and n.Peer is the
// follower. It uses the past tense because the leader repairs the follower's log within a round trip.
func tellRefusedEntries(run *diagnosis.Run, n *cluster.Note) fact {
	if f := tellCatchUp(run, n); f.Text != "" {
		return f
	}
	leader := n.Server
	importance := rankMinor
	if run.HasBusyClient() && !run.HasWorkload() { // the clients' commits matter more
		importance = rankSilent
	}
	text := compose("%v refused an AppendEntries, so %v went back to index %v to retry.", n.Peer, leader, n.Index)
	return newsFact(importance, topic{kind: topicAppendRefused}, text).aboutServer(n.Peer).inColumn(noun{index: n.Index}).
		trueWhile(func(run *diagnosis.Run) bool { return facts.Leads(run.Server(leader)) })
}

// tellCatchUp is like tellRefusedEntries, for a follower whose log is correct but much too short. If others lag too, it
// also names the one that lacks most. The last sentence updates when the entries arrive.
func tellCatchUp(run *diagnosis.Run, n *cluster.Note) fact {
	leaderID, id := n.Server, n.Peer
	term := n.Term
	index := n.Index
	canCatchUp := func(run *diagnosis.Run) bool {
		leader, s := run.Server(leaderID), run.Server(id)
		return diagnosis.LeadsTerm(leader, term) && run.Connected(leader, s) && s.Raft.Term == term && !s.DiskFull
	}
	if !run.FollowsFigure2() || !canCatchUp(run) || !query.NeedsCatchUp(run, run.Server(id)) {
		return fact{}
	}
	leader, s := run.Server(leaderID), run.Server(id)
	if s.Raft.Last() != index-1 || !onlyLacksEntries(s, leader) {
		return fact{}
	}

	last := leader.Raft.Last()
	wentBack := compose("%v lacked %v entries, so %v went back to index %v.", id, last-s.Raft.Last(), leaderID, index)
	pending := compose("%v is catching up.", id)
	done := compose("%v has them now.", id)
	named := []raft.ID{id}
	if other := furthestBehind(run, leader, id); other != nil {
		pending = compose("%v lacked %v.", other.ID, last-other.Raft.Last())
		done = compose("%v Both have them now.", pending)
		named = append(named, other.ID)
	}

	importance := rankMajor
	if run.HasBusyClient() { // the clients' commits matter more
		importance = rankMinor
	}
	tell := func(run *diagnosis.Run) fact {
		progress := done
		if slices.ContainsFunc(named, func(id raft.ID) bool { return !reachesIndex(run.Server(id), last) }) {
			progress = pending
		}
		f := newsFact(importance, topic{kind: topicCatchUp, term: term}, compose("%v %v", wentBack, progress), wentBack)
		return f.aboutServer(id).inColumn(noun{index: index})
	}
	f := tell(run)
	f.rebuild = tell
	return f.trueWhile(canCatchUp)
}

// reachesIndex reports whether s's log ends at or after index. s may be nil.
func reachesIndex(s *cluster.ServerView, index raft.Index) bool {
	return s != nil && s.Raft.Last() >= index
}

// onlyLacksEntries reports whether s's log is shorter than leader's, and needs neither an overwrite nor a snapshot.
func onlyLacksEntries(s, leader *cluster.ServerView) bool {
	last := s.Raft.Last()
	shared := leader.Raft.Entry(last)
	isPrefix := last == 0 || (shared != nil && facts.Stores(s, shared))
	return isPrefix && leader.Raft.Entry(last+1) != nil
}

// furthestBehind returns the follower with the shortest log among those that leader is about to catch up, or nil. It
// ignores the server named except.
func furthestBehind(run *diagnosis.Run, leader *cluster.ServerView, except raft.ID) (furthest *cluster.ServerView) {
	if run.BrokenAssumptions { // a leader may never resend the entries that a damaged disk has lost
		return nil
	}
	for i := range run.Servers {
		s := &run.Servers[i]
		follows := facts.Peer(leader, s.ID) != nil && run.Connected(leader, s) && s.Raft.Term <= leader.Raft.Term && !s.DiskFull
		catchesUp := follows && query.NeedsCatchUp(run, s) && onlyLacksEntries(s, leader)
		if s.ID != except && catchesUp && (furthest == nil || s.Raft.Last() < furthest.Raft.Last()) {
			furthest = s
		}
	}
	return furthest
}

// tellOverwrite announces that follower s has removed entries. before holds its uncommitted entries from before the
// removal, if known.
func tellOverwrite(run *diagnosis.Run, n *cluster.Note, s *cluster.ServerView, before []raft.Entry) fact {
	// After a jump, before is empty. s.Overwritten has the removed entries too, but only once no write is pending.
	if len(before) == 0 && s.Writing == 0 {
		before = s.Overwritten
	}
	t := topic{kind: topicOverwrite, index: n.Index, term: n.Term}
	isKept := func(e raft.Entry) bool { return e.Index < n.Index || facts.Stores(s, &e) }
	isReplaced := func(e raft.Entry) bool { return !isKept(e) && s.Raft.Entry(e.Index) != nil }

	// Prefer an operation, which the user will recognize, to the no-op before it.
	i := slices.IndexFunc(before, func(e raft.Entry) bool { return isReplaced(e) && e.Kind == raft.EntryCommand })
	if i < 0 {
		i = slices.IndexFunc(before, isReplaced)
	}

	// before may be stale, and the row below the logs only shows entries that reached the disk, so only give a count if
	// the two agree.
	count := len(slices.DeleteFunc(slices.Clone(before), isKept))
	row, _ := facts.LatestOverwrite(run.View, s)
	if len(row) > 0 && row[0].Index != n.Index {
		row = nil
	}
	isSeveral := max(count, len(row)) > 1
	if i < 0 || (isSeveral && count != len(row)) {
		text := compose("%v removes its log entries from index %v onward.", s.ID, n.Index)
		return newsFact(rankMajor, t, text).aboutServer(s.ID).inColumn(noun{index: n.Index}).withTone(Warning)
	}

	old := entryNoun(&before[i]).asShownInLogs(run)
	if isSeveral {
		text := compose("%v removes %v entries, including %v, to match the leader's log.", s.ID, count, old)
		return tellRemovedEntries(run, t, text, &row[0]).aboutServer(s.ID).about(old)
	}
	overwrites := compose("%v overwrites %v with the leader's entry", s.ID, old)
	plain := compose("%v.", overwrites)
	// Say "entry", because a retry may have committed the same operation at another index.
	f := newsFact(rankMajor, t, compose("%v. The old entry was never committed.", overwrites), plain).withTone(Warning)
	// f assumes that a different entry is committed at this index. The switch handles the other cases.
	committed := facts.CommittedTerm(run.View, before[i].Index)
	switch {
	case committed == before[i].Term:
		f = newsFact(rankMajor, t, compose("%v, although it was committed.", overwrites)).withTone(Violated)
	case committed == 0 || !run.Verdict.Safety: // another server's copy may yet commit, or already has
		f = newsFact(rankMajor, t, plain).withTone(Warning)
	}
	return f.aboutServer(s.ID).about(old)
}

// tellRemovedEntries announces the removal of several entries, starting at first. If it's certain that they were never
// committed, it appends that to plain.
func tellRemovedEntries(run *diagnosis.Run, t topic, plain phrase, first *raft.Entry) fact {
	// Committing any of the entries would also have committed the first one (section 5.3).
	committed := facts.CommittedTerm(run.View, first.Index)
	switch {
	case committed == first.Term:
		return newsFact(rankMajor, t, plain).withTone(Violated)
	case committed == 0 || !run.Verdict.Safety:
		return newsFact(rankMajor, t, plain).withTone(Warning)
	}
	return newsFact(rankMajor, t, compose("%v They were never committed.", plain), plain).withTone(Warning)
}

func tellCompaction(n *cluster.Note) fact {
	text := compose("%v compacts its log up to index %v into a snapshot.", n.Server, n.Index)
	return newsFact(rankMinor, topic{kind: topicCompaction}, text).aboutServer(n.Server)
}

// tellSnapshotTransfer announces that a follower has started receiving a snapshot.
func tellSnapshotTransfer(n *cluster.Note) fact {
	id, index := n.Server, n.Index
	text := compose("%v is too far behind, so %v sends it a snapshot up to index %v.", id, n.Peer, index)
	return newsFact(rankMajor, topic{kind: topicSnapshot, server: id}, text).aboutServer(id).trueWhile(func(run *diagnosis.Run) bool {
		s := run.Server(id)
		isReceiving := s != nil && s.Up && s.Raft.Incoming.Index == index
		return isReceiving && s.Raft.Last() < index
	})
}

func tellInstalledSnapshot(n *cluster.Note) fact {
	text := compose("%v installs a snapshot up to index %v.", n.Server, n.Index)
	return newsFact(rankMajor, topic{kind: topicSnapshot, server: n.Server, index: n.Index}, text).aboutServer(n.Server)
}

// storesDurably is like [facts.Stores], but requires e to be on disk. A snapshot counts, because e is committed.
func storesDurably(s *cluster.ServerView, e *raft.Entry) bool {
	if s == nil {
		return false
	}
	isInLogOnDisk := facts.Stores(s, e) && s.Durable >= e.Index
	return isInLogOnDisk || s.Raft.Snapshot.Index >= e.Index
}
