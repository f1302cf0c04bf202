package voice

import (
	"slices"

	"raftarium/internal/rulename"
	"raftarium/internal/words"
	"raftarium/netsim/cluster"
	"raftarium/netsim/cluster/script"
	"raftarium/raft"
	"raftarium/viz/internal/caption/diagnosis"
	"raftarium/viz/internal/caption/voice/internal/query"
	"raftarium/viz/internal/facts"
	"raftarium/viz/internal/names"
	"raftarium/viz/internal/rule"
)

// This file holds the captions for elections: candidacies, split votes, wins and step-downs.
//
// Any reason given must be certain. For example, a split vote is only reported once no votes are in flight and no
// candidate can get a majority.

// tellElection announces that s has started a pre-vote or become a candidate.
func tellElection(run *diagnosis.Run, n *cluster.Note, s *cluster.ServerView) fact {
	if n.Because == cluster.BecausePreVoteFailed {
		return fact{} // this would repeat the first pre-vote's caption
	}
	id := s.ID
	term := n.Term // the term that s wants to lead
	if n.Says == cluster.SaysPreVote {
		term++
	}

	reach := run.Reach(s)
	// The caption cites the count in reach, so it must agree with Quorum. Recordings don't show cut links, so they get
	// the ordinary caption.
	if !s.Quorum && !diagnosis.IsMajority(reach.TwoWay, reach.Voters.Size) && facts.CoversFaults(run.View) {
		return tellElectionInMinority(run, s, term, reach)
	}
	if s.DiskFull || run.HasSlowDisk(s) {
		return fact{} // s can't request votes until it has saved its own
	}

	// tellLaggingCandidate reports this election one message later. A challenge to a leader can't wait that long,
	// because the leader's step-down would come first.
	challengesLeader := run.Leader() != nil
	if query.LagsTooFarToWin(run, s) && !challengesLeader {
		f := newsFact(rankSilent, topic{kind: topicElection, term: term}, electionWording(run, n, s, term))
		return f.aboutServer(id).trueWhile(func(run *diagnosis.Run) bool { return isCampaigning(run, id, term) })
	}

	// The next two facts stay until someone wins. They also end if the cluster becomes blocked, or they would hide the
	// blocker forever.
	if n.Because == cluster.BecauseElectionFailed && !challengesLeader {
		failed := term - 1
		text := compose("%v did not win a majority in term %v, so it tries again after its random timeout.", id, failed)
		if n.Says == cluster.SaysPreVote { // it stays in its term, so late votes still count
			text = compose("%v's timer ran out before it had a majority in term %v, so it starts a pre-vote for term %v.", id, failed, term)
		}
		return newsFact(rankMajor, splitVoteTopic, text).aboutServer(id).withDisplay(displayUntilFalse).trueWhile(func(run *diagnosis.Run) bool {
			s := run.Server(id)
			return s != nil && s.Up && s.Quorum && !query.HasLeaderSince(run, failed) && !run.IsBlocked()
		})
	}

	importance := rankMajor
	if query.IsCutOff(run, run.Leader()) { // the cut-off leader's caption already covers this election
		importance = rankSilent
	}
	f := newsFact(importance, topic{kind: topicElection, term: term}, electionWording(run, n, s, term))
	return f.aboutServer(id).withDisplay(displayUntilFalse).trueWhile(func(run *diagnosis.Run) bool {
		// Check isCampaigning first: it's false if the server has left, when run.Server returns nil.
		return isCampaigning(run, id, term) && !run.IsBlocked() && !run.Server(id).DiskFull
	})
}

// tellElectionInMinority is like tellElection, for a server that can't reach a majority and so can't win.
func tellElectionInMinority(run *diagnosis.Run, s *cluster.ServerView, term raft.Term, reach diagnosis.Reach) fact {
	if s.Standing == cluster.Outside {
		return fact{} // s is counting voters from an obsolete configuration
	}
	importance := rankMinor
	if leader := run.Leader(); (leader == nil || query.IsCutOff(run, leader)) && !run.IsBlocked() { // the majority's election matters more
		importance = rankSilent
	}

	id := s.ID
	text := compose("%v tries to become leader, but %v.", id, reachesOnly(reach))
	return newsFact(importance, topic{kind: topicMinority}, text).aboutMinority(id).trueWhile(func(run *diagnosis.Run) bool {
		s := run.Server(id)
		// The sentence names no term, so it also covers the server's next attempts.
		stillTries := s != nil && (isCampaigning(run, id, term) || isCampaigning(run, id, s.Raft.Term))
		return stillTries && run.Reach(s) == reach && !run.LosesEverything()
	})
}

