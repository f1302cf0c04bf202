package judge

import (
	"fmt"
	"math/bits"

	"raftarium/cmd/raftarium/internal/mitlab/job"
	"raftarium/netsim/cluster/recording/tape"
)

// storedEntry describes an entry as the first server had it.
type storedEntry struct {
	command      string
	previousTerm int // term of the entry before it, or 0 if that is not known
	change       *tape.Event
	holders      uint32 // all servers that have ever had it
}

type committedEntry struct {
	term   int
	change *tape.Event
}

func (j *judge) onChange(e *tape.Event) {
	s, st := &j.servers[e.Server], e.State
	was, old := s.state, s.log
	if st.Keep > 0 && old.Base < 0 { // the kept entries were not confirmed
		st.Base, st.Keep, st.Entries = tape.Unknown, 0, nil
	}
	s.state = st
	s.log.Follow(st)
	if was == nil || was.Role != st.Role {
		s.roleChange = e
	}
	if was == nil && s.stateBeforeCrash != nil {
		j.checkRestart(e)
	}
	if p := s.highestAck; p != nil && !hasLastEntry(&s.log, j.requestOf(p)) {
		// Only a later leader may replace the entry.
		if m := j.requestOf(p); was != nil && was.Base >= 0 && st.Base >= 0 && st.Term == m.Term && s.highestLeaderTerm == m.Term {
			j.failAt(lastIndex(m), Acknowledged, "§5.3", fmt.Sprintf(
				"%s removes entry %d, but it has acknowledged this entry to the leader of its current term. The leader still counts this replica.", nameOf(e), lastIndex(m)),
				j.acceptanceFact(p), j.fact(e, st.LogSite, "changes its log, which then ends at index %d", s.log.Last()))
		}
		s.highestAck = nil
	}
	for i := s.log.Last() - len(st.Entries) + 1; i <= s.log.Last(); i++ {
		j.checkLogMatching(e, i)
	}
	if was != nil && was.Term == st.Term && was.Vote >= 0 && st.Vote == tape.None {
		j.noteClearedVote(e)
	}
	if was != nil && st.Commit >= 0 && st.Commit < was.Commit {
		j.warn(FallingCommit, "A server lowers its commitIndex without a restart, but a committed entry stays committed (Figure 2).",
			j.fact(e, st.CommitSite, "lowers commitIndex from %d to %d", was.Commit, st.Commit))
	}
	elected := j.leaders[st.Term]
	if was != nil && elected != nil && elected.Server == e.Server && was.Term == st.Term &&
		was.Role == tape.Leader && st.Role == tape.Leader && was.Base >= 0 && st.Base >= was.Base {
		if kept := st.Base + st.Keep; kept < old.Last() {
			j.failAt(kept+1, AppendOnly, "§5.3", fmt.Sprintf("%s leads term %d, but it removes or replaces its entry %d.", nameOf(e), st.Term, kept+1),
				j.fact(e, st.LogSite, "changes its log"))
		}
		if st.Commit > was.Commit && was.Commit >= 0 {
			j.checkCommit(e, was.Commit)
		}
	}
	j.highestCommit = max(j.highestCommit, st.Commit)
}

// checkLogMatching checks log matching. By induction, it suffices that index and term determine the command
// and the term of the previous entry.
func (j *judge) checkLogMatching(e *tape.Event, index int) {
	log := &j.servers[e.Server].log
	entry, _ := log.At(index)
	before, _ := log.At(index - 1)
	if entry.Term <= 0 {
		return // an unused slot
	}
	first := j.entries[indexTerm{index, entry.Term}]
	if first == nil {
		first = &storedEntry{command: entry.Command, previousTerm: before.Term, change: e}
		j.entries[indexTerm{index, entry.Term}] = first
	}
	first.holders |= 1 << e.Server
	var difference string
	switch {
	case first.command != entry.Command && first.command != "" && entry.Command != "":
		difference = fmt.Sprintf("with different commands, %s and %s", first.command, entry.Command)
	case first.previousTerm != before.Term && first.previousTerm > 0 && before.Term > 0:
		difference = fmt.Sprintf("their entries %d are of different terms, %d and %d", index-1, first.previousTerm, before.Term)
	default:
		return
	}
	who := nameOf(first.change) + " and " + nameOf(e) + " both store"
	if first.change.Server == e.Server {
		who = "The old and the new log of " + nameOf(e) + " both have"
	}
	j.failAt(index, LogMatching, "§5.3", fmt.Sprintf("%s an entry %d of term %d, but %s.", who, index, entry.Term, difference),
		j.fact(first.change, first.change.State.LogSite, "stores entry %d", index), j.fact(e, e.State.LogSite, "stores entry %d", index))
}

