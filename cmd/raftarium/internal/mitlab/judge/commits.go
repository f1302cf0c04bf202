package judge

import (
	"fmt"

	"raftarium/cmd/raftarium/internal/mitlab/job"
	"raftarium/netsim/cluster/recording/tape"
)

// The commit rule (§5.3, §5.4.2): a leader may commit an entry if a majority has it, and a majority also has an
// entry of the leader's own term at that index or after it. Otherwise a later leader could still replace the entry
// (Figure 8). An entry that all servers have is safe in any term.
//
// The judge does not count the replies that the leader has got. It counts each server that may have the entry,
// which includes one that has only received a request with it (possibleHolders). So it can miss a wrong commit, but
// it never accuses a right one.

// committedEntry is an entry that a leader has committed.
type committedEntry struct {
	term   int         // of the entry
	change *tape.Event // in which the first leader has committed it
}

// onLeaderCommit handles a Change in which a leader raises its commitIndex from oldCommit.
func (j *judge) onLeaderCommit(e *tape.Event, oldCommit int) {
	s := &j.servers[e.Server]
	commit := e.State.Commit
	if _, inLog := s.log.At(commit); !inLog {
		return
	}
	for index := max(oldCommit, s.log.Base) + 1; index <= commit; index++ {
		if _, known := j.committed[index]; !known {
			entry, _ := s.log.At(index)
			j.committed[index] = committedEntry{term: entry.Term, change: e}
		}
	}
	if commit <= j.highestCommit {
		return // the leader may have learned this commitIndex from another server
	}

	holders := j.possibleHolders(e, commit)
	if !j.isMajority(holders.without(e.Server)) {
		s.commitWithOwnReplica = e
	}
	j.checkCommit(e, oldCommit, holders)
}

// checkCommit checks the commit rule for a leader's new commitIndex. holders are the servers that may have that entry.
func (j *judge) checkCommit(e *tape.Event, oldCommit int, holders serverSet) {
	onAllServers := holders.count() == j.clusterSize
	switch {
	case !j.isMajority(holders):
		j.failCommitOnMinority(e, oldCommit, holders)
	case !onAllServers && !j.ownTermIsOnMajority(e):
		j.failCommitOfEarlierTerm(e, oldCommit, holders)
	}
}

// ownTermIsOnMajority reports whether a majority may have an entry of the leader's term, at its commitIndex or later.
// It suffices to test the first such entry.
func (j *judge) ownTermIsOnMajority(e *tape.Event) bool {
	log := &j.servers[e.Server].log
	for index := e.State.Commit; index <= log.Last(); index++ {
		if entry, _ := log.At(index); entry.Term == e.State.Term {
			return j.isMajority(j.possibleHolders(e, index))
		}
	}
	return false
}

// possibleHolders returns the servers that may have the entry at an index of a leader's log. e is a Change of that
// leader. The tape can lag behind a server's real log, so in doubt a server counts as a holder.
func (j *judge) possibleHolders(e *tape.Event, index int) serverSet {
	holders := j.receiversOf(index, e.State.Term).with(e.Server)
	entry, _ := j.servers[e.Server].log.At(index)
	if stored := j.entries[indexTerm{index, entry.Term}]; stored != nil {
		holders |= stored.holders
	}
	for server := range min(j.clusterSize, tape.MaxServers) {
		log := &j.servers[server].log
		inSnapshot := index <= log.Base
		if inSnapshot || !isReadable(log) {
			holders = holders.with(server)
		}
	}
	return holders
}

// receiversOf returns the servers that have got a request of a term which reaches up to an index, or further.
func (j *judge) receiversOf(index, term int) (receivers serverSet) {
	for server := range min(j.clusterSize, tape.MaxServers) {
		if j.highestReceived[serverTerm{server, term}] >= index {
			receivers = receivers.with(server)
		}
	}
	return receivers
}

// checkCommitNeverFalls warns of a Change that lowers commitIndex without a restart. before is the previous state.
func (j *judge) checkCommitNeverFalls(e *tape.Event, before *tape.State) {
	after := e.State
	if hasCommit(after) && after.Commit < before.Commit {
		j.warn(FallingCommit, "A server lowers its commitIndex without a restart, but a committed entry stays committed (Figure 2).",
			j.fact(e, after.CommitSite, "lowers commitIndex from %d to %d", before.Commit, after.Commit))
	}
}

func (j *judge) failCommitOnMinority(e *tape.Event, oldCommit int, holders serverSet) {
	commit := e.State.Commit
	text := fmt.Sprintf("%s commits entry %d, but it has reached only %d of %d servers (%s).",
		nameOf(e), commit, holders.count(), j.clusterSize, holders)
	j.failAt(commit, CommitRule, "§5.3", text, j.commitFacts(e, oldCommit, holders)...)
}

func (j *judge) failCommitOfEarlierTerm(e *tape.Event, oldCommit int, holders serverSet) {
	commit := e.State.Commit
	entry, _ := j.servers[e.Server].log.At(commit)
	text := fmt.Sprintf("%s leads term %d and commits entry %d of term %d, but no entry of term %[2]d is on a majority. "+
		"Counting replicas does not commit an entry of an earlier term.", nameOf(e), e.State.Term, commit, entry.Term)
	j.failAt(commit, CommitRule, "§5.4.2, Figure 8", text, j.commitFacts(e, oldCommit, holders)...)
}

// commitFacts returns the evidence for a wrong commit.
func (j *judge) commitFacts(e *tape.Event, oldCommit int, holders serverSet) []job.Line {
	state := e.State
	raises := j.fact(e, state.CommitSite, "raises commitIndex from %d to %d", oldCommit, state.Commit)
	return append(j.matchFacts(e, state.Commit, holders), raises)
}

// matchFacts returns a fact with the matchIndex of a leader that commits an index, or none if that field is unreadable.
// The fact names the servers that the leader counts although they are not among the holders of the entry.
func (j *judge) matchFacts(e *tape.Event, index int, holders serverSet) []job.Line {
	matchIndex := j.servers[e.Server].state.Match
	if matchIndex == nil {
		return nil
	}
	var miscounted serverSet
	for server, match := range matchIndex {
		if match >= index && !holders.has(server) {
			miscounted = miscounted.with(server)
		}
	}
	if miscounted.count() == 0 {
		return []job.Line{j.fact(e, "", "has matchIndex %v", matchIndex)}
	}
	return []job.Line{j.fact(e, "", "has matchIndex %v, which is too high for %s", matchIndex, miscounted)}
}
