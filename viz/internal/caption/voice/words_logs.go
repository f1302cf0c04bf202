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

// This file words changes of the logs: commits, refused and overwritten entries, and snapshots. The view may be later
// than the note of an event, so a function first checks that the view still shows the event.

// tellCommit returns the fact of a note in which a leader commits an entry. While the run plays, only the first commit
// of a term after an action shows, because all of them have one topic.
func tellCommit(run *diagnosis.Run, n *cluster.Note, before beforeNote, single singleOperations) fact {
	s := run.Server(n.Server)
	e := s.Raft.Entry(n.Index)
	if e == nil || !diagnosis.LeadsTerm(s, n.Term) || s.Raft.Commit < n.Index {
		return fact{} // the view has moved on
	}

	// The commit of a configuration can change the voters, so the view must confirm the note's majority.
	voters := slices.Clone(run.Voters(s))
	c := commitment{leader: s.ID, term: n.Term, entry: *e, voters: voters}
	confirmed := facts.Count(voters, func(id raft.ID) bool {
		return n.Named.Has(script.Endpoint{Server: id}) && storesDurably(run.Server(id), e)
	})
	if n.Because == cluster.BecauseMajorityStored && len(voters) > 1 && diagnosis.IsMajority(confirmed, len(voters)) {
		c.confirmed = confirmed
	}
	c.olderCommands = committedWith(e, s, before)

	// c.fact has only the words. The rank and the topic below turn it into news.
	f := c.fact(run)
	f = f.asNews(rankMajor, topic{kind: topicCommit, term: n.Term})
	isPlainNoOp := e.Kind == raft.EntryNoOp && c.olderCommands.text == ""
	isRetry := query.HasLostCopy(run, query.SubjectOf(e)) // the caption of its result will tell of it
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
	f.renew = c.fact // the badge depends on the view, so the fact is rebuilt while it shows
	return f.trueWhile(func(run *diagnosis.Run) bool {
		s := run.Server(c.leader)
		return diagnosis.LeadsTerm(s, c.term) && slices.Equal(run.Voters(s), c.voters)
	})
}

// committedWith returns the sentence about the entries that a leader commits together with e, if one of them is
// a command of an earlier term. It names either all of them or none.
func committedWith(e *raft.Entry, leader *cluster.ServerView, before beforeNote) phrase {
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
	// e.Index-before.committed is the number of entries in this commit. Each needs a name of its own, and the sentence
	// must leave half of the caption for the commit itself.
	namesAll := len(names) == int(e.Index-before.committed)
	if !namesAll || named.length() > Longest/2 {
		return compose("All earlier entries are now committed too.")
	}
	return named
}

// commitment is the commit of an entry.
type commitment struct {
	leader raft.ID
	term   raft.Term // of the leader
	entry  raft.Entry
	voters []raft.ID // at the commit
	// olderCommands is the sentence about the commands of earlier terms that commit with the entry, or zero.
	olderCommands phrase
	// confirmed counts the voters of which the leader knew at the commit that they store the entry,
	// itself included. It is 0 unless the rule of Figure 2 explains the commit.
	confirmed int
}

// fact describes a commit with the confirmations that were enough for it. Soon all servers store the
// entry, so a count of the copies would hide that a majority suffices. It is in the past tense, because further
// entries may commit before anybody can read it.
func (c commitment) fact(run *diagnosis.Run) fact {
	entry := entryNoun(&c.entry)
	if c.entry.Kind == raft.EntryNoOp && c.entry.Term == c.term {
		entry.name = "its no-op"
	}
	commits := compose("%v committed %v", c.leader, entry)
	if c.confirmed == 0 {
		return stateFact(compose("%v at index %v.", commits, entry.index)).aboutServer(c.leader).about(entry)
	}

	once := compose("%v once %v of %v", commits, c.confirmed, voterTotal(run.Group(c.voters)))
	brief := compose("%v had confirmed it.", once)
	wordings := []phrase{compose("%v, a majority, had confirmed it.", once), brief}
	if c.olderCommands.text != "" { // their own copies would not be enough (§5.4.2)
		wordings = []phrase{compose("%v %v", brief, c.olderCommands), compose("%v. %v", commits, c.olderCommands), brief}
	}
	f := stateFact(wordings...).aboutServer(c.leader).about(entry)

	// The badge below the logs repeats the numbers of the sentence, so it must not contradict the cells above it.
	// With olderCommands, the numbers are missing if the first wording is too long, because the second has none.
	hasNumbers := c.olderCommands.text == "" || wordings[0].length() <= Longest
	copies := facts.Count(c.voters, func(id raft.ID) bool { return storesDurably(run.Server(id), &c.entry) })
	if hasNumbers && copies == c.confirmed {
		f = f.counting(c.confirmed, len(c.voters))
	}
	return f
}

// tellRefusedEntries returns the fact of a follower that has refused an AppendEntries. The note is the leader's, and its
// Peer is the follower. The caption is in the past tense, because the leader repairs the follower's log within a round
// trip.
func tellRefusedEntries(run *diagnosis.Run, n *cluster.Note) fact {
	leader := n.Server
	importance := rankMinor
	if run.HasBusyClient() && !run.HasWorkload() { // the commits of their operations matter more
		importance = rankSilent
	}
	text := compose("%v has refused an AppendEntries, so %v went back to index %v for it.", n.Peer, leader, n.Index)
	return newsFact(importance, topic{kind: topicAppendRefused}, text).aboutServer(n.Peer).inColumn(noun{index: n.Index}).
		trueWhile(func(run *diagnosis.Run) bool { return facts.Leads(run.Server(leader)) })
}

