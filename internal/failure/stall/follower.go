package stall

import (
	"fmt"
	"slices"

	"raftarium/internal/words"
	"raftarium/netsim"
	"raftarium/netsim/cluster"
	"raftarium/netsim/cluster/check"
	"raftarium/netsim/cluster/script"
	"raftarium/raft"
)

// followers finds and describes followers that aren't catching up. It requires a leader.
type followers struct {
	*evidence
	judge *check.Judge
}

// laggingFollower returns a follower that is behind the leader, or nil. If the violation names a server, only that
// server is considered. Otherwise it picks the first of stuckFollowers.
func (f followers) laggingFollower(named raft.ID) *cluster.ServerView {
	if named != raft.None {
		if s := f.view.Server(named); f.isBehind(s) {
			return s
		}
		return nil
	}
	if stuck := f.stuckFollowers(); len(stuck) > 0 {
		return f.view.Server(stuck[0])
	}
	return nil
}

// isBehind reports whether s is running and its commit index trails the leader's.
func (f followers) isBehind(s *cluster.ServerView) bool {
	return isRunning(s) && s.Raft.Commit < f.leader.Raft.Commit
}

// stuckFollowers returns the members that are behind and haven't advanced for longWait, despite being connected to the
// leader.
func (f followers) stuckFollowers() (stuck []raft.ID) {
	for _, id := range f.config(f.leader).Members() {
		connected := !f.isCut(script.Endpoint{Server: id}, script.Endpoint{Server: f.leader.ID})
		if f.isBehind(f.view.Server(id)) && connected && f.isLongAgo(f.judge.AdvancedAt(id)) {
			stuck = append(stuck, id)
		}
	}
	return stuck
}

// lagging describes a follower that isn't catching up.
func (f followers) lagging(s *cluster.ServerView) Section {
	leader, l := &f.leader.Raft, f.leadership()
	since := f.judge.AdvancedAt(s.ID)
	from := f.countFrom(max(since, l.from))
	section := replication{f.evidence, l, from}.section([]raft.ID{s.ID})
	section.Heading = fmt.Sprintf("%s has not advanced since %s: its log ends at %d, and its commitIndex is %d. %s leads term %d, and has committed up to %d. Since %s:",
		words.Upper(s.ID), Time(since), s.Raft.Last(), s.Raft.Commit, words.Upper(l.server), l.term, leader.Commit, Time(from))

	if next := s.Raft.Last() + 1; next < leader.FirstIndex() {
		section.remark(fmt.Sprintf("%s has entry %d only in its snapshot", words.Upper(l.server), next))
	}
	if own, leaders := s.Raft.Entry(s.Raft.Last()), leader.Entry(s.Raft.Last()); own != nil && leaders != nil && own.Term != leaders.Term {
		section.remark(fmt.Sprintf("Entry %d has term %d on %s, but term %d on %s", own.Index, own.Term, words.Upper(s.ID), leaders.Term, words.Upper(l.server)))
	}
	f.addOtherStuckFollowers(&section, s.ID)
	return section
}

// addOtherStuckFollowers names any other stuck followers, which would suggest a problem with the leader.
func (f followers) addOtherStuckFollowers(section *Section, described raft.ID) {
	others := slices.DeleteFunc(f.stuckFollowers(), func(id raft.ID) bool { return id == described })
	if len(others) == 0 {
		return
	}
	var since netsim.Time
	for _, id := range others {
		since = max(since, f.judge.AdvancedAt(id))
	}
	verb := words.ByCount(len(others), "has", "have")
	section.remark(fmt.Sprintf("%s %s not advanced since %s either", words.List(serverNames(others)), verb, Time(since)))
}
