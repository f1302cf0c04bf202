package cluster

import (
	"fmt"
	"slices"

	"raftarium/netsim/cluster/script"
	"raftarium/raft"
)

// Vote is the reply that a server's log gives to a candidate.
type Vote struct {
	Server  raft.ID
	Granted bool
	Reason  string // such as "its last term is later (4 > 2)"
}

// String returns the vote with its reason.
func (v Vote) String() string {
	if v.Granted {
		return name(v.Server) + " votes yes: " + v.Reason
	}
	return name(v.Server) + " votes no: " + v.Reason
}

// position identifies an entry.
type position struct {
	index raft.Index
	term  raft.Term
}

func (p position) String() string { return fmt.Sprintf("entry %d of term %d", p.index, p.term) }

// termLog has the terms of a log. It is valid until the next event.
type termLog struct {
	last   raft.Index
	termAt func(raft.Index) raft.Term
}

func (l termLog) end() position { return position{l.last, l.termAt(l.last)} }

func (l termLog) has(p position) bool { return p.index <= l.last && l.termAt(p.index) == p.term }

// presentLog returns the log in memory or, if the server is down, on disk.
func (w *World) presentLog(s *server) termLog {
	last, termAt := w.logOf(s)
	return termLog{last, termAt}
}

// durableLog returns the log that a crash would leave.
func (w *World) durableLog(s *server) termLog { return w.presentLog(&server{disk: s.disk}) }

func (w *World) serverByID(id raft.ID) *server { return w.subject(&script.Fact{Server: id}) }

// configOf returns the configuration of a server, and whether it is committed.
func (w *World) configOf(s *server) (c raft.Config, committed bool) {
	if i := s.status.ConfigIndex; s.up && len(s.status.Config.Voters) > 0 {
		return s.status.Config, i == 0 || w.presentLog(s).termAt(i) == w.judge.CommittedTerm(i)
	}
	for i := s.disk.last(); i > s.disk.base() && w.judge.Reconfigured() > 0; i-- {
		if e := s.disk.entry(i); e.Kind == raft.EntryConfig {
			if c, err := raft.DecodeConfig(e.Data); err == nil {
				return c, e.Term == w.judge.CommittedTerm(i)
			}
		}
	}
	if snap := s.disk.snapshot; snap != nil && len(snap.Config.Voters) > 0 {
		return snap.Config, true
	}
	return raft.Config{Voters: script.FirstServers(w.cfg.Servers)}, true
}

// among returns the servers of a list that meet a condition.
func among(ids []raft.ID, meets func(raft.ID) bool) []raft.ID {
	return slices.DeleteFunc(slices.Clone(ids), func(id raft.ID) bool { return !meets(id) })
}

// ballot is the result of an election in a new term, with the present logs, in which every voter
// is up and replies.
type ballot struct {
	votes   []Vote
	granted []raft.ID
	wins    bool
	open    bool // the votes do not suffice, but the server may win in another way
	text    string
}

func (w *World) ballot(s *server) (b ballot) {
	config, _ := w.configOf(s)
	stands := config.IsVoter(s.id) || slices.Contains(w.without, "only-voters-stand") && w.has(s.id)
	if !stands && !w.wasVoter(s) && s.status.Role != raft.Candidate {
		return ballot{text: name(s.id) + " is not a voter in its configuration, so it starts no election (§6)"}
	}
	own := w.presentLog(s).end()
	for _, id := range among(config.Members(), config.IsVoter) {
		v := Vote{id, true, "it is the candidate"}
		if id != s.id {
			v.Granted, v.Reason = w.compareLogs(w.presentLog(w.serverByID(id)).end(), own)
		}
		if b.votes = append(b.votes, v); v.Granted {
			b.granted = append(b.granted, id)
		}
	}
	b.wins, b.open, b.text = stands, true, name(s.id)+" gets"
	for i, voters := range [][]raft.ID{config.Voters, config.Outgoing} {
		if len(voters) == 0 || i > 0 && slices.Contains(w.without, "both-majorities") {
			break
		}
		if i > 0 {
			b.text += "; in the old configuration, it gets"
		}
		need := raft.Quorum(len(voters))
		if slices.Contains(w.without, "majority-to-win") {
			need = max(len(voters)/2, 1)
		}
		got := among(voters, func(id raft.ID) bool { return slices.Contains(b.granted, id) })
		possible := among(voters, func(id raft.ID) bool { return slices.Contains(got, id) || mayHaveVoted(w.serverByID(id), s) })
		b.wins, b.open = b.wins && len(got) >= need, b.open && len(possible) >= need
		b.text += fmt.Sprintf(" %d of %d votes and needs %d", len(got), len(voters), need)
	}
	if !stands {
		b.text += "; it is not a voter now"
	}
	return b
}

