package entrytext

import (
	"slices"
	"sort"

	"raftarium/netsim/cluster"
	"raftarium/netsim/cluster/script"
	"raftarium/raft"
	"raftarium/viz/internal/known"
	"raftarium/viz/internal/rule"
)

// position identifies an entry while the run has no violation.
type position struct {
	index raft.Index
	term  raft.Term
}

func (d *describer) position() position { return position{d.entry.Index, d.entry.Term} }

// keepsGuarantees reports whether a text may predict by Raft's guarantees.
func (in *In) keepsGuarantees() bool {
	v := in.View
	ourSimulation := known.Actions(v) && !in.Foreign
	return ourSimulation && rule.GuaranteesHold(v) && !v.BrokenAssumptions && !in.DoubtfulLogs && !in.lackedRule()
}

// lackedRule reports whether a rule that the guarantees need is off, or has been. Its harm can outlast the switch.
func (in *In) lackedRule() bool {
	needed := func(name string) bool { return !rule.IsHarmless(name) }
	for _, step := range in.Run.Performed() {
		if off, ok := script.Final(step.Action).(script.Without); ok && slices.ContainsFunc(off.Rules, needed) {
			return true
		}
	}
	return slices.ContainsFunc(in.Run.Config().Without, needed) || slices.ContainsFunc(in.View.Without, needed)
}

// isProvedSafe reports whether the proof behind the exam question shows that no future loses an entry.
func (in *In) isProvedSafe(entry position) bool {
	safe, _ := in.Run.Holds(script.Fact{Kind: script.FactSafe, N: int(entry.index), Term: entry.term})
	return safe
}

// has reports whether a server has the entry in its log.
func (d *describer) has(s *cluster.ServerView) bool {
	e := s.Raft.Entry(d.entry.Index)
	return e != nil && e.Term == d.entry.Term
}

func (d *describer) lacks(s *cluster.ServerView) bool { return !d.has(s) }

// isExcludedBy reports whether no log can have both the entry and a rival at its index or before it. The terms of a
// log never decrease, so an earlier entry of a later term is such a rival too.
func (d *describer) isExcludedBy(rival position) bool {
	if rival.index == d.entry.Index {
		return rival.term != d.entry.Term
	}
	return rival.term > d.entry.Term
}

// lastCommitted returns the last committed entry up to the index of the entry, or the zero value.
func (d *describer) lastCommitted() position {
	ledger := d.View.Ledger
	index := raft.Index(sort.Search(int(d.entry.Index), func(i int) bool { return ledger.CommittedTerm(raft.Index(i+1)) == 0 }))
	return position{index, ledger.CommittedTerm(index)}
}

// safeRival returns an uncommitted entry that excludes the entry and can no longer be lost, and a server that has it.
// holder is None if there is no such entry.
func (d *describer) safeRival() (holder raft.ID, rival position) {
	if !d.promises {
		return raft.None, position{}
	}
	lastCommitted := d.lastCommitted()
	for i := range d.View.Servers {
		s := &d.View.Servers[i]
		for index := lastCommitted.index + 1; index <= d.entry.Index; index++ {
			e := s.Raft.Entry(index)
			if e == nil || !d.isExcludedBy(position{index, e.Term}) {
				continue
			}
			if rival := (position{index, e.Term}); d.isProvedSafe(rival) {
				return s.ID, rival
			}
			break // a later entry of this log is no safer
		}
	}
	return raft.None, position{}
}

// electable returns a selected server that would get a majority of votes by its log (section 5.4.1), or None. It
// could then make its log that of the cluster. Servers that are down count, because they can restart.
func (d *describer) electable(selected func(*cluster.ServerView) bool) raft.ID {
	v := d.View
	for i := range v.Servers {
		candidate := &v.Servers[i]
		config := &candidate.Raft.Config
		if d.Run.Judge().Reconfigured() == 0 {
			config = &v.Config
		}
		if !selected(candidate) || !config.IsVoter(candidate.ID) || len(config.Outgoing) > 0 {
			continue
		}

		votes := 0
		for _, id := range config.Voters {
			if voter := v.Server(id); voter != nil && !endOf(voter).isAfter(endOf(candidate)) {
				votes++
			}
		}
		if votes >= raft.Quorum(len(config.Voters)) {
			return candidate.ID
		}
	}
	return raft.None
}

// membershipIsChanging reports whether a commit may need another majority than that of the view's voters.
func (in *In) membershipIsChanging() bool {
	v := in.View
	for i := range v.Servers {
		st := &v.Servers[i].Raft
		for index := st.Last(); st.Entry(index) != nil && v.Ledger.CommittedTerm(index) == 0; index-- {
			if st.Entry(index).Kind == raft.EntryConfig {
				return true
			}
		}
	}
	return !v.Settled || len(v.Config.Outgoing) > 0
}

// endOf returns the last entry of a server's log.
func endOf(s *cluster.ServerView) position {
	if e := s.Raft.Entry(s.Raft.Last()); e != nil {
		return position{e.Index, e.Term}
	}
	return position{s.Raft.Snapshot.Index, s.Raft.Snapshot.Term}
}

// isAfter reports whether a log that ends at p is more up-to-date than one that ends at q.
func (p position) isAfter(q position) bool {
	return p.term > q.term || (p.term == q.term && p.index > q.index)
}

// leaderOf returns the leader of a term, or None if it is unknown.
func (in *In) leaderOf(term raft.Term) raft.ID {
	for i := range in.View.Servers {
		if s := &in.View.Servers[i]; s.Up && s.Raft.Role == raft.Leader && s.Raft.Term == term {
			return s.ID
		}
	}
	for i := range in.Notes {
		if n := &in.Notes[i]; n.Term == term && showsLeader(n) {
			return n.Server
		}
	}
	return raft.None
}

// givenAsCommitted reports whether the scenario states that an index was committed before the run.
func (in *In) givenAsCommitted(index raft.Index) bool {
	given := in.Run.Config().Given
	return given.Committed > 0 && int(index) <= len(given.CommittedLog())
}

func showsLeader(n *cluster.Note) bool {
	return n.Says == cluster.SaysWin || n.Says == cluster.SaysCommit
}

// commitNote returns the note of the first commit that includes a committed entry, or nil if that is uncertain. Each
// later commit includes the entry too, so the notes must reach back to a time before the first one.
func (in *In) commitNote(entry position) *cluster.Note {
	if !known.Actions(in.View) || in.Foreign || in.givenAsCommitted(entry.index) {
		return nil
	}

	reachesBack := in.AllNotes
	for i := range in.Notes {
		n := &in.Notes[i]
		switch {
		case n.Says == cluster.SaysCommit && n.Index >= entry.index:
			if !reachesBack || n.Term < entry.term {
				return nil
			}
			return n
		case showsLeader(n) && n.Term == entry.term:
			reachesBack = true
		case n.Says == cluster.SaysLeaderStepsDown && n.Term >= entry.term && n.Because == cluster.BecauseUnstated:
			return nil // a leader that commits its own removal steps down at once, and that commit has no note
		}
	}
	return nil
}
