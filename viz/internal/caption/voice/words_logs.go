package voice

import (
	"fmt"
	"slices"

	"raftarium/internal/rulename"
	"raftarium/netsim/cluster"
	"raftarium/netsim/cluster/script"
	"raftarium/raft"
	"raftarium/viz/internal/caption/diagnosis"
	"raftarium/viz/internal/caption/voice/internal/query"
	"raftarium/viz/internal/facts"
	"raftarium/viz/internal/rule"
)

// This file holds the captions for log changes: commits, and rejected and overwritten entries. The view may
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
	// Without these rules, a leader can count a follower that has the entry, but has yet to confirm it.
	countsReplies := !rule.IsOff(run.View, rulename.MatchOnlyWhatWasSent) && !rule.IsOff(run.View, rulename.IgnoreStaleReplies)
	if countsReplies && n.Because == cluster.BecauseMajorityStored && len(voters) > 1 && diagnosis.IsMajority(confirmed, len(voters)) {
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
	// The clients' commits matter more. Under a workload, the index would also scroll away too soon.
	if run.HasBusyClient() || run.HasWorkload() {
		importance = rankSilent
	}
	text := compose("%v refused an AppendEntries, so %v went back to index %v to retry.", n.Peer, leader, n.Index)
	return newsFact(importance, topic{kind: topicAppendRefused}, text).aboutServer(n.Peer).inColumn(noun{index: n.Index}).
		trueWhile(func(run *diagnosis.Run) bool { return run.Server(leader).Leads() })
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
	if !run.FollowsFigure2() || !canCatchUp(run) || !isFarBehind(run, run.Server(id)) {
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
	if followsOperations(run) { // the clients' commits matter more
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

// isFarBehind is like [query.NeedsCatchUp], but also covers a workload. Each client may then have an entry on its way to
// a follower, so s must lack many more than that.
func isFarBehind(run *diagnosis.Run, s *cluster.ServerView) bool {
	if !run.HasWorkload() {
		return query.NeedsCatchUp(run, s)
	}
	const entriesPerClient = 3
	return s.Raft.Last()+raft.Index(entriesPerClient*len(run.Clients)) <= run.Stats.Committed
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

	r := removal{server: s.ID, topic: t, count: 1, first: before[i], named: entryNoun(&before[i]).asShownInLogs(run)}
	if isSeveral {
		r.count = count
		r.first = row[0]
		if r.named.name == plainEntry { // "including an entry" says nothing
			r.named.name = fmt.Sprint("entry ", r.named.index)
		}
	}
	return r.fact(run).rewordedWhenShown(r.fact) // a retry may commit while this news is waiting
}

// removal holds what's needed to describe a follower's removed entries after the view has moved on.
type removal struct {
	server raft.ID
	topic  topic
	count  int
	first  raft.Entry
	named  noun // the entry that the caption names
}

// fact announces the removal. If it's certain that the entries were never committed, it says so.
func (r removal) fact(run *diagnosis.Run) fact {
	name, isCopy := r.name(run)
	plain, neverCommitted := r.wordings(name, isCopy)

	// Committing any of the entries would also have committed the first one (section 5.3).
	committed := facts.CommittedTerm(run.View, r.first.Index)
	var f fact
	switch {
	case committed == r.first.Term && r.count == 1:
		text := compose("%v overwrites %v with the leader's entry, although it was committed.", r.server, r.named)
		f = newsFact(rankMajor, r.topic, text).withTone(Violated)
	case committed == r.first.Term:
		f = newsFact(rankMajor, r.topic, plain).withTone(Violated)
	case committed == 0 || !run.Verdict.Safety: // another server's copy may yet commit, or already has
		f = newsFact(rankMajor, r.topic, plain).withTone(Warning)
	default:
		f = newsFact(rankMajor, r.topic, neverCommitted, plain).withTone(Warning)
	}
	return f.aboutServer(r.server).about(r.named)
}

// name returns the name for the removed entry. If its operation has taken effect through another entry, that's "an
// older copy of F", because the logs show F as committed, and an earlier caption may have said so.
func (r removal) name(run *diagnosis.Run) (name phrase, isCopy bool) {
	op := r.named.operation()
	applied := run.Service.Find(op.Client, op.Seq)
	isNamedByIndex := run.HasWorkload() // see asShownInLogs
	switch {
	case op.Seq == 0 || applied == nil || isNamedByIndex:
		return r.named.phrase(), false
	case applied.Term > r.named.term:
		return compose("an older copy of %v", r.named), true
	case applied.Term != r.named.term || applied.Index != r.named.index:
		return compose("another copy of %v", r.named), true
	}
	return r.named.phrase(), false
}

// wordings returns the caption without and with the statement that the entries were never committed. That statement is
// about an "entry" or a "copy", because a retry may commit the same operation at another index.
func (r removal) wordings(name phrase, isCopy bool) (plain, neverCommitted phrase) {
	if r.count == 1 {
		plain = compose("%v overwrites %v with the leader's entry.", r.server, name)
		if isCopy {
			return plain, compose("%v That copy was never committed.", plain)
		}
		return plain, compose("%v The old entry was never committed.", plain)
	}

	const removes = "%v removes %v %v, including %v, to match the leader's log."
	plain = compose(removes, r.server, r.count, "entries", name)
	if isCopy { // a second sentence wouldn't fit
		return plain, compose(removes, r.server, r.count, "uncommitted entries", name)
	}
	return plain, compose("%v They were never committed.", plain)
}

// storesDurably is like [facts.Stores], but requires e to be on disk. A snapshot counts, because e is committed.
func storesDurably(s *cluster.ServerView, e *raft.Entry) bool {
	if s == nil {
		return false
	}
	isInLogOnDisk := facts.Stores(s, e) && s.Durable >= e.Index
	return isInLogOnDisk || s.Raft.Snapshot.Index >= e.Index
}
