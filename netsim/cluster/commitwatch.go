package cluster

import (
	"fmt"
	"slices"

	"raftarium/internal/words"
	"raftarium/netsim/cluster/check"
	"raftarium/netsim/cluster/script"
	"raftarium/raft"
)

// OldTermCommit is a step in which a leader committed an entry from an earlier term because a majority stored it. A
// later leader can still overwrite such an entry (§5.4.2, Figure 8). That takes a rare sequence of faults, so the step
// isn't a violation, and most runs with it show no damage. See [Code.WatchCommits].
type OldTermCommit struct {
	check.Moment
	Leader    raft.ID
	Term      raft.Term  // the leader's term
	From, To  raft.Index // the newly committed entries, inclusive
	EntryTerm raft.Term  // the term of the entry at To
}

// String describes the step, without its time.
func (c OldTermCommit) String() string {
	return fmt.Sprintf("%s, leader of term %d, committed %s by counting replicas, but entry %d has term %d",
		words.Name(c.Leader), c.Term, words.Span(c.From, c.To), c.To, c.EntryTerm)
}

// commitWatch finds a run's old-term commits. It compares the commit index in a leader's status with the messages that
// the leader has received, so it needs no match indexes.
//
// A machine may queue its events or report its commit index late. The watch therefore doesn't ask why a leader
// committed, but whether anything that the leader has received since it started would allow it.
type commitWatch struct {
	servers [script.MaxServers]commitKnowledge // indexed by ID-1
	found   []OldTermCommit                    // only grows
}

// commitKnowledge is what a server has learned about committed entries since it started.
type commitKnowledge struct {
	commit raft.Index // according to its last status
	told   raft.Index // the highest index that a leader's message or its own disk may have shown to be committed

	ackTerm raft.Term                     // the latest term in which it has received an acknowledgement
	acks    [script.MaxServers]raft.Index // each follower's highest acknowledgement in ackTerm, indexed by ID-1

	settledTerm raft.Term // the latest term in which it has committed an entry of its own, after which it can't go wrong
	voters      voterSets // according to its last status as the leader of an unsettled term
}

// voterSets holds the voters of a configuration. The second set is empty, except during joint consensus.
type voterSets [2]script.ServerSet

// newCommitWatch returns nil unless the run is to be watched. A finding would give away a seeded bug, and a recording
// may lack messages.
func newCommitWatch(sys *system) *commitWatch {
	if !sys.code.WatchCommits || sys.cfg.Bug != "" || sys.code.Playback != nil {
		return nil
	}
	return new(commitWatch)
}

func (w *commitWatch) clone() *commitWatch {
	if w == nil {
		return nil
	}
	return &commitWatch{servers: w.servers, found: slices.Clip(w.found)}
}

// start forgets what s knew before it crashed.
func (w *commitWatch) start(s *server) {
	k := &w.servers[s.id-1]
	*k = commitKnowledge{}
	if maySaveCommitIndex := len(s.disk.extra) > 0; maySaveCommitIndex {
		k.told = s.disk.last()
	}
}

// receive records a message that s is about to handle.
func (w *commitWatch) receive(s *server, from raft.ID, m raft.Message) {
	k := &w.servers[s.id-1]
	switch m := m.(type) {
	case *raft.AppendEntries:
		k.told = max(k.told, m.Commit)
	case *raft.InstallSnapshot:
		k.told = max(k.told, m.LastIndex)
	case *raft.AppendEntriesReply:
		if !m.Success || m.Term < k.ackTerm {
			return
		}
		if m.Term > k.ackTerm {
			k.ackTerm = m.Term
			clear(k.acks[:])
		}
		k.acks[from-1] = max(k.acks[from-1], m.Index)
	}
}

// update checks s's status after a step.
func (w *commitWatch) update(sys *system, s *server) {
	k, st := &w.servers[s.id-1], &s.status
	oldCommit := k.commit
	k.commit = st.Commit
	if st.Role != raft.Leader || st.Term == k.settledTerm {
		return
	}

	// A step that changes the configuration may have counted with either one.
	count := replicaCount{leader: s.id, acks: &k.acks, before: k.voters, after: voterSetsOf(sys, st)}
	k.voters = count.after
	if st.Commit <= max(oldCommit, k.told) {
		return
	}
	if sys.judge.TermAt(s.id, st.Commit) == st.Term {
		k.settledTerm = st.Term
		return
	}

	// The saved log may lag behind the log in memory. Reading that one can be slow, but few steps get here.
	inMemory := s.readStatus()
	if k.ackTerm == st.Term && count.isUnsafeReason(&inMemory) {
		w.found = append(w.found, OldTermCommit{
			Moment: check.Moment{At: sys.sim.Now(), Event: sys.event},
			Leader: s.id, Term: st.Term,
			From: oldCommit + 1, To: st.Commit, EntryTerm: inMemory.Entry(inMemory.Commit).Term,
		})
	}
}

func voterSetsOf(sys *system, st *raft.Status) voterSets {
	if len(st.Config.Voters) == 0 { // the node has no membership changes
		return voterSets{1<<sys.cfg.Servers - 1}
	}
	return voterSets{script.SetOf(st.Config.Voters...), script.SetOf(st.Config.Outgoing...)}
}

// replicaCount counts the acknowledgements that a leader has received in its term.
type replicaCount struct {
	leader        raft.ID
	acks          *[script.MaxServers]raft.Index
	before, after voterSets // the leader's voters before and after the step
}

// isUnsafeReason reports whether a leader with status st has a majority for the entry at its commit index, and needed
// more than that. A commit without any majority is a different mistake, which the checkers report.
func (c *replicaCount) isUnsafeReason(st *raft.Status) bool {
	entry := st.Entry(st.Commit)
	if entry == nil || !c.reaches(st.Commit, raft.Quorum) {
		return false
	}

	// Figure 8 needs the leader of a term between the entry's and the current one.
	if entry.Term+1 >= st.Term {
		return false
	}
	// An entry on every server is safe (§5.4.2).
	if c.reaches(st.Commit, func(voters int) int { return voters }) {
		return false
	}
	// A majority for the leader's first own entry commits all earlier ones, though its status may reveal that in stages.
	firstOwn := st.Commit
	for firstOwn <= st.Last() && st.Entry(firstOwn).Term < st.Term {
		firstOwn++
	}
	return firstOwn > st.Last() || !c.reaches(firstOwn, raft.Quorum)
}

// reaches reports whether enough voters have acknowledged index i, before or after the step. The leader always counts,
// because its effects may be waiting for its disk.
func (c *replicaCount) reaches(i raft.Index, needed func(voters int) int) bool {
	holders := script.SetOf(c.leader)
	for n, acked := range c.acks {
		if acked >= i {
			holders = holders.With(raft.ID(n + 1))
		}
	}

	enoughOf := func(voters script.ServerSet) bool { return voters.Intersect(holders).Size() >= needed(voters.Size()) }
	enoughIn := func(v voterSets) bool { return v[0] != 0 && enoughOf(v[0]) && (v[1] == 0 || enoughOf(v[1])) }
	return enoughIn(c.before) || enoughIn(c.after)
}