func electionWording(run *diagnosis.Run, n *cluster.Note, s *cluster.ServerView, term raft.Term) phrase {
	asked := "the other servers"
	if len(run.Voters(s)) != len(run.Servers) { // learners aren't asked
		asked = "the other voters"
	}
	switch {
	case n.Says == cluster.SaysPreVote: // a pre-vote is over too quickly, so this also covers the election
		return compose("%v's timer runs out. To lead term %v, it must win a pre-vote, and then the election.", s.ID, term)
	case query.HasMissedItsRemoval(run, s):
		return compose("%v was removed, but does not know it. It asks for votes in term %v.", s.ID, term)
	case n.Because == cluster.BecauseNoLeader:
		return compose("%v's timer runs out, so it asks for votes in term %v.", s.ID, term)
	}
	return compose("%v asks %v for their votes in term %v.", s.ID, asked, term)
}

// tellDecisiveElection announces the latest election that could give the cluster the working leader it lacks. It
// returns the zero fact unless votes are pending.
func tellDecisiveElection(run *diagnosis.Run, notes noteList) fact {
	leader := run.Leader()
	// In a stall, the caption explains the wait instead of yet another election.
	hasUsableLeader := leader != nil && !query.IsCutOff(run, leader)
	if hasUsableLeader || !query.ElectionIsRunning(run) || run.IsStalled() {
		return fact{}
	}

	for i := range slices.Backward(notes) {
		n := &notes[i]
		isOver := n.Says == cluster.SaysWin // earlier elections have been decided
		if isOver || run.Now.Sub(n.At) > query.NewsLifetime {
			break
		}
		s := run.Server(n.Server)
		begins := n.Says == cluster.SaysPreVote || n.Says == cluster.SaysCandidacy
		if !begins || s == nil || !s.Quorum || query.LagsTooFarToWin(run, s) {
			continue
		}
		if f := tellElection(run, n, s); f.Text != "" && f.holds(run) {
			f.rank = rankMajor
			f.at = n.At
			return f
		}
	}
	return fact{}
}

// tellLaggingCandidate announces that voters are refusing a candidate because of its log (§5.4.1). It appears once they
// have all answered, while their refusals are still in flight, and stays until some server wins.
func tellLaggingCandidate(run *diagnosis.Run) fact {
	deposesLeader := func(m cluster.MessageView) bool {
		request, ok := m.Payload.(*raft.RequestVote)
		to := run.Server(m.To.Server)
		return ok && to.Leads() && request.Term > to.Raft.Term && !run.IsCut(m.From, m.To)
	}
	if slices.ContainsFunc(run.InFlight, deposesLeader) { // the step-down comes first
		return fact{}
	}

	for i := range run.InFlight {
		m := &run.InFlight[i]
		reply, ok := m.Payload.(*raft.RequestVoteReply)
		s := run.Server(m.To.Server)
		if !ok || reply.Granted || s == nil || reply.Term != s.Raft.Term || !query.LagsTooFarToWin(run, s) {
			continue
		}
		if refusalIsPending(run, s) { // the caption would leave that voter out
			continue
		}
		if refusing := votersRefusingLog(run, s); slices.Contains(refusing, m.From.Server) {
			return tellRefusedLog(s, refusing)
		}
	}
	return fact{}
}

// refusalIsPending reports whether a voter with a more up-to-date log has yet to answer candidate s, because the request
// is still in flight, or because the voter is still saving its term.
func refusalIsPending(run *diagnosis.Run, s *cluster.ServerView) bool {
	return slices.ContainsFunc(run.Voters(s), func(id raft.ID) bool {
		voter := run.Server(id)
		if !run.Connected(s, voter) || voter.DiskFull {
			return false
		}
		savesTerm := voter.Raft.Term == s.Raft.Term && voter.Saved.Term < s.Raft.Term && voter.Writing > 0
		awaitsRequest := slices.ContainsFunc(run.InFlight, func(m cluster.MessageView) bool {
			request, ok := m.Payload.(*raft.RequestVote)
			return ok && request.Term == s.Raft.Term && m.From.Server == s.ID && m.To.Server == id
		})
		return (savesTerm || awaitsRequest) && cluster.CompareLogs(voter, s) > 0
	})
}

