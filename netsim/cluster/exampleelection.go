package cluster

import (
	"slices"
	"time"

	"raftarium/internal/words"
	"raftarium/netsim"
	"raftarium/netsim/cluster/internal/proof"
	"raftarium/raft"
)

// Most examples need a certain server to win an election. This file removes the obstacles, and lets that server time
// out first. Each function with a boolean result reports whether it has succeeded.
//
// search.tactics says how strongly this attempt may interfere. A gentle one changes as little as it can, and later ones
// also cut links and slow clocks down. Each measure adds a sentence to the caption, which endCaption then shows.

// elect makes a server win an election with its present log.
func (search *exampleSearch) elect(id raft.ID) bool {
	s := search.session.serverByID(id)
	end := search.session.currentLog(s).End()
	ballot := search.ballot(id)
	if len(search.stayDown) > 0 && !ballot.Wins {
		return false // it lacks a majority without the servers that must not restart
	}
	search.candidate = id
	search.votes = votesIn(&ballot)
	search.explainBallot(id, end, ballot.Granted)

	ready := search.prepare(s)
	if !ready || s.leading() {
		return false
	}
	search.connectVoters(ballot.Granted)

	others := search.serversThat(func(o *server) bool { return o != s })
	slowsClocks := search.tactics.slowClocks && len(others) > 0
	if slowsClocks {
		search.do("clock %s %v", joinIDs(others, " "), netsim.MinDrift)
		search.addToCaption("The other timers are slow.")
	}

	search.endCaption("%s times out and asks for votes.", words.Name(id))
	if won := search.campaign(s, end); !won {
		return false
	}
	if slowsClocks {
		search.do("clock %s 0%%", joinIDs(others, " "))
	}
	search.endCaption("%s has won the election, and leads term %d.", words.Name(id), s.status.Term)
	return true
}

// explainBallot explains which votes a candidate can get with a log that has the given end.
func (search *exampleSearch) explainBallot(id raft.ID, end proof.Position, voters []raft.ID) {
	if end.Index == 0 {
		search.addToCaption("%s has an empty log.", words.Name(id))
	} else {
		search.addToCaption("The log of %s ends with %v.", words.Name(id), end)
	}
	search.endCaption("It can get the %s of %s.", words.ByCount(len(voters), "vote", "votes"), words.Names(voters))
}

// connectVoters restores the links for an election. voters includes the candidate.
func (search *exampleSearch) connectVoters(voters []raft.ID) {
	voters = slices.DeleteFunc(slices.Clone(voters), func(id raft.ID) bool { return !search.session.hasServer(id) })
	nonCandidates := except(search.session.serverIDs(), search.candidate)
	omitsSomeServer := len(voters) <= len(nonCandidates)
	if search.tactics.votersOnly && omitsSomeServer {
		search.do("partition %s", joinIDs(voters, " "))
		search.addToCaption("The links between %s work again.", words.Names(voters))
	} else {
		search.healLinks()
	}
}

// prepare brings the cluster to a state in which all servers are up and answer vote requests.
func (search *exampleSearch) prepare(candidate *server) bool {
	session := search.session
	timing := session.cfg.Timing
	search.endFaults()
	if !search.tactics.gentle {
		search.cutLinks()
	}

	// A crash and a restart turn leaders and paused servers into running followers. The candidate must
	// save its log first.
	mustCrash := func(s *server) bool { return s.leading() || session.sim.Paused(s.node) }
	end := session.currentLog(candidate).End()
	if mustCrash(candidate) {
		search.runUntil(timing.Heartbeat+search.roundTrip(), func() bool { return session.durableLog(candidate).Has(end) })
	}
	search.applyVerb("crash", "%s crashes.", "%s crash.", mustCrash)
	search.restartDown()

	ignoresVoteRequests := func(s *server) bool { return s.up && s.status.Sticky }
	ready := func() bool { return len(search.serversThat(ignoresVoteRequests)) == 0 }
	if !ready() {
		search.addToCaption("After the minimum election timeout, the servers answer vote requests.")
	}
	ok := search.runUntil(2*timing.ElectionMin, ready)

	search.wait(time.Duration(search.tactics.delay) * search.roundTrip())
	return ok
}

// endFaults ends the faults of the network, the clocks and the disks that could spoil an election. A
// gentle attempt leaves their speeds alone.
func (search *exampleSearch) endFaults() {
	session := search.session
	if n := session.sim.Network(); n.Loss > 0 || n.Reorder > 0 {
		search.do("loss 0%%")
		search.do("reorder 0%%")
		search.addToCaption("Random loss and delay end.")
	}

	if !search.tactics.gentle {
		fast := session.cfg.Timing.ElectionMin / 20
		if search.roundTrip() > 10*fast { // about half of the minimum election timeout
			search.do("latency %v", fast)
			search.do("disk %v", fast/10)
			search.addToCaption("Links and disks become fast.")
		}
		hasDrift := func(s server) bool { return !s.offNetwork && session.sim.Clock(s.node) != 0 }
		if slices.ContainsFunc(session.servers, hasDrift) {
			search.do("clock all 0%%")
			search.addToCaption("All clocks run at normal speed.")
		}
	}

	hasFullDisk := func(s *server) bool { return session.sim.Full(s.node) }
	search.applyVerb("free", "The disk of %s has room again.", "The disks of %s have room again.", hasFullDisk)
}

// campaign lets a server time out until it leads. It fails if the end of its log changes before.
func (search *exampleSearch) campaign(s *server, end proof.Position) bool {
	logUnchanged := search.session.currentLog(s).End() == end
	const maxTimeouts = 3 // the first one may only teach it the term of the others
	for try := 0; try < maxTimeouts && logUnchanged && search.session.leader() == nil; try++ {
		if try == 1 {
			search.addToCaption("One timeout was not enough.")
		}
		search.do("timeout %v", s.id)
		logUnchanged = search.awaitLeader(s, end)
	}
	return logUnchanged && s.leading()
}

// awaitLeader runs until some server leads, for at most a pre-vote and a vote. It reports whether the candidate's log
// has had the given end all the time, except as the leader.
func (search *exampleSearch) awaitLeader(candidate *server, end proof.Position) (logUnchanged bool) {
	hasItsLog := func() bool { return candidate.leading() || search.session.currentLog(candidate).End() == end }
	deadline := search.session.Now().Add(2 * search.roundTrip())
	logUnchanged = hasItsLog()
	for search.session.leader() == nil && search.step(deadline) {
		logUnchanged = logUnchanged && hasItsLog()
	}
	return logUnchanged
}
