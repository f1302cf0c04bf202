package entrytext

import (
	"fmt"
	"slices"

	"raftarium/netsim/cluster"
	"raftarium/raft"
	"raftarium/viz/internal/known"
	"raftarium/viz/internal/names"
)

// This file has the texts for the three states of an entry: committed, excluded by a rival, or undecided.

func (d *describer) committed() Text {
	var end string
	switch {
	case d.promises:
		end = ", so it can no longer be lost" + d.stateOfCopy()
	case d.View.BrokenAssumptions:
		end = ", but Raft promises nothing after a fault such as a lost disk"
	case known.Actions(d.View) && d.lackedRule() && !d.isProvedSafe(d.position()): // the log does not need every rule
		end = ", but Raft promises nothing once a rule was switched off"
	default:
		end = d.stateOfCopy()
	}

	if repeat := d.repeat(); repeat != "" {
		return compose("This entry is committed", end, repeat, d.repeatOutcome())
	}
	return compose("This entry is committed", end, d.origin(), d.commitReason())
}

// stateOfCopy returns a clause if the row does not show a committed entry as committed, and otherwise "".
func (d *describer) stateOfCopy() string {
	switch s := d.server; {
	case d.overwritten:
		return ", although " + d.name() + " has overwritten its copy"
	case s.Up && s.Raft.Commit < d.entry.Index:
		return ", although " + d.name() + " does not know that yet"
	}
	return ""
}

// commitReason returns the sentence about the commit of the entry, or "" if the notes lack it.
func (d *describer) commitReason() string {
	if d.givenAsCommitted(d.entry.Index) {
		return "They state that it was committed before the run."
	}
	n := d.commitNote(d.position())
	if n == nil {
		return ""
	}

	leader, stored := names.Server(n.Server), serverList(n.Named.Servers())
	hasReason := n.Because == cluster.BecauseMajorityStored || n.Because == cluster.BecauseJointMajorities
	switch {
	case n.Term == d.entry.Term && hasReason:
		return fmt.Sprintf("%s committed it in that term, once it knew that %s had stored it.", leader, stored)
	case n.Term == d.entry.Term:
		return leader + " committed it in that term."
	case hasReason:
		return fmt.Sprintf("%s committed it in term %d, together with its own entry %d, which %s had stored.", leader, n.Term, n.Index, stored)
	}
	return fmt.Sprintf("%s committed it in term %d.", leader, n.Term)
}

// exclusion returns the sentence about a rival that keeps the entry from ever being committed, or "" if there is none.
func (d *describer) exclusion() string {
	if rival := d.lastCommitted(); d.isExcludedBy(rival) {
		committer := "The cluster"
		if n := d.commitNote(rival); n != nil {
			committer = fmt.Sprintf("%s, the leader of term %d,", names.Server(n.Server), n.Term)
		}
		return committer + " has committed " + d.rivalWords(rival) + "."
	}
	if holder, rival := d.safeRival(); holder != raft.None {
		return names.Server(holder) + " has " + d.rivalWords(rival) + ", and that entry can no longer be lost."
	}
	return ""
}

func (d *describer) rivalWords(rival position) string {
	if rival.index == d.entry.Index {
		return "a different entry at index " + number(rival.index)
	}
	return fmt.Sprintf("an entry %d of term %d, which no entry of term %d may follow", rival.index, rival.term, d.entry.Term)
}

// excluded describes an entry that can never be committed, for a reason.
func (d *describer) excluded(reason string) Text {
	getsRepairs := d.server.Standing != cluster.Outside && d.server.Failed == ""
	verdict, end := "This entry conflicts with the committed log", ""
	switch {
	case d.overwritten && d.promises:
		verdict, end = "This entry was overwritten", ", and it cannot come back"
	case d.overwritten:
		verdict = "This entry was overwritten"
	case d.promises && getsRepairs:
		verdict = "This entry will be overwritten"
	case d.promises:
		verdict = "This entry can never be committed"
	}
	if fate := d.requestFate(); fate != "" {
		return compose(verdict, end, reason, fate)
	}
	return compose(verdict, end, d.origin(), reason)
}

// undecided describes an entry that is not committed, and that no rival excludes.
func (d *describer) undecided() Text {
	verdict, end := "This entry is not committed", ""
	if c, _ := d.command(); c.Client == cluster.GivenClient { // a leader may have committed it before the run
		verdict = "This entry is not known to be committed"
	}
	switch {
	case d.overwritten:
		verdict = "This entry was overwritten on " + d.name()
		if d.promises && d.electable(d.has) != raft.None {
			end = ", but it can still come back"
		}
	case !d.promises:
	case d.isProvedSafe(d.position()):
		end = ", but it can no longer be lost, because a server without it would not get enough votes"
	case d.electable(d.lacks) != raft.None:
		verdict, end = "This entry is not committed", ", and it can still be lost"
	}

	origin := d.repeat()
	if origin == "" {
		origin = d.origin()
	}
	return compose(verdict, end, origin, d.obstacle())
}

// obstacle returns the sentence about the copies of an undecided entry, and about the reason why they do not
// commit it.
func (d *describer) obstacle() string {
	var holders []raft.ID
	for i := range d.View.Servers {
		if s := &d.View.Servers[i]; d.has(s) {
			holders = append(holders, s.ID)
		}
	}
	if len(holders) == 0 {
		return "No server has it in its log."
	}
	copies := serverList(holders) + " have it"
	if len(holders) == 1 {
		copies = serverList(holders) + " has it"
	}

	leader, voters := d.View.Leader(), d.View.Config.Voters
	quorum := raft.Quorum(len(voters))
	votingHolders := slices.DeleteFunc(slices.Clone(holders), func(id raft.ID) bool { return !slices.Contains(voters, id) })
	rival := d.View.Server(d.electable(d.lacks))
	switch {
	case !d.promises || d.membershipIsChanging():
		return copies + "."
	case leader != nil && leader.Raft.Term > d.entry.Term && d.lacks(leader):
		return fmt.Sprintf("%s, but %s, the leader of the newer term %d, does not.", copies, names.Server(leader.ID), leader.Raft.Term)
	case leader != nil && leader.Raft.Term > d.entry.Term:
		return fmt.Sprintf("%s, but %s, the leader of term %d, may commit it only together with an entry of that term.",
			copies, names.Server(leader.ID), leader.Raft.Term)
	case len(votingHolders) < quorum:
		return fmt.Sprintf("Only %s, and a commit needs at least %d of the %s.", copies, quorum, d.voterCount())
	case leader == nil && rival != nil && endOf(rival).term > d.entry.Term:
		return fmt.Sprintf("%s, but %s could win an election and overwrite it, because its log ends in the later term %d.",
			copies, names.Server(rival.ID), endOf(rival).term)
	case leader == nil:
		return copies + ", but only a leader can commit it, and there is none."
	case leader.Raft.Term == d.entry.Term:
		return fmt.Sprintf("%s, but %s does not know yet that a majority has stored it.", copies, names.Server(leader.ID))
	}
	return copies + "."
}

// voterCount returns "5 servers", or "3 voters" if other servers have no vote.
func (d *describer) voterCount() string {
	n := len(d.View.Config.Voters)
	if n == len(d.View.Servers) {
		return plural(n, "server")
	}
	return plural(n, "voter")
}
