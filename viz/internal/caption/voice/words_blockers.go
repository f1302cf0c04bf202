package voice

import (
	"slices"

	"raftarium/internal/words"
	"raftarium/netsim"
	"raftarium/netsim/cluster"
	"raftarium/raft"
	"raftarium/viz/internal/caption/diagnosis"
)

// This file holds the captions for the blockers that package diagnosis finds: "S1 still leads term 2, but it reaches
// only 2 of 5 servers." Where a function returns several wordings, the longest comes first, and the caption uses the
// first that fits.

// describeBlocker explains why the leader can't commit, or why the cluster can't elect one. It applies whenever a
// blocker is known, even if no client is waiting.
func describeBlocker(run *diagnosis.Run) fact {
	b := run.Blocker()
	switch {
	case !b.Exists():
		return fact{}
	case b.Leader == raft.None: // elections are blocked
		f := stateFact(failingElections(run, b)...)
		return f.dependsOn(b, run.Leader() == nil, hasRunningLeader(run), len(run.Servers), len(run.Config.Voters))
	case b.Kind == diagnosis.PausedLeader:
		return stateFact(compose("%v leads term %v, but it is paused and sends no heartbeats.", b.Leader, b.Term)).aboutServer(b.Leader).dependsOn(b)
	default:
		return stateFact(compose("%v still leads term %v, but %v.", b.Leader, b.Term, blockerClause(b))).aboutServer(b.Leader).dependsOn(b)
	}
}

// blockerClause describes b in a clause. It's empty for the kinds that describeBlocker and failingElections phrase
// themselves.
func blockerClause(b diagnosis.Blocker) phrase {
	switch b.Kind {
	case diagnosis.Loss:
		if b.Loss >= netsim.Always {
			return compose("the network loses every message")
		}
		return compose("the network loses %v of all messages", b.Loss)
	case diagnosis.FullDisks:
		return compose("too many disks are full")
	case diagnosis.MinorityLeader:
		return reachesOnly(b.Reach)
	case diagnosis.SlowHeartbeats:
		if b.Server != raft.None {
			return compose("its heartbeats take at least %v ms to reach %v", b.Delay.Milliseconds(), b.Server)
		}
		return compose("its heartbeats take at least %v ms to arrive", b.Delay.Milliseconds())
	case diagnosis.LaterTerm:
		return compose("%v is already in term %v", b.Server, b.ServerTerm)
	case diagnosis.EqualTimeouts:
		return compose("all election timeouts are equal, so ties are likely")
	}
	return phrase{}
}

// failingElections returns the wordings for blocked elections, longest first.
func failingElections(run *diagnosis.Run, b diagnosis.Blocker) (wordings []phrase) {
	switch b.Kind {
	case diagnosis.AllDown:
		return []phrase{compose("All servers are down.")}
	case diagnosis.NoJointMajority:
		for _, nobody := range noVoterSubjects(run) {
			wordings = append(wordings, compose("%v has a majority of both the old and the new voters.", nobody))
		}
		return wordings
	case diagnosis.NoMajority:
		return missingMajority(run, b)
	case diagnosis.RisingTerms:
		fails := compose("With %v of %v up, no candidate gets a majority.", len(run.Config.Voters)-b.Down, voterTotal(run.Group(run.Config.Voters)))
		return []phrase{compose("%v Each timeout raises the term.", fails), fails}
	case diagnosis.SlowVotes:
		takes, within := b.Delay.Milliseconds(), b.Timeout.Milliseconds()
		return []phrase{
			compose("%v. A vote needs a round trip of about %v ms, but an election times out within %v ms.", nobodyLeads(run), takes, within),
			compose("%v: a vote takes about %v ms, and a timeout at most %v ms.", nobodyLeads(run), takes, within),
		}
	}
	return []phrase{compose("%v, and %v.", nobodyLeads(run), blockerClause(b))}
}

// nobodyLeads returns the start of a sentence about a cluster that needs an election.
func nobodyLeads(run *diagnosis.Run) phrase {
	if run.Leader() != nil { // the leader is paused
		return compose("No running server leads")
	}
	return compose("No server leads")
}

// noVoterSubjects returns openings for a statement that applies to no voter, longest first: "No server leads, and
// none", then "No server".
func noVoterSubjects(run *diagnosis.Run) []phrase {
	short := compose("No server")
	if len(run.Config.Voters) != len(run.Servers) {
		short = compose("No voter")
	}
	if hasRunningLeader(run) {
		return []phrase{short}
	}
	return []phrase{compose("%v, and none", nobodyLeads(run)), short}
}

// hasRunningLeader reports whether any running server believes it is the leader.
func hasRunningLeader(run *diagnosis.Run) bool {
	return slices.ContainsFunc(run.Servers, func(s cluster.ServerView) bool { return s.Leads() && !s.Paused })
}

// missingMajority returns the wordings for a missing majority, with its causes: "2 of 5 servers are down, 1 is paused
// and links are cut."
func missingMajority(run *diagnosis.Run, b diagnosis.Blocker) (wordings []phrase) {
	var causes []phrase
	addVoters := func(n int, state string) {
		if n == 0 {
			return
		}
		are := words.ByCount(n, "is", "are")
		if causes == nil { // only the first cause names the total
			causes = append(causes, compose("%v of %v %v %v", n, voterTotal(run.Group(run.Config.Voters)), are, state))
		} else {
			causes = append(causes, compose("%v %v %v", n, are, state))
		}
	}
	addVoters(b.Down, "down")
	addVoters(b.Paused, "paused")
	if b.Cut {
		causes = append(causes, compose("links are cut"))
	}

	verb := "reaches"
	if b.OneWay {
		verb = "has two-way links to"
	}
	// As a last resort, use the shortest opening and omit the causes.
	var plain phrase
	for _, nobody := range noVoterSubjects(run) {
		plain = compose("%v %v a majority.", nobody, verb)
		if causes != nil {
			wordings = append(wordings, compose("%v %v a majority: %v.", nobody, verb, list(causes)))
		}
	}
	return append(wordings, plain)
}

// voterTotal formats the size of g: "5 servers".
func voterTotal(g diagnosis.Group) phrase {
	formats := [...]string{
		diagnosis.AllServers: "%v servers", diagnosis.SomeServers: "%v voters",
		diagnosis.OldVoters: "the %v old voters", diagnosis.NewVoters: "the %v new voters",
	}
	return compose(formats[g.Kind], g.Size)
}

// reachVerb returns a verb that accurately describes r.TwoWay. "Reaches" isn't always right: after one-way cuts, a
// leader may reach every server and hear from none.
func reachVerb(r diagnosis.Reach) string {
	switch r.TwoWay {
	case r.Outgoing:
		return "reaches"
	case r.Incoming:
		return "hears from"
	}
	return "has two-way links to"
}

// reachesOnly returns a clause for a server without a majority: "it reaches only 2 of 5 servers".
func reachesOnly(r diagnosis.Reach) phrase {
	return compose("it %v only %v of %v", reachVerb(r), r.TwoWay, voterTotal(r.Voters))
}