// tellOverwrite returns the fact of the entries that a follower removes. before has its uncommitted
// entries before that, if they are known.
func tellOverwrite(run *diagnosis.Run, n *cluster.Note, s *cluster.ServerView, before []raft.Entry) fact {
	// After a jump, before is empty. s.Overwritten has the removed entries too, but only once no write is pending.
	if len(before) == 0 && s.Writing == 0 {
		before = s.Overwritten
	}
	t := topic{kind: topicOverwrite, index: n.Index, term: n.Term}
	isKept := func(e raft.Entry) bool { return e.Index < n.Index || facts.Stores(s, &e) }
	isReplaced := func(e raft.Entry) bool { return !isKept(e) && s.Raft.Entry(e.Index) != nil }

	// The user knows the operations, so one of them says more than the no-op before it.
	i := slices.IndexFunc(before, func(e raft.Entry) bool { return isReplaced(e) && e.Kind == raft.EntryCommand })
	if i < 0 {
		i = slices.IndexFunc(before, isReplaced)
	}

	// before may be out of date, and the row below the logs shows only entries that reached the disk. So the caption
	// gives a number only if the two agree.
	count := len(slices.DeleteFunc(slices.Clone(before), isKept))
	row, _ := facts.LatestOverwrite(run.View, s)
	if len(row) > 0 && row[0].Index != n.Index {
		row = nil
	}
	isSeveral := max(count, len(row)) > 1
	if i < 0 || (isSeveral && count != len(row)) {
		text := compose("%v removes the entries of its log from index %v on.", s.ID, n.Index)
		return newsFact(rankMajor, t, text).aboutServer(s.ID).inColumn(noun{index: n.Index}).withTone(Warning)
	}

	old := entryNoun(&before[i])
	if isSeveral {
		text := compose("%v removes %v entries, including %v, to match the leader's log.", s.ID, count, old)
		return tellRemovedEntries(run, t, text, &row[0]).aboutServer(s.ID).about(old)
	}
	overwrites := compose("%v overwrites %v with the leader's entry", s.ID, old)
	plain := compose("%v.", overwrites)
	// The sentence is about the entry, because a retry may have committed its operation at another index.
	f := newsFact(rankMajor, t, compose("%v. The old entry was never committed.", overwrites), plain).withTone(Warning)
	// f assumes that another entry is committed at this index. The switch corrects the other cases.
	committed := facts.CommittedTerm(run.View, before[i].Index)
	switch {
	case committed == before[i].Term:
		f = newsFact(rankMajor, t, compose("%v, although it was committed.", overwrites)).withTone(Violated)
	case committed == 0 || !run.Verdict.Safety: // another server's copy may yet commit, or may have
		f = newsFact(rankMajor, t, plain).withTone(Warning)
	}
	return f.aboutServer(s.ID).about(old)
}

// tellRemovedEntries returns the fact of a follower that removes several entries at once, starting with first. It
// adds to the sentence plain that they were never committed, if that is certain.
func tellRemovedEntries(run *diagnosis.Run, t topic, plain phrase, first *raft.Entry) fact {
	// Committing any of the entries would also have committed the first one (section 5.3).
	committed := facts.CommittedTerm(run.View, first.Index)
	switch {
	case committed == first.Term:
		return newsFact(rankMajor, t, plain).withTone(Violated)
	case committed == 0 || !run.Verdict.Safety:
		return newsFact(rankMajor, t, plain).withTone(Warning)
	}
	return newsFact(rankMajor, t, compose("%v These entries were never committed.", plain), plain).withTone(Warning)
}

// tellCompaction returns the fact of a server that compacts its log.
func tellCompaction(n *cluster.Note) fact {
	text := compose("%v compacts its log up to index %v into a snapshot.", n.Server, n.Index)
	return newsFact(rankMinor, topic{kind: topicCompaction}, text).aboutServer(n.Server)
}

// tellSnapshotTransfer returns the fact of a follower that begins to receive a snapshot.
func tellSnapshotTransfer(n *cluster.Note) fact {
	id, index := n.Server, n.Index
	text := compose("%v is too far behind, so %v sends it a snapshot up to index %v.", id, n.Peer, index)
	return newsFact(rankMajor, topic{kind: topicSnapshot, server: id}, text).aboutServer(id).trueWhile(func(run *diagnosis.Run) bool {
		s := run.Server(id)
		return s != nil && s.Up && s.Raft.Incoming.Index == index
	})
}

// tellInstalledSnapshot returns the fact of a follower that has received a snapshot.
func tellInstalledSnapshot(n *cluster.Note) fact {
	text := compose("%v installs a snapshot up to index %v.", n.Server, n.Index)
	return newsFact(rankMajor, topic{kind: topicSnapshot, server: n.Server, index: n.Index}, text).aboutServer(n.Server)
}

// storesDurably is [facts.Stores] for the disk of a server. A snapshot counts, because e is committed.
func storesDurably(s *cluster.ServerView, e *raft.Entry) bool {
	if s == nil {
		return false
	}
	isInLogOnDisk := facts.Stores(s, e) && s.Durable >= e.Index
	return isInLogOnDisk || s.Raft.Snapshot.Index >= e.Index
}
