package proof

import (
	"fmt"
	"slices"

	"raftarium/internal/words"
	"raftarium/kv"
	"raftarium/raft"
)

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

	// Any anchor suffices. If all candidates fail, report the obstacle of the last one.
	obstacle := fmt.Sprintf("%v is not on the disks of a majority", e)
	for _, holder := range c.Holders(e) {
		for _, a := range c.anchorCandidates(e, holder) {
			obstacle = c.obstacleTo(a)
			if obstacle == "" {
				return true, a.proofFor(e)
			}
		}
	}
	return false, obstacle
}

// anchorCandidate is an entry that meets condition 1 of an anchor.
type anchorCandidate struct {
	entry   Position
	voters  []raft.ID
	keepers []raft.ID // the voters on which it is durable: at least half of them
}

func (a anchorCandidate) onlyHalf() bool { return len(a.keepers) < raft.Quorum(len(a.voters)) }

// anchorCandidates returns the candidates in the log of a server, from e on. Within a term, an earlier entry is
// on at least as many disks. So if e is entry 2 of the log 1 1 1 3 3, only the entries 2 and 4 can be candidates.
func (c *Cluster) anchorCandidates(e Position, holder raft.ID) (candidates []anchorCandidate) {
	log := c.Log(holder)
	if !log.Has(e) {
		return nil // only its disk still has e
	}
	config, _ := c.configOf(c.server(holder))
	voters := config.Voters

	for i := e.Index; i <= log.Last; i++ {
		entry := Position{i, log.TermAt(i)}
		if i > e.Index && entry.Term == log.TermAt(i-1) {
			continue
		}
		keepers := c.Keepers(entry, voters)
		if othersAreMajority := len(voters)-len(keepers) >= raft.Quorum(len(voters)); othersAreMajority {
			break
		}
		candidates = append(candidates, anchorCandidate{entry, voters, keepers})
	}
	return candidates
}

// obstacleTo returns the reason why a candidate is no anchor, or "" if it is one.
func (c *Cluster) obstacleTo(a anchorCandidate) string {
	for _, id := range c.everJoined() {
		if threat := c.threatFrom(c.server(id), a); threat != "" {
			return threat
		}
	}

	harmless := c.termsOfLeadersWith(a.entry)
	for _, term := range c.pendingTerms() {
		if term > a.entry.Term && !slices.Contains(harmless, term) {
			return "entries from the leader of a later term may still be in flight"
		}
	}

	if a.onlyHalf() && c.mayReconfigureWithout(a.entry) {
		return fmt.Sprintf("%v is on only half of the voters, and a change of membership could make the others a majority", a.entry)
	}
	return ""
}

// threatFrom describes how a server breaks condition 2 or 3 of an anchor, or returns "".
func (c *Cluster) threatFrom(s *Server, a anchorCandidate) string {
	log := c.Log(s.ID)
	for _, l := range []Log{log, c.DurableLog(s.ID)} {
		if term := l.End().Term; term > a.entry.Term && !l.Has(a.entry) {
			return fmt.Sprintf("%s lacks %v, and its log ends in the later term %d", words.Name(s.ID), a.entry, term)
		}
	}

	needsNewElection := s.Status.Term <= a.entry.Term // in which the keepers refuse it
	if log.Has(a.entry) || needsNewElection {
		return ""
	}
	mayVote := func(id raft.ID) bool { return !slices.Contains(a.keepers, id) || mayHaveVoted(c.server(id), s) }
	mayWin := len(filter(a.voters, mayVote)) >= raft.Quorum(len(a.voters))
	if s.leading() || mayWin {
		return fmt.Sprintf("%s lacks %v, and may still append entries of term %d", words.Name(s.ID), a.entry, s.Status.Term)
	}
	return ""
}

// termsOfLeadersWith returns the terms whose leaders are known to have had an entry. By Log Matching, a log is
// a prefix of the log of the leader of its last term.
func (c *Cluster) termsOfLeadersWith(e Position) (terms []raft.Term) {
	for _, id := range c.everJoined() {
		log := c.Log(id)
		for _, l := range []Log{log, c.DurableLog(id)} {
			if l.Has(e) {
				terms = append(terms, l.End().Term)
			}
		}
		if s := c.server(id); s.leading() && log.Has(e) {
			terms = append(terms, s.Status.Term)
		}
	}
	return terms
}

// proofFor words the proof that the anchor makes the entry e safe.
func (a anchorCandidate) proofFor(e Position) string {
	subject := e.String()
	if a.entry != e {
		subject = fmt.Sprintf("%v is followed by %v, which", e, a.entry)
	}
	if a.onlyHalf() {
		return fmt.Sprintf("%s is on half of the voters (%s), and no log without it ends in a later term. "+
			"They refuse every candidate that lacks it, and the others are no majority (§5.4.1)", subject, words.Names(a.keepers))
	}
	return fmt.Sprintf("%s is on a majority (%s), and no log without it ends in a later term. "+
		"So this majority refuses every candidate that lacks it (election restriction, §5.4.1)", subject, words.Names(a.keepers))
}

// Keepers returns the voters that have an entry now, and after a crash at any point of their writes.
func (c *Cluster) Keepers(e Position, voters []raft.ID) []raft.ID {
	return filter(voters, func(id raft.ID) bool {
		s := c.server(id)
		overwrites := func(sv raft.Save) bool { return sv.From != 0 && sv.From <= e.Index }
		return c.DurableLog(s.ID).Has(e) && c.Log(s.ID).Has(e) && !slices.ContainsFunc(s.Saves, overwrites)
	})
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
