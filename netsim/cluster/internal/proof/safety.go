package proof

import (
	"cmp"
	"fmt"
	"slices"

	"raftarium/kv"
	"raftarium/netsim/cluster/check"
	"raftarium/netsim/cluster/internal/words"
	"raftarium/raft"
)

// Doubt returns the reason why the proofs of the paper do not apply to this run, or "".
func (c *Cluster) Doubt() string {
	if text := cmp.Or(c.CodeDoubt, c.Judge.BrokenAssumptions()); text != "" {
		return text
	}
	for _, v := range c.Judge.Violations() {
		// A stall or a wrong result for a client does not show that the logs break a rule.
		sparesLogs := v.Property == check.Progress || v.Property == check.ExactlyOnce || v.Property == check.Linearizability
		if !sparesLogs {
			return "the run violates " + string(v.Property)
		}
	}
	return ""
}

// Holders returns the servers that have an entry, in memory or on disk.
func (c *Cluster) Holders(e Position) []raft.ID {
	return filter(c.onNetwork(), func(id raft.ID) bool {
		return c.Log(id).Has(e) || c.DurableLog(id).Has(e)
	})
}

// Safe tries to prove that no future loses an entry. It returns the proof, or the obstacle.
//
// An uncommitted entry is safe if it, or an entry after it in a log, is an anchor:
//
//  1. The anchor is durable on a majority, or on half of the voters, which every majority of the
//     same configuration overlaps.
//  2. Each leader of a later term that has left a trace had the anchor.
//  3. No candidate without the anchor can win with votes from the past.
//
// By induction, as in §5.4.3: the majority rejects leaders of earlier terms, and by 2 and 3 no
// other leader removes the anchor. A new leader needs a vote from the majority, so its log is at
// least as up-to-date as the anchor. By 2 and Log Matching, such a log contains the anchor.
//
// Example: in Figure 8 (c) of the paper, entry 2 of term 2 is on a majority. It is no anchor, because the
// log of S5 lacks it and ends in term 3. In (e), entry 3 of term 4 is an anchor, and makes entry 2 safe.
func (c *Cluster) Safe(e Position) (proved bool, text string) {
	if doubt := c.Doubt(); doubt != "" {
		return false, doubt
	}
	committedTerm := c.Judge.CommittedTerm(e.Index)
	if committedTerm == e.Term {
		return true, fmt.Sprintf("%v is committed, so every later leader has it (Leader Completeness, §5.4.3)", e)
	}
	if committedTerm != 0 {
		return false, fmt.Sprintf("%v is committed in its place", Position{e.Index, committedTerm})
	}
	if c.membershipIsChanging() {
		return false, "a change of membership is not complete"
	}

	// text is the obstacle for the last anchor that has failed.
	text = fmt.Sprintf("%v is not on the disks of a majority", e)
	for _, id := range c.Holders(e) {
		log := c.Log(id)
		config, _ := c.configOf(c.server(id))
		for i := e.Index; i <= log.Last && log.Has(e); i++ {
			anchor := Position{i, log.TermAt(i)}
			if i > e.Index && anchor.Term == log.TermAt(i-1) {
				continue // the entry before it is a better anchor
			}
			keepers := c.Keepers(anchor, config.Voters)
			othersAreMajority := len(config.Voters)-len(keepers) >= raft.Quorum(len(config.Voters))
			if othersAreMajority {
				break
			}
			text = c.threat(anchor, config.Voters, keepers)
			if text != "" {
				continue
			}
			onlyHalf := len(keepers) < raft.Quorum(len(config.Voters))
			if onlyHalf && c.mayReconfigureWithout(anchor) {
				text = fmt.Sprintf("%v is on only half of the voters, and a change of membership could make the others a majority", anchor)
				continue
			}
			return true, anchorProof(e, anchor, keepers, onlyHalf)
		}
	}
	return false, text
}

// anchorProof words the proof that an anchor makes the entry e safe. onlyHalf means that the keepers of
// the anchor are exactly half of the voters.
func anchorProof(e, anchor Position, keepers []raft.ID, onlyHalf bool) string {
	subject := e.String()
	if anchor != e {
		subject = fmt.Sprintf("%v is followed by %v, which", e, anchor)
	}
	if onlyHalf {
		return fmt.Sprintf("%s is on half of the voters (%s), and no log without it ends in a later term. "+
			"They refuse every candidate that lacks it, and the others are no majority (§5.4.1)", subject, words.Names(keepers))
	}
	return fmt.Sprintf("%s is on a majority (%s), and no log without it ends in a later term. "+
		"So this majority refuses every candidate that lacks it (election restriction, §5.4.1)", subject, words.Names(keepers))
}

// mayReconfigureWithout reports whether a log without the anchor may get an uncommitted
// configuration: from the leader of an earlier term, from a message, or from its own disk. The
// majorities of that configuration overlap each present majority, but not each half.
func (c *Cluster) mayReconfigureWithout(anchor Position) bool {
	return c.Judge.Reconfigured() > 0 || slices.ContainsFunc(c.onNetwork(), func(id raft.ID) bool {
		s := c.server(id)
		return s.leading() && s.Status.Term < anchor.Term
	})
}

