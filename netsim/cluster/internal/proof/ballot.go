package proof

import (
	"fmt"
	"slices"

	"raftarium/netsim/cluster/internal/rulename"
	"raftarium/netsim/cluster/internal/words"
	"raftarium/netsim/cluster/script"
	"raftarium/raft"
)

// Vote is the reply that a server's log gives to a candidate.
type Vote struct {
	Server  raft.ID
	Granted bool
	Reason  string // such as "its log ends in a later term (4 > 2)"
	Brief   string // the reason for a narrow column, such as "last term 4 > 2"
}

// String returns the vote with its reason.
func (v Vote) String() string {
	if v.Granted {
		return words.Name(v.Server) + " votes yes: " + v.Reason
	}
	return words.Name(v.Server) + " votes no: " + v.Reason
}

// configOf returns the configuration of a server, and whether it is committed. For a server that is down
// or reports none, it is the last one on the disk: in the log, in the snapshot, or else the initial one.
func (c *Cluster) configOf(s *Server) (config raft.Config, committed bool) {
	if s.Up && len(s.Status.Config.Voters) > 0 {
		i := s.Status.ConfigIndex
		return s.Status.Config, i == 0 || c.Log(s.ID).TermAt(i) == c.Judge.CommittedTerm(i)
	}

	// If the membership has never changed, the log has no configuration and needs no search.
	for i := s.Stored; i > s.base() && c.Judge.Reconfigured() > 0; i-- {
		if e := s.Disk.Entry(i); e.Kind == raft.EntryConfig {
			if config, err := raft.DecodeConfig(e.Data); err == nil {
				return config, e.Term == c.Judge.CommittedTerm(i)
			}
		}
	}
	if snap := s.Snapshot; snap != nil && len(snap.Config.Voters) > 0 {
		return snap.Config, true
	}
	return raft.Config{Voters: script.FirstServers(c.Founders)}, true
}

// Ballot is the result of an election in a new term, with the present logs, in which every voter
// is up and replies.
type Ballot struct {
	Votes   []Vote    // one for each voter; nil if the candidate cannot start an election
	Granted []raft.ID // the voters that vote yes
	Wins    bool
	// Open matters if Wins is false. It means that the server may win in another way: with votes that it
	// got earlier, or as a former voter that does not know of its removal.
	Open bool
	Text string // such as "S2 gets 2 of 5 votes and needs 3"
}

// Ballot returns the ballot of a candidate.
func (c *Cluster) Ballot(candidate raft.ID) Ballot { return c.ballot(candidate, nil) }

// ballot returns the ballot of a candidate that gets no vote from the servers in down.
func (c *Cluster) ballot(candidate raft.ID, down []raft.ID) (b Ballot) {
	s := c.server(candidate)
	config, _ := c.configOf(s)
	campaignsAsNonvoter := slices.Contains(c.Without, rulename.OnlyVotersStand) && s.Joined
	mayCampaign := config.IsVoter(s.ID) || campaignsAsNonvoter
	if !mayCampaign && !c.wasVoter(s) && s.Status.Role != raft.Candidate {
		return Ballot{Text: words.Name(s.ID) + " is not a voter in its configuration, so it starts no election (§6)"}
	}

	candidateEnd := c.Log(s.ID).End()
	for _, id := range filter(config.Members(), config.IsVoter) {
		var v Vote
		switch {
		case slices.Contains(down, id):
			v = refuse("it is down", "down")
		case id == s.ID:
			v = grant("it is the candidate", "the candidate")
		default:
			v = VoteOn(c.Log(id).End(), candidateEnd, c.Without)
		}
		v.Server = id
		b.Votes = append(b.Votes, v)
		if v.Granted {
			b.Granted = append(b.Granted, id)
		}
	}

	// In joint consensus, the candidate needs a majority of the new voters and one of the old (§6).
	b.Wins = mayCampaign
	b.Open = true
	b.Text = words.Name(s.ID) + " gets"
	for i, voters := range [][]raft.ID{config.Voters, config.Outgoing} {
		isOld := i > 0
		ignored := isOld && slices.Contains(c.Without, rulename.BothMajorities)
		if len(voters) == 0 || ignored {
			break
		}
		if isOld {
			b.Text += "; in the old configuration, it gets"
		}

		need := raft.Quorum(len(voters))
		if slices.Contains(c.Without, rulename.MajorityToWin) {
			need = max(len(voters)/2, 1)
		}
		got := filter(voters, func(id raft.ID) bool { return slices.Contains(b.Granted, id) })
		possible := filter(voters, func(id raft.ID) bool { return slices.Contains(got, id) || mayHaveVoted(c.server(id), s) })
		b.Wins = b.Wins && len(got) >= need
		b.Open = b.Open && len(possible) >= need
		b.Text += fmt.Sprintf(" %d of %s and needs %d", len(got), words.Count(len(voters), "vote"), need)
	}
	if !mayCampaign {
		b.Text += "; it is not a voter now"
	}
	return b
}