// votersRefusingLog returns the voters whose refusals are on their way to candidate s, and have no other reason than
// their more up-to-date logs.
func votersRefusingLog(run *diagnosis.Run, s *cluster.ServerView) (ids []raft.ID) {
	term := s.Raft.Term
	for _, id := range run.Voters(s) {
		voter := run.Server(id)
		if !run.Connected(s, voter) || voter.Raft.Sticky || cluster.CompareLogs(voter, s) <= 0 {
			continue
		}
		hasVoteLeft := facts.CoversField(run.View, "votedFor") && voter.Raft.Term == term && voter.Raft.Vote == raft.None
		hasRefused := slices.ContainsFunc(run.InFlight, func(m cluster.MessageView) bool {
			reply, ok := m.Payload.(*raft.RequestVoteReply)
			return ok && reply.Term == term && m.From.Server == id && m.To.Server == s.ID
		})
		if hasVoteLeft && hasRefused {
			ids = append(ids, id)
		}
	}
	return ids
}

// tellRefusedLog builds tellLaggingCandidate's fact.
func tellRefusedLog(candidate *cluster.ServerView, voters []raft.ID) fact {
	id, term := candidate.ID, candidate.Raft.Term
	refuse := compose("%v %v", list(voters), words.ByCount(len(voters), "refuses", "refuse"))
	const wording = "%v's log is behind, so %v to vote for it."
	f := newsFact(rankMajor, laggingCandidateTopic, compose(wording, id, refuse), compose(wording, id, compose("%v servers refuse", len(voters))))
	return f.aboutServer(id).withDisplay(displayUntilFalse).aboutTerm(term).trueWhile(func(run *diagnosis.Run) bool {
		s := run.Server(id)
		isAhead := func(voter raft.ID) bool {
			return run.Server(voter) != nil && cluster.CompareLogs(run.Server(voter), s) > 0
		}
		isBehind := s != nil && facts.Count(voters, isAhead) == len(voters)
		return isBehind && !query.HasLeaderSince(run, term) && !run.IsBlocked()
	})
}

// describeSplitVote describes an election in which the votes are split so that nobody can win. It appears once all the
// votes are in, and stays until a later election has a winner.
func describeSplitVote(run *diagnosis.Run) fact {
	// Count the candidates in the highest term among the servers that reach a majority.
	var term raft.Term
	candidates := 0
	for i := range run.Servers {
		s := &run.Servers[i]
		if s.Quorum && s.Raft.Term > term {
			term, candidates = s.Raft.Term, 0
		}
		if s.Quorum && s.Raft.Term == term && s.Raft.Role == raft.Candidate {
			candidates++
		}
	}
	// Counting votes proves nothing if the code may break a rule, if a server may have forgotten its vote (as after a
	// wiped disk), or if the voters are changing. In a stall, the caption explains the wait instead.
	votersAreChanging := !run.Settled && len(run.Changes) > 0
	if candidates < 2 || !run.FollowsRaft() || run.BrokenAssumptions || votersAreChanging || run.IsStalled() {
		return fact{}
	}

	// isUndecided also keeps the fact true. The other two conditions only decide when it first appears.
	isUndecided := func(run *diagnosis.Run) bool {
		return !query.HasLeaderSince(run, term) && !run.ElectionBlocker().Exists()
	}
	mayWinNow := func(s cluster.ServerView) bool { return mayWin(run, &s, term, run.Connected) }
	if !isUndecided(run) || query.VotesArePending(run, term) || slices.ContainsFunc(run.Servers, mayWinNow) {
		return fact{}
	}

	// A voter that is down or cut off may still vote after a restart or a heal.
	reachesAll := func(_, _ *cluster.ServerView) bool { return true }
	winsAfterRepair := slices.ContainsFunc(run.Servers, func(s cluster.ServerView) bool { return mayWin(run, &s, term, reachesAll) })
	count := names.OpeningNumber(candidates)
	next := "Random timeouts decide who tries next"
	if run.Timing.ElectionMin == run.Timing.ElectionMax {
		next = "Their timeouts aren't random"
	}
	text := compose("%v candidates split the votes of term %v, so none can win it. %v.", count, term, next)
	if winsAfterRepair {
		text = compose("%v candidates split the available votes of term %v. %v.", count, term, next)
	}
	f := newsFact(rankMajor, splitVoteTopic, text).withTone(Warning).withDisplay(displayUntilFalse).aboutTerm(term)
	return f.dependsOn(term, candidates, winsAfterRepair).trueWhile(isUndecided)
}

