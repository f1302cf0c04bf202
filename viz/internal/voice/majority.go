package voice

import (
	"cmp"
	"slices"

	"raftarium/netsim/cluster"
	"raftarium/raft"
	"raftarium/viz/internal/rule"
)

// This file describes a cluster in which no voter is connected to a majority.

// possibleCandidates returns the voters that are connected to a majority.
func (in *Instant) possibleCandidates() (candidates []*cluster.ServerView) {
	for i := range in.Servers {
		s := &in.Servers[i]
		if mayLead := s.Standing == cluster.Voter || s.Standing == cluster.Leaving; mayLead && s.Quorum {
			candidates = append(candidates, s)
		}
	}
	return candidates
}

// leaderIsBesideThePoint reports whether no voter has a majority, and a sentence about a leader would not
// explain the step against that: the leader is paused, or the step connects only other servers.
func (in *Instant) leaderIsBesideThePoint() bool {
	l := in.Leader()
	if l == nil || l.Quorum || in.Playback != nil || in.hasLaterVoters(l) || len(in.possibleCandidates()) > 0 {
		return false
	}
	return l.Paused || slices.ContainsFunc(in.Servers, func(s cluster.ServerView) bool {
		if !leads(&s) || s.Paused {
			return false
		}
		step := in.quorumRemedy(in.voters(&s))
		return step != NoStep && in.connectedAfter(step, &s, in.voters(&s), exists) == in.reach(&s).twoWay
	})
}

// majorityBeforeLeader describes a missing majority in place of the leader that lacks it.
func (in *Instant) majorityBeforeLeader() fact {
	if !in.leaderIsBesideThePoint() {
		return fact{}
	}
	return in.stall()
}

// missingMajority is electionObstacle if there is no possible candidate. Each wording names the cause
// that the remedy removes.
func (in *Instant) missingMajority() obstacle {
	o := obstacle{remedy: cmp.Or(in.quorumRemedy(in.Config.Voters), in.quorumRemedy(in.Config.Outgoing))}
	voters := in.Config.Voters
	up := count(voters, func(id raft.ID) bool { return in.Server(id) != nil && in.Server(id).Up })
	switch {
	case !slices.ContainsFunc(in.Servers, func(s cluster.ServerView) bool { return s.Up }):
		o.wordings = []phrase{compose("All servers are down.")}
	case len(in.Config.Outgoing) > 0:
		for _, nobody := range in.nobody() {
			o.wordings = append(o.wordings, compose("%v has a majority of both the old and the new voters.", nobody))
		}
	case in.Leader() == nil && !isMajority(up, len(voters)) && in.campaignsInVain():
		fails := compose("With %v of %v up, no candidate gets a majority.", up, in.total(voters))
		o.wordings = []phrase{compose("%v Each timeout raises the term.", fails), fails}
	default:
		o.wordings = in.namingTheCauses(in.missingVotes(up), o.remedy)
	}
	return o
}

// nobody returns the subjects for a sentence about all voters, the longest first.
func (in *Instant) nobody() []phrase {
	short := compose("No server")
	if len(in.Config.Voters) != len(in.Servers) {
		short = compose("No voter")
	}
	if slices.ContainsFunc(in.Servers, func(s cluster.ServerView) bool { return leads(&s) && !s.Paused }) {
		return []phrase{short}
	}
	return []phrase{compose("%v, and none", in.nobodyLeads()), short}
}

// cause is a reason for which votes are missing, with the step that removes it.
type cause struct {
	remedy Step
	voters int    // 0 for cut links
	state  string // of these voters
}

// missingVotes returns the causes of a missing majority. Cuts count only if the running voters would suffice.
func (in *Instant) missingVotes(up int) (causes []cause) {
	voters := in.Config.Voters
	running := count(voters, func(id raft.ID) bool { return isRunning(in.Server(id)) })
	if up < len(voters) {
		causes = append(causes, cause{Restart, len(voters) - up, "down"})
	}
	if running < up {
		causes = append(causes, cause{Resume, up - running, "paused"})
	}
	if isMajority(running, len(voters)) && len(in.Network.Cuts) > 0 {
		causes = append(causes, cause{remedy: Heal})
	}
	return causes
}

// namingTheCauses returns the wordings of a missing majority. The shortest has only the cause of the remedy.
func (in *Instant) namingTheCauses(causes []cause, remedy Step) (wordings []phrase) {
	verb := "reaches"
	for _, id := range in.Config.Voters {
		if s := in.Server(id); isRunning(s) && isMajority(in.reach(s).outgoing, len(in.Config.Voters)) {
			verb = "has two-way links to"
		}
	}
	var lacks phrase
	for _, nobody := range in.nobody() {
		lacks = compose("%v %v a majority", nobody, verb)
		wordings = append(wordings, in.withCauses(lacks, causes))
	}
	return append(wordings, in.withCauses(lacks, slices.DeleteFunc(causes, func(c cause) bool { return c.remedy != remedy })))
}

// withCauses ends a statement with its causes: "2 of 5 servers are down, 1 is paused and links are cut."
func (in *Instant) withCauses(statement phrase, causes []cause) phrase {
	if len(causes) == 0 {
		return compose("%v.", statement)
	}
	var clauses []phrase
	for i, c := range causes {
		are := "are"
		if c.voters == 1 {
			are = "is"
		}
		switch {
		case c.remedy == Heal:
			clauses = append(clauses, compose("links are cut"))
		case i == 0:
			clauses = append(clauses, compose("%v of %v %v %v", c.voters, in.total(in.Config.Voters), are, c.state))
		default:
			clauses = append(clauses, compose("%v %v %v", c.voters, are, c.state))
		}
	}
	return compose("%v: %v.", statement, list(clauses))
}

// campaignsInVain reports whether a voter starts a new term with each timeout, and no vote of a
// crashed server can still help a candidate. With pre-vote, the terms would stay.
func (in *Instant) campaignsInVain() bool {
	isDown := func(id raft.ID) bool { return in.Server(id) == nil || !in.Server(id).Up }
	campaigns := false
	for i := range in.Servers {
		s := &in.Servers[i]
		keepsItsTerm := isRunning(s) && s.Standing != cluster.Voter && s.Election.Running
		if keepsItsTerm || s.Up && slices.ContainsFunc(s.Raft.Votes, isDown) {
			return false
		}
		campaigns = campaigns || isRunning(s) && s.Standing == cluster.Voter && s.Election.Running && !s.DiskFull
	}
	voteOnItsWay := slices.ContainsFunc(in.InFlight, func(m cluster.MessageView) bool {
		_, isVote := m.Payload.(*raft.RequestVoteReply)
		return isVote && isDown(m.From.Server)
	})
	return campaigns && !voteOnItsWay && in.followsRaft() && rule.IsOff(in.View, rule.PreVote)
}