// wasVoter reports whether an earlier configuration of a server may list it as a voter. It then
// campaigns until it knows that the change is committed, and again after a restart.
func (c *Cluster) wasVoter(s *Server) bool {
	listsAsVoter := func(e raft.Entry) bool {
		if e.Kind != raft.EntryConfig {
			return false
		}
		config, err := raft.DecodeConfig(e.Data)
		return err == nil && config.IsVoter(s.ID)
	}
	for i := s.base() + 1; i <= s.Stored; i++ {
		if listsAsVoter(*s.Disk.Entry(i)) {
			return true
		}
	}

	isFounder := int(s.ID) <= c.Founders
	inSnapshot := s.Snapshot != nil && s.Snapshot.Config.IsVoter(s.ID)
	mayListAsVoter := func(sv raft.Save) bool { return sv.Snapshot != nil || slices.ContainsFunc(sv.Entries, listsAsVoter) }
	return isFounder || inSnapshot || slices.ContainsFunc(s.Saves, mayListAsVoter)
}

// mayHaveVoted reports whether a vote from the past may still count for a candidate. A voter in a later
// term has forgotten its vote in the candidate's term, and its reply may still be on the way.
func mayHaveVoted(voter, candidate *Server) bool {
	term := candidate.Status.Term
	campaigns := candidate.Up && candidate.Status.Role == raft.Candidate
	hasVoted := voter.Status.Term == term && voter.Status.Vote == candidate.ID
	return campaigns && (hasVoted || voter.Status.Term > term)
}

// BallotDoubt returns the reason why a server may win although its ballot fails, or "".
func (c *Cluster) BallotDoubt(id raft.ID) string {
	if c.configsApplyLate() {
		return "this Raft can change its configuration without a new entry"
	}
	if c.Judge.BrokenAssumptions() == "" || c.server(id).Status.Role == raft.Candidate {
		return c.Doubt()
	}
	// Voters compare logs also after a loss of data. But a server that has lost its term may
	// repeat it, and count the votes for its first candidacy.
	for payload := range c.Undelivered {
		switch payload.(type) {
		case *raft.AppendEntries, *raft.AppendEntriesReply, *raft.InstallSnapshot, *raft.InstallSnapshotReply,
			*raft.PreVote, *raft.PreVoteReply, *raft.TimeoutNow:
		case raft.Message: // a vote, a request for one, or a type of another Raft
			return c.Doubt()
		}
	}
	return c.CodeDoubt
}

// CompareLogs applies the election restriction (§5.4.1) to the ends of two logs. off lists the rules
// that are off.
func CompareLogs(voter, candidate Position, off []string) (granted bool, reason string) {
	v := VoteOn(voter, candidate, off)
	return v.Granted, v.Reason
}

func grant(reason, brief string) Vote  { return Vote{Granted: true, Reason: reason, Brief: brief} }
func refuse(reason, brief string) Vote { return Vote{Reason: reason, Brief: brief} }

// VoteOn returns the result of CompareLogs as a vote without its server.
func VoteOn(voter, candidate Position, off []string) Vote {
	// tie and briefTie begin the reason if the lengths decide.
	tie, briefTie := "its last entry has the same term", "same term, "
	switch {
	case slices.Contains(off, rulename.ElectionRestriction):
		return grant("the election restriction is off", "the rule is off")
	case voter.Index == 0:
		return grant("its log is empty", "empty log")
	case candidate.Index == 0:
		return refuse("it has entries, and the candidate has none", "it has entries")
	case slices.Contains(off, rulename.CompareLastTerms):
		tie, briefTie = "terms are not compared", ""
	case voter.Term > candidate.Term:
		terms := fmt.Sprintf("%d > %d", voter.Term, candidate.Term)
		return refuse("its log ends in a later term ("+terms+")", "last term "+terms)
	case voter.Term < candidate.Term:
		terms := fmt.Sprintf("%d < %d", voter.Term, candidate.Term)
		return grant("its log ends in an earlier term ("+terms+")", "last term "+terms)
	}

	switch {
	case voter.Index > candidate.Index:
		lengths := fmt.Sprintf("%d > %d", voter.Index, candidate.Index)
		return refuse(tie+", and its log is longer ("+lengths+")", briefTie+"longer")
	case voter.Index < candidate.Index:
		lengths := fmt.Sprintf("%d < %d", voter.Index, candidate.Index)
		return grant(tie+", and its log is shorter ("+lengths+")", briefTie+"shorter")
	}
	return grant(tie+", and its log has the same length", briefTie+"as long")
}
