package entrytext

import (
	"fmt"
	"slices"
	"strings"

	"raftarium/internal/words"
	"raftarium/netsim/cluster"
	"raftarium/raft"
	"raftarium/viz/internal/facts"
	"raftarium/viz/internal/fate"
	"raftarium/viz/internal/names"
)

// This file words the fate of an entry. Package fate decides that fate and its reason, and this file adds no prediction
// of its own. The verdict is the bold sentence of the card, such as "F can still be lost", and the reason is the line below it.

// verdict returns the sentence for a fate. The order matters: a conflict comes before a commit, because after a
// violation an entry can have the committed index and term in a log that differs earlier.
func (d *describer) verdict(f fate.Fate) string {
	name := d.copyName()
	switch {
	case f == fate.Conflicting:
		return name + " conflicts with a commit."
	case d.isCommitted():
		return capitalize(d.isCommittedAt(d.entry))
	case f == fate.Safe:
		return name + " can no longer be lost, but no server knows that yet."
	case f == fate.WillBeOverwritten:
		return name + " will be overwritten."
	case f == fate.NeverCommitted:
		return name + " can never be committed."
	case f == fate.CanBeLost:
		return name + " can still be lost" + d.despiteMajority() + "."
	case d.isGiven(): // the scenario has put it into the log, and a leader may have committed it before the run
		return name + " is not known to be committed."
	}
	return "No leader has committed " + d.copyNoun() + " yet."
}

// isCommittedAt returns the sentence about a committed entry, without a capital letter.
func (d *describer) isCommittedAt(e *raft.Entry) string {
	return fmt.Sprintf("%s is committed at index %d.", d.noun(e), e.Index)
}

// despiteMajority returns the clause about a majority that has the entry on disk, or "". That is the surprise of
// Figure 8.
func (d *describer) despiteMajority() string {
	voters := d.View.Config.Voters
	copies := len(d.servers(func(s *cluster.ServerView) bool {
		return slices.Contains(voters, s.ID) && d.View.DurableTerm(s.ID, d.entry.Index) == d.entry.Term
	}))
	// Settled is false during a change of membership, when one count of voters may not be a majority.
	if copies < raft.Quorum(len(voters)) || !d.View.Settled {
		return ""
	}
	return fmt.Sprintf(", although %d of %d %ss have it", copies, len(voters), d.voterNoun())
}

// stateInRow returns a sentence that needs only the server's own log and commit index. It predicts nothing.
func (d *describer) stateInRow() string {
	s := d.server
	switch {
	case d.overwritten:
		return d.overwrittenInRow()
	case !s.Up || !facts.CoversField(d.View, "commitIndex"):
		return "This entry is in the log of " + d.serverName() + "."
	case d.entry.Index <= s.Raft.Commit:
		return d.serverName() + " has marked this entry as committed."
	}
	return d.serverName() + " has not marked this entry as committed."
}

func (d *describer) overwrittenInRow() string {
	return fmt.Sprintf("%s was overwritten at index %d on %s.", capitalize(d.noun(d.entry)), d.entry.Index, d.serverName())
}

// reason returns the line below the verdict for a fate, or "".
func (d *describer) reason(f fate.Fate) string {
	if d.isCommitted() {
		return d.whoKnowsCommit()
	}
	// r.Servers has the servers that the reason is about. OfEarlierTerm means that a later term has had a leader, so
	// that a majority of copies proves nothing (section 5.4.2). Such a reason makes no sense while a lesson hides the
	// terms.
	r := fate.Why(d.View, d.entry, f)
	if d.HidesTerms && r.OfEarlierTerm {
		return ""
	}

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
		return d.exclusion(r.Entry)
	}
	return d.holders()
}

// whoKnowsCommit names the servers that know of the commit, and those that have yet to learn of it.
func (d *describer) whoKnowsCommit() string {
	knows := func(s *cluster.ServerView) bool { return s.Up && s.Raft.Commit >= d.entry.Index }
	knowing := d.servers(knows)
	learning := d.servers(func(s *cluster.ServerView) bool { return s.Up && !knows(s) && s.Standing != cluster.Outside })
	switch len(knowing) {
	case len(d.View.Servers):
		return "Every server knows that."
	case 0:
		return "No running server knows that."
	}

	line := serverList(knowing, "and") + byCount(knowing, " knows", " know") + " that."
	if len(learning) > 0 {
		line += " " + serverList(learning, "and") + byCount(learning, " does", " do") + " not know it yet."
	}
	return line
}

// holders names the servers whose logs have the entry, or returns "".
func (d *describer) holders() string {
	holders := d.servers(d.has)
	if len(holders) == 0 {
		return ""
	}
	return "It is in the " + byCount(holders, "log", "logs") + " of " + serverList(holders, "and") + "."
}

// exclusion returns the sentence about a rival: an entry that is committed or safe, and that no log can have together
// with this one.
func (d *describer) exclusion(rival fate.Position) string {
	e := d.find(rival)
	sentence := d.isCommittedAt(e)
	if !fate.IsCommitted(d.View, rival) {
		sentence = fmt.Sprintf("%s at index %d can no longer be lost.", d.noun(e), e.Index)
	}
	if facts.IsOfClient(&d.command) && hasRequest(e, &d.command) {
		sentence = "another copy of " + sentence
	}
	// A rival at an earlier index excludes this entry by its later term, because the terms in a log never decrease.
	if rival.Index < d.entry.Index {
		sentence = strings.TrimSuffix(sentence, ".") + fmt.Sprintf(", and no entry of the earlier term %d may follow it.", d.entry.Term)
	}
	return capitalize(sentence)
}

// find returns the entry at a position. It has no command if only snapshots still cover it.
func (d *describer) find(p fate.Position) *raft.Entry {
	for i := range d.View.Servers {
		if s := &d.View.Servers[i]; fate.Has(s, p) {
			return s.Raft.Entry(p.Index)
		}
	}
	return &raft.Entry{Index: p.Index, Term: p.Term, Kind: raft.EntryCommand}
}

// lackingMajority returns the sentence about a majority that lacks the entry: "S3, S4 and S5 lack it, and they could
// elect a leader without S1 and S2." r.Servers is that majority, and r.Winner is a server that it could elect.
func (d *describer) lackingMajority(r fate.Reason) string {
	others := slices.DeleteFunc(slices.Clone(d.View.Config.Voters), func(id raft.ID) bool { return slices.Contains(r.Servers, id) })
	if len(others) == 0 {
		return "No " + d.voterNoun() + " has it on disk."
	}

	// The reason counts only disks. If one of these servers has the entry in memory, its row shows it, so say "on
	// disk".
	lack := " lack it"
	if slices.ContainsFunc(r.Servers, func(id raft.ID) bool { return d.has(d.View.Server(id)) }) {
		lack += " on disk"
	}
	elect := "could elect a leader"
	// The text names the winner only if the entry is of an earlier term.
	if leader := d.View.Leader(); r.OfEarlierTerm && leader != nil && leader.ID == r.Winner {
		elect = "could keep " + words.Name(r.Winner) + " as their leader"
	} else if r.OfEarlierTerm {
		elect = "could elect " + words.Name(r.Winner)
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

// longestList is the largest number of servers that a sentence names.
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
	return strings.ReplaceAll(names.Servers(ids[:last]), " ", ", ") + " " + conjunction + " " + words.Name(ids[last])
}

// byCount returns the singular or the plural, by the number of servers.
func byCount(ids []raft.ID, one, several string) string { return either(len(ids) == 1, one, several) }
