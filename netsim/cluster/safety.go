package cluster

import (
	"cmp"
	"fmt"
	"slices"

	"raftarium/kv"
	"raftarium/netsim/cluster/check"
	"raftarium/raft"
)

// noteRulesOff remembers a rule that the proofs need and that is off. Its effects can outlast the
// switch.
func (w *World) noteRulesOff() {
	for i := 0; i < len(w.code.Raft.Rules) && len(w.without) > 0; i++ {
		if r := &w.code.Raft.Rules[i]; r.Kind == raft.Safety && r.Needs != raft.NeedsReads && slices.Contains(w.without, r.Name) {
			w.ruleWasOff = r.Name
		}
	}
}

// codeDoubt returns the reason why the machines may not follow the paper, or "".
func (w *World) codeDoubt() string {
	switch {
	case w.code.Playback != nil:
		return "a recording has no other futures"
	case w.hidden != "":
		return "this code has a seeded bug"
	case w.ruleWasOff != "":
		return "the rule " + w.ruleWasOff + " has been off in this run"
	}
	return ""
}

// doubt returns the reason why the proofs of the paper do not apply to this run, or "".
func (w *World) doubt() string {
	if text := cmp.Or(w.codeDoubt(), w.judge.BrokenAssumptions()); text != "" {
		return text
	}
	for _, v := range w.judge.Violations() {
		if v.Property != check.Progress && v.Property != check.ExactlyOnce && v.Property != check.Linearizability {
			return "the run violates " + string(v.Property)
		}
	}
	return ""
}

// holders returns the servers that have an entry, in memory or on disk.
func (w *World) holders(e position) []raft.ID {
	return among(w.serverIDs(), func(id raft.ID) bool {
		s := w.serverByID(id)
		return w.presentLog(s).has(e) || w.durableLog(s).has(e)
	})
}

// safe tries to prove that no future loses an entry. It returns the proof, or the obstacle.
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
func (w *World) safe(e position) (proved bool, text string) {
	if doubt := w.doubt(); doubt != "" {
		return false, doubt
	}
	if term := w.judge.CommittedTerm(e.index); term == e.term {
		return true, fmt.Sprintf("%v is committed, so every later leader has it (Leader Completeness, §5.4.3)", e)
	} else if term != 0 {
		return false, fmt.Sprintf("%v is committed in its place", position{e.index, term})
	}
	if w.membershipOpen() {
		return false, "a change of membership is not complete"
	}
	text = fmt.Sprintf("%v is not on the disks of a majority", e)
	for _, id := range w.holders(e) {
		log := w.presentLog(w.serverByID(id))
		config, _ := w.configOf(w.serverByID(id))
		for i := e.index; i <= log.last && log.has(e); i++ {
			anchor := position{i, log.termAt(i)}
			if i > e.index && anchor.term == log.termAt(i-1) {
				continue // the entry before it is a better anchor
			}
			keepers := w.keepers(anchor, config.Voters)
			if len(config.Voters)-len(keepers) >= raft.Quorum(len(config.Voters)) {
				break
			}
			if text = w.threat(anchor, config.Voters, keepers); text != "" {
				continue
			}
			half := len(keepers) < raft.Quorum(len(config.Voters))
			if half && w.mayReconfigureWithout(anchor) {
				text = fmt.Sprintf("%v is on only half of the voters, and a change of membership could make the others a majority", anchor)
				continue
			}
			what := e.String()
			if anchor != e {
				what = fmt.Sprintf("%v is followed by %v, which", e, anchor)
			}
			if half {
				return true, fmt.Sprintf("%s is on half of the voters (%s), and no log without it ends in a later term. "+
					"They refuse every candidate that lacks it, and the others are no majority (§5.4.1)", what, names(keepers))
			}
			return true, fmt.Sprintf("%s is on a majority (%s), and no log without it ends in a later term. "+
				"So this majority refuses every candidate that lacks it (election restriction, §5.4.1)", what, names(keepers))
		}
	}
	return false, text
}

