package steptext

import (
	"fmt"
	"slices"

	"raftarium/internal/words"
	"raftarium/kv"
	"raftarium/netsim"
	"raftarium/netsim/cluster"
	"raftarium/raft"
	"raftarium/viz/internal/facts"
)

// difference compares a server's state before and after an event. It puts each change into a predicate, such as
// "appends D", and gives no reasons.
type difference struct {
	*event
	was  *serverBefore
	now  *cluster.ServerView
	sent []*cluster.MessageView
	// The server deleted its entries from firstDeleted on, and those from firstNew on are new. Each is 0 if there are
	// none.
	firstDeleted, firstNew raft.Index
}

func newDifference(e *event, s *cluster.ServerView) *difference {
	d := &difference{event: e, was: e.before.server(s.ID), now: s, sent: e.sentBy(endpointOf(s.ID))}
	d.firstDeleted = d.findDeletion()

	firstNew := d.was.last + 1
	if d.firstDeleted != 0 {
		firstNew = d.firstDeleted
	}
	if firstNew <= s.Raft.Last() && !d.installsSnapshot() {
		d.firstNew = firstNew
	}
	return d
}

// findDeletion returns the first index whose entry is gone or has another term, or 0. A compacted entry isn't gone.
func (d *difference) findDeletion() raft.Index {
	log := &d.now.Raft

	// A follower can overwrite, apply and compact an entry in one event. Only the narration has seen the overwrite then.
	if m, ok := d.Payload.(*raft.AppendEntries); ok && d.note(cluster.SaysEntriesRemoved) != nil {
		if conflict := d.was.firstConflict(m.Entries); conflict != nil && conflict.Index < log.FirstIndex() {
			return conflict.Index
		}
	}

	for i := max(d.was.firstRemembered(), log.FirstIndex()); i <= min(d.was.last, log.Last()); i++ {
		if log.Entry(i).Term != d.was.termAt(i) {
			return i
		}
	}
	if log.Last() < d.was.last {
		return log.Last() + 1
	}
	return 0
}

func (d *difference) installsSnapshot() bool { return d.note(cluster.SaysSnapshotInstalled) != nil }

func (d *difference) wins() bool { return d.now.Raft.Role == raft.Leader && d.was.role != raft.Leader }

func (d *difference) stepsDown() bool {
	return d.now.Raft.Role == raft.Follower && d.was.role != raft.Follower
}

// startsElection reports whether the server became a candidate, or started another election as a candidate.
func (d *difference) startsElection() bool {
	st := &d.now.Raft
	triesAgain := st.Term > d.was.term && st.Vote == st.ID
	return st.Role == raft.Candidate && (d.was.role != raft.Candidate || triesAgain)
}

// forgetsVote reports whether the server erased its vote without moving to another term.
func (d *difference) forgetsVote() bool {
	st := &d.now.Raft
	return st.Term == d.was.term && d.was.vote != raft.None && st.Vote == raft.None
}

// changesCounts reports whether the server's votes, or a follower's matchIndex or nextIndex, have changed.
func (d *difference) changesCounts() bool {
	st := &d.now.Raft
	sameIndexes := func(a, b raft.PeerStatus) bool { return a.Match == b.Match && a.Next == b.Next }
	sameVotes := slices.Equal(st.Votes, d.was.votes) && slices.Equal(st.PreVotes, d.was.preVotes)
	return !sameVotes || !slices.EqualFunc(st.Peers, d.was.peers, sameIndexes)
}

func (d *difference) restartsElectionTimer() bool {
	timer := d.now.Election
	return timer.Running && timer.Left == timer.Total && d.At.Add(timer.Left) != d.was.electionDue
}

// startsTimerAsFollower reports whether a leader, which runs no election timer, stepped down and started one.
func (d *difference) startsTimerAsFollower() bool {
	return d.was.role == raft.Leader && d.stepsDown() && !d.was.electionRuns && d.now.Election.Running
}

// entries names a range of the server's entries.
func (d *difference) entries(first, last raft.Index) string {
	if e := d.now.Raft.Entry(first); e != nil && first == last {
		return entryNoun(d.view, e)
	}
	return rangeNoun(first, last)
}

// effects returns everything that the server did.
func (d *difference) effects() effects {
	all := effects{onRole: d.roleEffects(), onLog: d.logEffects(), onService: d.serviceEffects()}
	if d.forgetsVote() {
		all[onVote] = []string{"forgets " + voteNoun(d.now.ID, d.was.vote)}
	}
	if commit := d.now.Raft.Commit; commit != d.was.commit {
		all[onCommit] = []string{fmt.Sprint(words.Either(commit > d.was.commit, "raises", "lowers"), " its commitIndex to ", commit)}
	}
	all[toClients] = replyEffects(d.view, d.sent)
	all[toServers] = sendEffects(d)
	return all
}

func (d *difference) roleEffects() (predicates []string) {
	st := &d.now.Raft
	switch {
	case d.wins():
		return []string{fmt.Sprint("becomes the leader of term ", st.Term)}
	case d.startsElection():
		start := words.Either(d.was.role == raft.Candidate, "starts another election", "becomes a candidate")
		predicates = append(predicates, fmt.Sprint(start, " in term ", st.Term))
		if st.Vote == st.ID {
			predicates = append(predicates, "votes for itself")
		}
		return predicates
	}

	if st.Term != d.was.term {
		predicates = append(predicates, fmt.Sprint("moves to term ", st.Term))
	}
	switch {
	case d.startsTimerAsFollower():
		predicates = append(predicates, "becomes a follower, which starts its election timer")
	case d.stepsDown():
		predicates = append(predicates, "becomes a follower")
	case st.Term != d.was.term && st.Role != raft.Follower:
		predicates = append(predicates, "remains "+roleNoun(st.Role))
	}
	return predicates
}

