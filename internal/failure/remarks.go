package failure

import (
	"fmt"

	"raftarium/netsim/cluster"
	"raftarium/netsim/cluster/check"
	"raftarium/raft"
)

// This file chooses the remark next to the grid's marked cell: the violation's index in the offender's log.

// missingCommittedTerm returns the term of the entry committed at the marked index if the offender lacks that
// entry, or else 0.
func (g *grid) missingCommittedTerm() raft.Term {
	if g.offender == nil || g.view.Ledger == nil || g.violation.Index <= g.offender.Raft.Snapshot.Index {
		return 0
	}
	term := g.view.Ledger.CommittedTerm(g.violation.Index)
	if e := g.offender.Raft.Entry(g.violation.Index); e != nil && e.Term == term {
		return 0
	}
	return term
}

// propertyRemarks are the remarks that depend only on the violated property.
var propertyRemarks = map[check.Property][]string{
	check.LogMatching:      {"same term as in another log, but the logs differ up to here", "the logs differ up to here"},
	check.LeaderAppendOnly: {"the leader has changed its log from here on", "changed from here on"},
	check.CommitMonotonic:  {"its commitIndex was here"},
	check.LeaderTruth:      {"the leader's matchIndex for that follower", "the matchIndex"},
}

// remarks returns alternative wordings of the remark, longest first. They state only what the view or the violated
// property proves.
func (g *grid) remarks() []string {
	if g.remark != "" {
		return []string{g.remark}
	}
	v := g.violation
	if repeat := duplicateExecution(g.view, v); repeat != nil {
		return []string{
			fmt.Sprintf("a retry of entry %d: legal in the log, but applied twice", repeat.First),
			fmt.Sprintf("a retry of entry %d, applied twice", repeat.First),
		}
	}
	if texts, ok := propertyRemarks[v.Property]; ok {
		return texts
	}
	if entry := g.offender.Raft.Entry(v.Index); entry != nil {
		return g.remarksOnEntry(entry)
	}
	return g.remarksOnMissingEntry()
}

// remarksOnMissingEntry handles an index in the offender's snapshot or past the end of its log.
func (g *grid) remarksOnMissingEntry() []string {
	v, s := g.violation, g.offender
	switch term := g.missingCommittedTerm(); {
	case v.Index == s.Raft.Snapshot.Index:
		return []string{"its snapshot ends here"}
	case v.Property == check.StateMachineSafety: // the violation is about a snapshot, not the log
		return nil
	case term != 0:
		return []string{fmt.Sprintf("the committed entry of term %d is missing", term), "the committed entry is missing"}
	case v.Index > s.Raft.Last():
		return []string{"its log has no entry here"}
	case v.Property == check.ExactlyOnce:
		return []string{"this command's entry"}
	}
	return nil
}

// remarksOnEntry handles an entry in the offender's log. The cases go from strongest evidence to weakest: "only 2
// of 5 servers store it" beats "an entry of an earlier term".
func (g *grid) remarksOnEntry(entry *raft.Entry) []string {
	v, s := g.violation, g.offender
	leader := g.view.Leader()
	committed := v.Index <= s.Raft.Commit
	copies, voters := g.copies(entry.Term)
	lacksMajority := 2*copies <= voters && len(s.Raft.Config.Outgoing) == 0 // in joint consensus, a single count would mislead

	switch term := g.missingCommittedTerm(); {
	case term != 0:
		return []string{fmt.Sprintf("the committed entry has term %d", term)}
	case v.Property == check.ExactlyOnce:
		return []string{"this command's entry"}
	case s == leader && committed && lacksMajority:
		return []string{fmt.Sprintf("only %d of %d servers store it", copies, voters)}
	case v.Property == check.AckDurable && s.Leads() && v.Against.Event == 0:
		return []string{"committed too early"}
	case v.Property == check.AckDurable && s.Durable < v.Index:
		return []string{"not on its disk"}
	case s.Leads() && committed && entry.Term < s.Raft.Term:
		return []string{"an entry of an earlier term"}
	case leader == nil:
		return nil
	}

	// None of the cases above explains the entry, so compare it with the leader's log.
	if other := leader.Raft.Entry(v.Index); other != nil && other.Term != entry.Term {
		return []string{fmt.Sprintf("the leader's entry has term %d", other.Term)}
	}
	if g.stalled() && v.Index > leader.Raft.Last() {
		return []string{fmt.Sprintf("the leader's log ends at %d", leader.Raft.Last())}
	}
	return nil
}

// copies counts the voters in the offender's configuration, and how many of them store the marked entry in their
// log or snapshot. This matches how the checkers count.
func (g *grid) copies(term raft.Term) (copies, voters int) {
	config, index := &g.offender.Raft.Config, g.violation.Index
	for _, s := range g.view.Servers {
		if len(config.Voters) > 0 && !config.IsVoter(s.ID) {
			continue
		}
		voters++
		if e := s.Raft.Entry(index); (e != nil && e.Term == term) || index <= s.Raft.Snapshot.Index {
			copies++
		}
	}
	return copies, voters
}

// duplicateExecution returns the command that v reports as executed twice, or nil.
func duplicateExecution(view *cluster.View, v *check.Violation) *cluster.Execution {
	if v.Property != check.ExactlyOnce || v.Against.Event == 0 { // Against is the first execution
		return nil
	}
	for _, e := range view.Service.Repeats {
		if e.Index == v.Index {
			return e
		}
	}
	return nil
}