// possibleHolders returns the servers that may have an entry of a leader. It errs towards too many.
func (j *judge) possibleHolders(leader *tape.Event, index int) uint32 {
	entry, _ := j.servers[leader.Server].log.At(index)
	set := uint32(1) << leader.Server
	if s := j.entries[indexTerm{index, entry.Term}]; s != nil {
		set |= s.holders
	}
	for i := range min(j.clusterSize, tape.MaxServers) {
		if s := &j.servers[i]; j.highestReceived[serverTerm{i, leader.State.Term}] >= index || s.log.Base < 0 || s.log.Base >= index {
			set |= 1 << i
		}
	}
	return set
}

// checkCommit checks a leader that has raised its commit index.
func (j *judge) checkCommit(e *tape.Event, from int) {
	st, log := e.State, &j.servers[e.Server].log
	entry, ok := log.At(st.Commit)
	if !ok {
		return
	}
	for i := max(from, log.Base) + 1; i <= st.Commit; i++ {
		if _, known := j.committed[i]; !known {
			own, _ := log.At(i)
			j.committed[i] = committedEntry{own.Term, e}
		}
	}
	if st.Commit <= j.highestCommit {
		return // it may have learned this from another server
	}
	own := st.Commit // the first entry of the leader's term from here on
	for next, ok := log.At(own); ok && next.Term != st.Term; next, ok = log.At(own) {
		own++
	}
	set := j.possibleHolders(e, st.Commit)
	lines := func() []job.Line {
		raises := j.fact(e, st.CommitSite, "raises commitIndex from %d to %d", from, st.Commit)
		return append(j.matchFacts(e, st.Commit, set), raises)
	}
	if !j.isMajority(set &^ (1 << e.Server)) {
		j.servers[e.Server].commitWithOwnReplica = e
	}
	switch {
	case !j.isMajority(set):
		j.failAt(st.Commit, CommitRule, "§5.3", fmt.Sprintf("%s commits entry %d, but it has reached only %d of %d servers (%s).",
			nameOf(e), st.Commit, bits.OnesCount32(set), j.clusterSize, namesOf(set)), lines()...)
	case bits.OnesCount32(set) == j.clusterSize: // §5.4.2 allows this
	case own > log.Last() || !j.isMajority(j.possibleHolders(e, own)):
		j.failAt(st.Commit, CommitRule, "§5.4.2, Figure 8", fmt.Sprintf(
			"%s leads term %d and commits entry %d of term %d, but no entry of term %[2]d is on a majority. Counting replicas does not commit an entry of an earlier term.",
			nameOf(e), st.Term, st.Commit, entry.Term), lines()...)
	}
}

// matchFacts returns the matchIndex of a leader that commits an entry, if it can be read. It names the
// servers that the leader counts although they are not among the holders of the entry.
func (j *judge) matchFacts(e *tape.Event, index int, holders uint32) []job.Line {
	match := j.servers[e.Server].state.Match
	if match == nil {
		return nil
	}
	var miscounted uint32
	for i, m := range match {
		if m >= index && holders>>i&1 == 0 {
			miscounted |= 1 << i
		}
	}
	if miscounted == 0 {
		return []job.Line{j.fact(e, "", "has matchIndex %v", match)}
	}
	return []job.Line{j.fact(e, "", "has matchIndex %v, which is too high for %s", match, namesOf(miscounted))}
}

func (j *judge) checkApply(e *tape.Event) {
	s := &j.servers[e.Server]
	applyFact := func(e *tape.Event) job.Line { return j.fact(e, e.Site, "applies index %d", e.N) }
	switch first := j.applies[e.N]; {
	case first == nil:
		j.applies[e.N] = e
	case first.Text != e.Text:
		lines := []job.Line{applyFact(first)}
		if p := s.successDespiteMismatch; p != nil {
			lines = append(lines, j.fact(p, p.Site, "replies with success, but its entry %d does not match prevLogTerm", j.requestOf(p).Index))
		}
		if s.state != nil && s.state.Commit >= 0 {
			lines = append(lines, j.fact(e, s.state.CommitSite, "has commitIndex %d", s.state.Commit))
		}
		j.failAt(e.N, StateMachineSafety, "§5.4.3", fmt.Sprintf("%s applies the command %q at index %d, but %s has applied %q there.",
			nameOf(e), e.Text, e.N, nameOf(first), first.Text), append(lines, applyFact(e))...)
	}
	// A service can ignore an index that it already has, and the testers up to 2021 do.
	if j.appliesInOrder && e.N > s.applied+1 {
		j.fail(ApplyOrder, "§5.3", fmt.Sprintf("%s applies index %d, but its service has the entries only up to index %d.", nameOf(e), e.N, s.applied), applyFact(e))
	}
	if j.appliesInOrder && e.N <= s.applied {
		j.warn("repeated apply", "A server applies an index that its service already has. The course's newer snapshot tests fail for this.", applyFact(e))
	}
	s.applied, s.applyCount = max(s.applied, e.N), s.applyCount+1
	if c := s.commitWithOwnReplica; c != nil && e.N >= c.State.Commit {
		s.appliedCommitWithOwnReplica = c
	}
}