func (d *difference) logEffects() (predicates []string) {
	st := &d.now.Raft
	if d.firstDeleted != 0 {
		predicates = append(predicates, "deletes "+rangeNoun(d.firstDeleted, d.was.last))
	}
	if d.firstNew != 0 {
		predicates = append(predicates, "appends "+d.newEntries())
	}
	if st.ConfigIndex != d.was.configIndex && st.Entry(st.ConfigIndex) != nil {
		predicates = append(predicates, fmt.Sprintf("adopts the %s configuration in entry %d", d.configKind(), st.ConfigIndex))
	}
	return predicates
}

// configKind returns an adjective for the configuration that the server has just adopted. A server that deletes a
// configuration's entry returns to an earlier one.
func (d *difference) configKind() string {
	st := &d.now.Raft
	switch {
	case len(st.Config.Outgoing) > 0:
		return "joint"
	case d.firstDeleted != 0 && st.ConfigIndex < d.firstDeleted:
		return "earlier"
	}
	return "new"
}

// newEntries names the appended entries. A leader's own no-op gets an introduction, because Figure 2 has none.
func (d *difference) newEntries() string {
	st := &d.now.Raft
	only := st.Entry(d.firstNew)
	if d.wins() && d.firstNew == st.Last() && only != nil && only.Kind == raft.EntryNoOp {
		return "a no-op (not in Figure 2)"
	}
	return d.entries(d.firstNew, st.Last())
}

func (d *difference) serviceEffects() (predicates []string) {
	if d.installsSnapshot() {
		return nil // its own sentence covers the new state
	}
	if applied := d.now.KV.Applied; applied > d.was.applied {
		predicates = d.applyEffects(d.was.applied+1, applied)
	}

	// Only registered sessions have an ID, and only they can end.
	var ended []string
	for _, old := range d.was.sessions {
		lives := slices.ContainsFunc(d.now.KV.Sessions, func(s kv.Session) bool { return s.ID == old.ID })
		if old.ID != 0 && !lives {
			ended = append(ended, words.Client(old.Client))
		}
	}
	if len(ended) == 1 {
		predicates = append(predicates, "ends "+ended[0]+"'s session")
	} else if len(ended) > 1 {
		predicates = append(predicates, "ends "+words.Count(len(ended), "session"))
	}

	if index := d.now.Raft.Snapshot.Index; index > d.was.snapshot {
		predicates = append(predicates, fmt.Sprintf("takes a snapshot up to entry %d (not in Figure 2)", index))
	}
	return predicates
}

// applyEffects describes what the service did with the entries from first to last.
func (d *difference) applyEffects(first, last raft.Index) []string {
	noun := d.entries(first, last)
	if first < last {
		return []string{"applies " + noun} // see tellExceptions
	}

	switch outcome := facts.SkipOrRepeatAt(d.view, d.now, first); {
	case outcome == nil:
	case outcome.Expired:
		return []string{"skips " + noun + " for lack of a session"}
	case outcome.Skipped:
		return []string{"skips " + noun + " as a duplicate"}
	case outcome.Doubled():
		return []string{"applies " + noun + " again"}
	}
	return []string{"applies " + noun}
}

// appliedWhere returns the entries that the server has just applied with an outcome that matches. It only looks at
// those that the service skipped or repeated. The run keeps the outcomes of recent entries, so a long range has none.
func (d *difference) appliedWhere(matches func(*cluster.Execution) bool) (indexes []raft.Index) {
	const longestRange = 256
	first, last := d.was.applied+1, d.now.KV.Applied
	if last >= first+longestRange || d.installsSnapshot() {
		return nil
	}
	for i := first; i <= last; i++ {
		if outcome := facts.SkipOrRepeatAt(d.view, d.now, i); outcome != nil && matches(outcome) {
			indexes = append(indexes, i)
		}
	}
	return indexes
}

// tellExceptions follows the effects of a server that has applied several entries, and points out those that its service
// skipped or repeated. applyEffects does that for a single entry.
func tellExceptions(l *line, d *difference) {
	if d.now.KV.Applied <= d.was.applied+1 {
		return
	}
	if skipped := d.appliedWhere(func(x *cluster.Execution) bool { return x.Skipped }); len(skipped) > 0 {
		l.state("%s's session table skips %s", l.subject, someEntriesNoun(skipped))
	}
	if repeated := d.appliedWhere((*cluster.Execution).Doubled); len(repeated) > 0 {
		commands := words.ByCount(len(repeated), "command", "commands")
		l.does(fmt.Sprintf("executes the %s in %s again", commands, someEntriesNoun(repeated)))
	}
}

// isReply reports whether m answers the request that arrives in this event.
func (d *difference) isReply(m *cluster.MessageView) bool {
	return d.Kind == netsim.Delivery && m.To == d.sender() && isReplyType(m.Payload)
}