// mayWin reports whether s has, or could still get, a majority of the votes in term. It counts voters in later terms,
// because their vote in this one is unknown, and undecided voters that s can reach.
func mayWin(run *diagnosis.Run, s *cluster.ServerView, term raft.Term, reaches func(s, voter *cluster.ServerView) bool) bool {
	voters := run.Voters(s)
	votes := facts.Count(voters, func(id raft.ID) bool {
		voter := run.Server(id)
		switch {
		case voter == nil || voter.Raft.Term > term:
			return true
		case voter.Raft.Term == term && voter.Raft.Vote != raft.None:
			return voter.Raft.Vote == s.ID
		}
		return reaches(s, voter)
	})
	return diagnosis.IsMajority(votes, len(voters))
}

// isCampaigning reports whether a server is requesting votes or pre-votes for a term that has no leader yet.
func isCampaigning(run *diagnosis.Run, id raft.ID, term raft.Term) bool {
	s := run.Server(id)
	if s == nil || !facts.IsRunning(s) || query.HasLeaderSince(run, term) {
		return false
	}
	inPreVote := len(s.Raft.PreVotes) > 0 && s.Raft.Term+1 == term
	inElection := s.Raft.Role == raft.Candidate && s.Raft.Term == term
	return inPreVote || inElection
}

// tellWin announces the election win in notes[i]. With explainsNoOp, the first leader's win also says what a no-op is.
func tellWin(run *diagnosis.Run, notes noteList, i int, explainsNoOp bool) fact {
	n := &notes[i]
	id, term := n.Server, n.Term
	t := topic{kind: topicWin, event: n.ID, server: n.Server}
	unchallenged := func(run *diagnosis.Run) bool { return leadsUnchallenged(run, id, term) }
	wins := compose("%v wins term %v", id, term)

	// Leaders of earlier terms may still believe that they lead.
	old := run.OldLeaders()
	isEarlier := func(other raft.ID) bool { return run.Server(other).Raft.Term < term }
	if len(old) > 0 && facts.Count(old, isEarlier) == len(old) {
		paused, oldTerm := run.Server(old[0]).Paused, run.Server(old[0]).Raft.Term
		f := newsFact(rankMajor, t, winWithStaleLeaders(run, wins, old)).aboutServer(id).withTone(Warning).aboutTerm(term)
		return f.trueWhile(func(run *diagnosis.Run) bool {
			first := run.Server(old[0])
			return unchallenged(run) && slices.Equal(run.OldLeaders(), old) && first.Paused == paused && first.Raft.Term == oldTerm
		})
	}

	// No stale leader is left. Mention one that just stepped down, or else give the vote count.
	text := compose("%v.", wins)
	if down := notes.stepDownJustAfter(i); down != nil {
		text = compose("Two leaders for a moment: %v, just before %v gives up term %v.", wins, down.Server, down.Term)
	} else if down := notes.predecessorsStepDown(i); down != nil {
		text = compose("%v. %v had already stepped down, because it did not hear from a majority.", wins, down.Server)
	} else if votes, voters := winningVotes(run, n); votes > 0 {
		text = compose("%v once it has %v of %v votes.", wins, votes, voters)
		first := run.Server(id).Raft.Entry(1)
		addsFirstNoOp := first != nil && first.Kind == raft.EntryNoOp && first.Term == term
		if explainsNoOp && addsFirstNoOp {
			text = compose("%v with %v of %v votes, and adds a no-op, an empty entry.", wins, votes, voters)
		}
	}
	return newsFact(rankMajor, t, text, compose("%v.", wins)).aboutServer(id).aboutTerm(term).trueWhile(unchallenged)
}

// winWithStaleLeaders phrases a win while other servers still lead earlier terms.
func winWithStaleLeaders(run *diagnosis.Run, wins phrase, old []raft.ID) phrase {
	leaders := compose("%v leaders: %v", names.OpeningNumber(len(old)+1), wins)
	text := compose("%v, but %v do not know it.", leaders, list(old))
	switch {
	case !run.FollowsFigure2(): // a faulty leader may have heard of the new term and ignored it
		text = compose("%v, but %v.", leaders, stillLead(run, old))
	case len(old) == 1:
		text = compose("%v, but %v does not know it.", leaders, old[0])
	}
	return text
}

// winningVotes returns the winner's vote count and the number of voters. votes is 0 if the note doesn't list them, or
// if a single count can't describe the election.
func winningVotes(run *diagnosis.Run, win *cluster.Note) (votes, voters int) {
	s := run.Server(win.Server)
	if len(s.Raft.Config.Outgoing) > 0 || len(run.Changes) > 0 { // joint consensus, or the voters may have changed
		return 0, 0
	}
	if rule.IsOff(run.View, rulename.VotesCountForTheirTerm) { // the winner may have counted votes of earlier terms
		return 0, 0
	}
	all := run.Voters(s)
	return facts.Count(all, func(id raft.ID) bool { return win.Named.Has(script.Endpoint{Server: id}) }), len(all)
}