// configsApplyLate reports whether a configuration can change while all logs stay as they are.
func (c *Cluster) configsApplyLate() bool {
	return c.Judge.Reconfigured() > 0 && slices.ContainsFunc(c.everJoined(), func(id raft.ID) bool {
		return c.server(id).ConfigOnApply
	})
}

// membershipIsChanging reports whether servers may count majorities in different ways.
func (c *Cluster) membershipIsChanging() bool {
	if c.configsApplyLate() {
		return true
	}
	return c.Judge.Reconfigured() > 0 && slices.ContainsFunc(c.everJoined(), func(id raft.ID) bool {
		s := c.server(id)
		config, committed := c.configOf(s)
		inJointConsensus := !s.Away && len(config.Outgoing) > 0
		return !committed || inJointConsensus
	})
}

// Keepers returns the voters that have an entry now, and after a crash at any point of their writes.
func (c *Cluster) Keepers(e Position, voters []raft.ID) []raft.ID {
	return filter(voters, func(id raft.ID) bool {
		s := c.server(id)
		overwrites := func(sv raft.Save) bool { return sv.From != 0 && sv.From <= e.Index }
		return c.DurableLog(s.ID).Has(e) && c.Log(s.ID).Has(e) && !slices.ContainsFunc(s.Saves, overwrites)
	})
}

// threat checks conditions 2 and 3 of an anchor: see Safe. It describes the first that fails, or returns "".
func (c *Cluster) threat(anchor Position, voters, keepers []raft.ID) string {
	var termsWithAnchor []raft.Term // the terms whose leaders had the anchor
	for _, id := range c.everJoined() {
		s := c.server(id)
		log := c.Log(s.ID)
		for _, l := range []Log{log, c.DurableLog(s.ID)} {
			if term := l.End().Term; l.Has(anchor) {
				termsWithAnchor = append(termsWithAnchor, term)
			} else if term > anchor.Term {
				return fmt.Sprintf("%s lacks %v, and its log ends in the later term %d", words.Name(id), anchor, term)
			}
		}

		possibleVotes := filter(voters, func(v raft.ID) bool { return !slices.Contains(keepers, v) || mayHaveVoted(c.server(v), s) })
		switch {
		case log.Has(anchor) && s.leading():
			termsWithAnchor = append(termsWithAnchor, s.Status.Term)
		case log.Has(anchor) || s.Status.Term <= anchor.Term:
			// It has the anchor, or needs a new election to get a later term.
		case s.leading() || len(possibleVotes) >= raft.Quorum(len(voters)):
			return fmt.Sprintf("%s lacks %v, and may still append entries of term %d", words.Name(id), anchor, s.Status.Term)
		}
	}

	for _, term := range c.pendingTerms() {
		if term > anchor.Term && !slices.Contains(termsWithAnchor, term) {
			return "entries from the leader of a later term may still be in flight"
		}
	}
	return ""
}

// pendingTerms returns the terms of the leaders whose entries are on their way to a server or a disk.
func (c *Cluster) pendingTerms() (terms []raft.Term) {
	for payload := range c.Undelivered {
		switch m := payload.(type) {
		case *raft.AppendEntries:
			if len(m.Entries) > 0 {
				terms = append(terms, m.Term)
			}
		case *raft.InstallSnapshot:
			terms = append(terms, m.Term)
		case *raft.RequestVote, *raft.RequestVoteReply, *raft.PreVote, *raft.PreVoteReply,
			*raft.AppendEntriesReply, *raft.InstallSnapshotReply, *raft.TimeoutNow, *kv.Request, *kv.Reply:
		case raft.Message: // a type of another Raft can carry entries of any term
			terms = append(terms, ^raft.Term(0))
		}
	}
	for i := range c.Servers {
		for _, sv := range c.Servers[i].Saves {
			if n := len(sv.Entries); n > 0 {
				terms = append(terms, sv.Entries[n-1].Term)
			}
		}
	}
	return terms
}

// FindEntry returns the entry of some log at an index. A term of 0 selects the only one there.
// question is the word for the example in an error.
func (c *Cluster) FindEntry(index raft.Index, term raft.Term, question string) (Position, error) {
	var terms []raft.Term
	for _, id := range c.onNetwork() {
		for _, l := range []Log{c.Log(id), c.DurableLog(id)} {
			if index >= 1 && index <= l.Last && !slices.Contains(terms, l.TermAt(index)) {
				terms = append(terms, l.TermAt(index))
			}
		}
	}
	slices.Sort(terms)

	switch {
	case terms == nil:
		return Position{}, fmt.Errorf("no log has an entry at index %d at %v", index, c.Now)
	case term == 0 && len(terms) == 1, slices.Contains(terms, term):
		return Position{index, cmp.Or(term, terms[0])}, nil
	}

	list := make([]string, len(terms))
	for i, t := range terms {
		list[i] = fmt.Sprint(t)
	}
	return Position{}, fmt.Errorf("the logs have %s %s at index %d: name the term, like %s:%[3]d:%[5]d",
		words.ByCount(len(terms), "only term", "the terms"), words.List(list), index, question, terms[0])
}
