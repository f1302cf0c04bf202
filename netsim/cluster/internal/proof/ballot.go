package proof

import (
	"fmt"
	"slices"
	"strings"

	"raftarium/internal/rulename"
	"raftarium/internal/sliceutil"
	"raftarium/internal/words"
	"raftarium/raft"
)

// Ballot is the result of a hypothetical election in a new term, given the current logs, in which every voter is up and
// replies.
type Ballot struct {
	Votes   []Vote    // one for each voter; nil if the candidate cannot start an election
	Granted []raft.ID // the voters that vote yes
	Wins    bool
	// Open only matters if Wins is false. It means that the server might still win, either with votes that it received
	// earlier or as a former voter that doesn't know it was removed.
	Open bool
	Text string // such as "S2 gets 2 of 5 votes and needs 3"
}

// Ballot works out how the servers would vote for candidate.
func (c *Cluster) Ballot(candidate raft.ID) Ballot { return c.BallotDuring(candidate, Faults{}) }

// BallotDuring is like Ballot, but assumes that the given faults last.
func (c *Cluster) BallotDuring(candidate raft.ID, faults Faults) Ballot {
	if slices.Contains(faults.Down, candidate) {
		return Ballot{Text: c.Labels.Name(candidate) + " is down"}
	}

	s := c.server(candidate)
	config, _ := c.configOf(s)
	campaignsAsNonvoter := slices.Contains(c.Without, rulename.OnlyVotersStand) && s.Joined
	mayCampaign := config.IsVoter(s.ID) || campaignsAsNonvoter
	if !mayCampaign && !s.wasVoter(c.Founders) && s.Status.Role != raft.Candidate {
		return Ballot{Text: c.Labels.Name(s.ID) + " is not a voter in its own configuration, so it doesn't start elections (§6)"}
	}

	b := Ballot{Votes: c.votesFor(s, config, faults)}
	for _, v := range b.Votes {
		if v.Granted {
			b.Granted = append(b.Granted, v.Server)
		}
	}

	var tallies []tally
	for _, voters := range c.electorates(config) {
		tallies = append(tallies, c.countVotes(s, voters, b.Granted))
	}
	b.Wins = mayCampaign && !slices.ContainsFunc(tallies, tally.fallsShort)
	b.Open = !slices.ContainsFunc(tallies, tally.isHopeless)
	b.Text = describeTallies(c.Labels.Name(s.ID), tallies)
	if !mayCampaign {
		b.Text += "; it is not a voter now"
	}
	return b
}

// votesFor returns how each voter in config would vote.
func (c *Cluster) votesFor(candidate *Server, config raft.Config, faults Faults) (votes []Vote) {
	candidateEnd := c.Log(candidate.ID).End()
	for _, id := range sliceutil.Filter(config.Members(), config.IsVoter) {
		var v Vote
		switch {
		case slices.Contains(faults.Down, id):
			v = refuse("it is down", "down")
		case id == candidate.ID:
			v = grant("it is the candidate", "the candidate")
		case faults.Partitioned && (c.IsCut(candidate.ID, id) || c.IsCut(id, candidate.ID)):
			v = refuse("it is cut off from the candidate", "cut off")
		default:
			v = VoteOn(c.Log(id).End(), candidateEnd, c.Without)
		}
		v.Server = id
		votes = append(votes, v)
	}
	return votes
}

// electorates returns the groups that must each give a candidate a majority. In joint consensus, these are the new and
// old voters (§6).
func (c *Cluster) electorates(config raft.Config) [][]raft.ID {
	switch {
	case len(config.Voters) == 0:
		return nil
	case len(config.Outgoing) == 0, slices.Contains(c.Without, rulename.BothMajorities):
		return [][]raft.ID{config.Voters}
	}
	return [][]raft.ID{config.Voters, config.Outgoing}
}

// tally counts the votes in one group of voters.
//
// For example, S1 is a candidate in a three-server cluster. Both other logs are now more up-to-date, but S2 has already
// voted for S1 in this term. needed is 2, granted is 1 and earlier is 1, so the ballot fails but remains Open.
type tally struct {
	voters, needed int
	granted        int // the voters that would vote yes in a new term
	earlier        int // the other voters that may have voted yes in the candidate's current term
}

func (t tally) fallsShort() bool { return t.granted < t.needed }
func (t tally) isHopeless() bool { return t.granted+t.earlier < t.needed }

func (c *Cluster) countVotes(candidate *Server, voters, granted []raft.ID) tally {
	t := tally{voters: len(voters), needed: raft.Quorum(len(voters))}
	if slices.Contains(c.Without, rulename.MajorityToWin) {
		t.needed = max(len(voters)/2, 1)
	}
	for _, id := range voters {
		if slices.Contains(granted, id) {
			t.granted++
		} else if mayHaveVoted(c.server(id), candidate) {
			t.earlier++
		}
	}
	return t
}

func describeTallies(candidate string, tallies []tally) string {
	var counts []string
	for _, t := range tallies {
		counts = append(counts, fmt.Sprintf(" %d of %s and needs %d", t.granted, words.Count(t.voters, "vote"), t.needed))
	}
	return candidate + " gets" + strings.Join(counts, "; in the old configuration, it gets")
}

// BallotDoubt explains why a server might win even though its ballot fails, or returns "".
func (c *Cluster) BallotDoubt(id raft.ID) string {
	if c.configsApplyLate() {
		return "in this Raft, a server's configuration can change while its log stays the same"
	}

	// A fault outside Raft's model, such as a wiped disk, invalidates most proofs, but not a ballot, because voters
	// still compare logs. The exception is an election in progress: a server that has forgotten its term may repeat it,
	// and count votes from its first candidacy.
	isCandidate := c.server(id).Status.Role == raft.Candidate
	if c.Judge.BrokenAssumptions() != "" && !isCandidate && !c.mayHaveVotesInFlight() {
		return c.CodeDoubt // only faulty code could let it win
	}
	return c.Doubt()
}

func (c *Cluster) mayHaveVotesInFlight() bool {
	for payload := range c.Undelivered {
		switch payload.(type) {
		case *raft.AppendEntries, *raft.AppendEntriesReply, *raft.InstallSnapshot, *raft.InstallSnapshotReply,
			*raft.PreVote, *raft.PreVoteReply, *raft.TimeoutNow:
		case raft.Message: // a vote, a vote request, or another Raft's message type
			return true
		}
	}
	return false
}