// leadsUnchallenged reports whether a server leads term and isn't about to be replaced.
func leadsUnchallenged(run *diagnosis.Run, id raft.ID, term raft.Term) bool {
	s := run.Server(id)
	if !diagnosis.LeadsTerm(s, term) {
		return false
	}
	// A leader without a majority is about to be replaced. A recording does not show whether it has one.
	if !s.Quorum && facts.CoversFaults(run.View) {
		return false
	}

	for i := range run.Servers {
		other := &run.Servers[i]
		// A pre-vote does not raise the term yet, but it can succeed if its server reaches a majority.
		challenges := other.Quorum && other.Raft.Term == term && len(other.Raft.PreVotes) > 0
		// A later term is harmless as long as its server is cut off.
		spreadsLaterTerm := other.Raft.Term > term && (other.Quorum || run.LinkWorks(other.ID, id))
		if other.Up && (spreadsLaterTerm || challenges) {
			return false
		}
	}
	return true
}

// tellStepDown announces that a leader has stepped down.
func tellStepDown(run *diagnosis.Run, n *cluster.Note) fact {
	id, t := n.Server, topic{kind: topicStepDown, event: n.ID, server: n.Server}
	f := noteFact(rankMajor, t, n)
	switch n.Because {
	case cluster.BecauseLeaderFound:
		if !rule.IsOff(run.View, rulename.StepDownOnHigherTerm) {
			return fact{} // two leaders in one term are a violation, which has its own caption
		}
		f = newsFact(rankMajor, t, compose("%v gets a message from another leader, %v, and follows it.", id, n.Peer))
	case cluster.BecauseHigherTerm:
		f = newsFact(rankMajor, t, compose("%v hears of term %v, so it steps down.", id, n.Term))
		// If its log conflicts with a committed entry, the new leader is about to overwrite it.
		s, _ := query.ConflictingEntry(run)
		f.precedesOverwrite = s != nil && s.ID == id
	case cluster.BecauseNoQuorum:
		f = newsFact(rankMajor, t, compose("%v has not heard from a majority in time, so it steps down.", id))
	}
	return f.aboutServer(id).trueWhile(func(run *diagnosis.Run) bool { return !run.Server(id).Leads() })
}

// tellUnelectedLeader announces that a leader has moved to a later term without stepping down.
func tellUnelectedLeader(run *diagnosis.Run) fact {
	i := slices.IndexFunc(run.Servers, func(s cluster.ServerView) bool { return query.IsUnelectedLeader(run, &s) })
	if i < 0 {
		return fact{}
	}

	id, term := run.Servers[i].ID, run.Servers[i].Raft.Term
	text := compose("%v moves to term %v, but stays leader, although it wasn't elected in that term.", id, term)
	f := newsFact(rankMajor, topic{kind: topicUnelectedLeader, server: id, term: term}, text)
	return f.aboutServer(id).withTone(Warning).trueWhile(func(run *diagnosis.Run) bool {
		return diagnosis.LeadsTerm(run.Server(id), term)
	})
}

// tellIgnoredVote announces that a vote request was ignored because of leader stickiness: a server stays out of
// elections if it leads, or has recently heard from a leader.
func tellIgnoredVote(n *cluster.Note) fact {
	id, term := n.Server, n.Term
	wasLeader := n.Because == cluster.BecauseLeading
	request := compose("%v's vote request", n.Peer)
	if n.PreVote {
		request = compose("%v's pre-vote request", n.Peer)
	}

	text := compose("%v may have heard from a leader recently, and ignores %v.", id, request)
	// The note names the leader that the server heard from, if known.
	if leader := n.Named.Servers(); len(leader) == 1 {
		text = compose("%v recently heard from a leader, %v, and ignores %v.", id, leader[0], request)
	} else if wasLeader {
		text = compose("%v leads term %v, and ignores %v.", id, term, request)
	}
	return newsFact(rankMinor, topic{kind: topicStickiness}, text).aboutServer(id).trueWhile(func(run *diagnosis.Run) bool {
		s := run.Server(id)
		return s != nil && s.Up && s.Raft.Term == term && s.Leads() == wasLeader
	})
}