// wasVoter reports whether an earlier configuration of a server may list it as a voter. It then
// campaigns until it knows that the change is committed, and again after a restart.
func (w *World) wasVoter(s *server) bool {
	lists := func(e raft.Entry) bool {
		if e.Kind != raft.EntryConfig {
			return false
		}
		c, err := raft.DecodeConfig(e.Data)
		return err == nil && c.IsVoter(s.id)
	}
	for e := range s.disk.log.each() {
		if lists(*e) {
			return true
		}
	}
	return int(s.id) <= w.cfg.Servers || s.disk.snapshot != nil && s.disk.snapshot.Config.IsVoter(s.id) ||
		slices.ContainsFunc(s.saves, func(sv raft.Save) bool { return sv.Snapshot != nil || slices.ContainsFunc(sv.Entries, lists) })
}

// mayHaveVoted reports whether a vote from the past may still count for a candidate.
func mayHaveVoted(voter, candidate *server) bool {
	v, c := &voter.status, &candidate.status
	return candidate.up && c.Role == raft.Candidate && (v.Term > c.Term || v.Term == c.Term && v.Vote == candidate.id)
}

// ballotDoubt returns the reason why a server may win although its ballot fails, or "".
func (w *World) ballotDoubt(s *server) string {
	if w.configsApplyLate() {
		return "this Raft can change its configuration without a new entry"
	}
	if w.judge.BrokenAssumptions() == "" || s.status.Role == raft.Candidate {
		return w.doubt()
	}
	// Voters compare logs also after a loss of data. But a server that has lost its term may
	// repeat it, and count the votes for its first candidacy.
	for payload := range w.undelivered {
		switch payload.(type) {
		case *raft.AppendEntries, *raft.AppendEntriesReply, *raft.InstallSnapshot, *raft.InstallSnapshotReply,
			*raft.PreVote, *raft.PreVoteReply, *raft.TimeoutNow:
		case raft.Message:
			return w.doubt()
		}
	}
	return w.codeDoubt()
}

// compareLogs applies the election restriction (§5.4.1) to the ends of two logs.
func (w *World) compareLogs(voter, candidate position) (granted bool, reason string) {
	reason = "same last term"
	switch {
	case slices.Contains(w.without, "election-restriction"):
		return true, "the election restriction is off"
	case voter.index == 0:
		return true, "its log is empty"
	case candidate.index == 0:
		return false, "it has entries, and the candidate has none"
	case slices.Contains(w.without, "compare-last-terms"):
		reason = "terms are not compared"
	case voter.term > candidate.term:
		return false, fmt.Sprintf("its last term is later (%d > %d)", voter.term, candidate.term)
	case voter.term < candidate.term:
		return true, fmt.Sprintf("its last term is earlier (%d < %d)", voter.term, candidate.term)
	}
	switch {
	case voter.index > candidate.index:
		return false, fmt.Sprintf("%s, and its log is longer (%d > %d)", reason, voter.index, candidate.index)
	case voter.index < candidate.index:
		return true, fmt.Sprintf("%s, and its log is shorter (%d < %d)", reason, voter.index, candidate.index)
	}
	return true, reason + ", and the same length"
}
