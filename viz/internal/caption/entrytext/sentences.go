package entrytext

import (
	"fmt"
	"slices"
	"strings"

	"raftarium/netsim/cluster"
	"raftarium/raft"
	"raftarium/viz/internal/fate"
	"raftarium/viz/internal/known"
	"raftarium/viz/internal/names"
)

// verdict returns the sentence for a fate.
func (d *describer) verdict(f fate.Fate) string {
	name := d.entryName()
	switch {
	case f == fate.Safe && !d.isCommitted() && !d.isGiven(): // a leader may have committed a given entry before the run
		return name + " is safe, but not committed yet."
	case f == fate.Safe:
		return name + " is safe."
	case f == fate.WillBeOverwritten:
		return name + " will be overwritten."
	case f == fate.NeverCommitted:
		return name + " can never be committed."
	case f == fate.Gone:
		return name + " was never committed, and was overwritten."
	case f == fate.Committed:
		return name + " is committed."
	case f == fate.Conflicting:
		return name + " conflicts with a commit."
	case d.overwritten && (f != fate.CanBeLost || !d.someLogHasIt()):
		return d.serverName() + " has overwritten this entry."
	case f == fate.CanBeLost:
		return name + " can still be lost."
	case d.isGiven():
		return name + " is not known to be committed."
	}
	return name + " is not committed."
}

// stateInRow returns a sentence that needs only the server's own row.
func (d *describer) stateInRow() string {
	switch s := d.server; {
	case d.overwritten:
		return d.serverName() + " has overwritten this entry."
	case !s.Up || !known.Field(d.View, "commitIndex"):
		return "This entry is in the log of " + d.serverName() + "."
	case d.entry.Index <= s.Raft.Commit:
		return d.serverName() + " has marked this entry as committed."
	}
	return d.serverName() + " has not marked this entry as committed."
}

// reason returns the sentence for a reason, or "".
func (d *describer) reason(r fate.Reason) string {
	const needsVote = "Every new leader needs a vote from "
	oneOf, all := serverList(r.Servers, "or"), serverList(r.Servers, "and")
	switch r.Kind {
	case fate.AllHaveIt:
		return "Every " + d.voterNoun() + " has it on disk, so every new leader has it too."
	case fate.VotersRefuse:
		if r.OfEarlierTerm {
			return needsVote + oneOf + ", and no log without it ends in a later term."
		}
		return needsVote + oneOf + byCount(r.Servers, ", which refuses", ", and they refuse") + " a candidate that lacks it."
	case fate.LaterEntry:
		return fmt.Sprintf("%s %s entry %d of the later term %d, so no server without it can win an election.",
			all, byCount(r.Servers, "has", "have"), r.Entry.Index, r.Entry.Term)
	case fate.MajorityLacksIt:
		return d.lackingMajority(r)
	case fate.LaterLog:
		if leader := d.View.Leader(); leader != nil && leader.ID == r.Winner {
			return fmt.Sprintf("%s lacks it and is the leader of the later term %d.", all, leader.Raft.Term)
		}
		return fmt.Sprintf("%s lacks it and could win an election, because its log ends in the later term %d.", all, r.Entry.Term)
	case fate.SafeRival:
		holders := all + byCount(r.Servers, " has", " have")
		if r.Entry.Index == d.entry.Index {
			return fmt.Sprintf("%s another entry at index %d, and that one is safe.", holders, r.Entry.Index)
		}
		return fmt.Sprintf("%s the safe entry %d of term %d, which no entry of term %d may follow.",
			holders, r.Entry.Index, r.Entry.Term, d.entry.Term)
	}
	return ""
}

// lackingMajority returns the sentence about a majority that lacks the entry.
func (d *describer) lackingMajority(r fate.Reason) string {
	others := slices.DeleteFunc(slices.Clone(d.View.Config.Voters), func(id raft.ID) bool { return slices.Contains(r.Servers, id) })
	if len(others) == 0 {
		return "No " + d.voterNoun() + " has it on disk."
	}

	lack := " lack it"
	if slices.ContainsFunc(r.Servers, func(id raft.ID) bool { return d.has(d.View.Server(id)) }) {
		lack += " on disk"
	}
	elect := "could elect a leader"
	if leader := d.View.Leader(); r.OfEarlierTerm && leader != nil && leader.ID == r.Winner {
		elect = "could keep " + names.Server(r.Winner) + " as their leader"
	} else if r.OfEarlierTerm {
		elect = "could elect " + names.Server(r.Winner)
	}
	without := "the others"
	if len(others) <= longestList {
		without = serverList(others, "and")
	}
	return serverList(r.Servers, "and") + lack + ", and they " + elect + " without " + without + "."
}

// Caveat returns the sentence that says why a run has no guarantees, or "" if it has them.
func Caveat(v *cluster.View) string {
	switch fate.DoubtIn(v) {
	case fate.Recording:
		return "A recording does not show all faults, so nothing is certain about the future."
	case fate.OtherCode:
		return "The code of this run may have a bug, so even a committed entry may be lost."
	case fate.BrokenAssumption:
		return "Even a committed entry may be lost, because this run breaks an assumption of Raft, for example by wiping a disk."
	case fate.RuleWasOff:
		return "Even a committed entry may be lost, because a rule of Raft was switched off."
	case fate.Violation:
		return "Even a committed entry may be lost, because this run has a violation."
	}
	return ""
}

// voterNoun returns "server", or "voter" if some server has no vote.
func (d *describer) voterNoun() string {
	if len(d.View.Config.Voters) == len(d.View.Servers) {
		return "server"
	}
	return "voter"
}

// longestList is the largest number of servers that a sentence names. The picture marks them in any case.
const longestList = 7

// serverList returns "S1, S2 and S3" or "13 servers". With the conjunction "or", the latter is "one of 13 servers".
func serverList(ids []raft.ID, conjunction string) string {
	switch {
	case len(ids) > longestList && conjunction == "or":
		return fmt.Sprintf("one of %d servers", len(ids))
	case len(ids) > longestList:
		return fmt.Sprintf("%d servers", len(ids))
	case len(ids) < 2:
		return names.Servers(ids)
	}
	last := len(ids) - 1
	return strings.ReplaceAll(names.Servers(ids[:last]), " ", ", ") + " " + conjunction + " " + names.Server(ids[last])
}

func byCount(ids []raft.ID, one, several string) string {
	if len(ids) == 1 {
		return one
	}
	return several
}