// mayReconfigureWithout reports whether a log without the anchor may get an uncommitted
// configuration: from the leader of an earlier term, from a message, or from its own disk. The
// majorities of that configuration overlap each present majority, but not each half.
func (w *World) mayReconfigureWithout(anchor position) bool {
	return w.judge.Reconfigured() > 0 || slices.ContainsFunc(w.serverIDs(), func(id raft.ID) bool {
		s := w.serverByID(id)
		return s.leading() && s.status.Term < anchor.term
	})
}

// configsApplyLate reports whether a configuration can change while all logs stay as they are.
func (w *World) configsApplyLate() bool {
	return w.judge.Reconfigured() > 0 && slices.ContainsFunc(w.known(), func(id raft.ID) bool {
		_, late := w.serverByID(id).raft.(raft.ConfigOnApply)
		return late
	})
}

// membershipOpen reports whether servers may count majorities in different ways.
func (w *World) membershipOpen() bool {
	return w.configsApplyLate() || w.judge.Reconfigured() > 0 && slices.ContainsFunc(w.known(), func(id raft.ID) bool {
		s := w.serverByID(id)
		config, committed := w.configOf(s)
		return !committed || !s.away && len(config.Outgoing) > 0
	})
}

// keepers returns the voters that have an entry now, and after a crash at any point of their writes.
func (w *World) keepers(e position, voters []raft.ID) []raft.ID {
	return among(voters, func(id raft.ID) bool {
		s := w.serverByID(id)
		return w.durableLog(s).has(e) && w.presentLog(s).has(e) &&
			!slices.ContainsFunc(s.saves, func(sv raft.Save) bool { return sv.From != 0 && sv.From <= e.index })
	})
}

// threat checks conditions 2 and 3 of an anchor. It describes the first that fails, or returns "".
func (w *World) threat(anchor position, voters, keepers []raft.ID) string {
	var cleared []raft.Term // their leaders had the anchor
	for _, id := range w.known() {
		s := w.serverByID(id)
		log := w.presentLog(s)
		for _, l := range []termLog{log, w.durableLog(s)} {
			if term := l.end().term; l.has(anchor) {
				cleared = append(cleared, term)
			} else if term > anchor.term {
				return fmt.Sprintf("%s lacks %v, and its log ends in the later term %d", name(id), anchor, term)
			}
		}
		possible := among(voters, func(v raft.ID) bool { return !slices.Contains(keepers, v) || mayHaveVoted(w.serverByID(v), s) })
		switch {
		case log.has(anchor) && s.leading():
			cleared = append(cleared, s.status.Term)
		case log.has(anchor) || s.status.Term <= anchor.term:
		case s.leading() || len(possible) >= raft.Quorum(len(voters)):
			return fmt.Sprintf("%s lacks %v, and may still append entries of term %d", name(id), anchor, s.status.Term)
		}
	}
	for _, term := range w.pendingTerms() {
		if term > anchor.term && !slices.Contains(cleared, term) {
			return "entries from the leader of a later term may still be in flight"
		}
	}
	return ""
}

// undelivered yields the messages that are in flight, or that wait for a disk or a paused server.
func (w *World) undelivered(yield func(any) bool) {
	for i := range w.servers {
		for _, held := range w.servers[i].sends {
			if !yield(held.Msg) {
				return
			}
		}
	}
	w.sim.Undelivered(yield)
}

// pendingTerms returns the terms of the leaders whose entries are on their way to a server or a disk.
func (w *World) pendingTerms() (terms []raft.Term) {
	for payload := range w.undelivered {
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
	for i := range w.servers {
		for _, sv := range w.servers[i].saves {
			if n := len(sv.Entries); n > 0 {
				terms = append(terms, sv.Entries[n-1].Term)
			}
		}
	}
	return terms
}
