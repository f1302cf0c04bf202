package voice

import (
	"slices"

	"raftarium/internal/words"
	"raftarium/kv"
	"raftarium/netsim/cluster"
	"raftarium/netsim/cluster/script"
	"raftarium/raft"
	"raftarium/viz/internal/caption/diagnosis"
	"raftarium/viz/internal/caption/voice/internal/query"
	"raftarium/viz/internal/facts"
)

// This file holds the captions for partitions that cut off the leader, make three or more sides, or only move clients.
// If the user drags a client across, the caption says "C1 is now on the side of S1 and S2" instead of describing the
// whole partition again.
//
// A "side" is one group in a partition. A client's side is the set of servers that it can reach.

// tellCutOffLeader announces that a partition has cut off the leader. It stays until another server leads, while its
// second sentence tracks the election on the other side.
func tellCutOffLeader(run *diagnosis.Run, leader *cluster.ServerView) fact {
	id := leader.ID
	reach := run.Reach(leader)
	reached := query.ReachedVoters(run, leader)
	reaches := compose("%v now %v %v.", id, reachVerb(reach), reachedVotersPhrase(run, reach, reached))
	wordings := []phrase{reaches}
	if reach.Outgoing == reach.TwoWay { // no heartbeats get through on one-way links
		wordings = slices.Insert(wordings, 0, compose("%v The others miss its heartbeats.", reaches))
	}
	beforeElection := newsFact(rankMajor, actionTopic, wordings...).aboutMinority(id).withDisplay(displayUntilFalse)

	f := beforeElection
	f.rebuild = func(run *diagnosis.Run) fact {
		campaign, first := majorityCampaign(run)
		if first == raft.None {
			return beforeElection
		}
		return newsFact(rankMajor, actionTopic, compose("%v %v", reaches, campaign)).aboutServer(first).withDisplay(displayUntilFalse)
	}
	return f.trueWhile(func(run *diagnosis.Run) bool {
		leader := run.Leader()
		return query.IsCutOff(run, leader) && leader.ID == id && run.Reach(leader) == reach && slices.Equal(query.ReachedVoters(run, leader), reached)
	})
}

// majorityCampaign names the servers on the majority side that are requesting votes or, failing that, pre-votes. It
// also returns the first of them, or None. The sentence is short because an election lasts only one round trip.
func majorityCampaign(run *diagnosis.Run) (_ phrase, first raft.ID) {
	inMajority := func(s *cluster.ServerView) bool { return s.Quorum && facts.IsRunning(s) }
	wanted := "votes"
	askers := run.ServersWhere(func(s *cluster.ServerView) bool { return inMajority(s) && s.Raft.Role == raft.Candidate })
	if len(askers) == 0 {
		wanted = "pre-votes"
		askers = run.ServersWhere(func(s *cluster.ServerView) bool { return inMajority(s) && len(s.Raft.PreVotes) > 0 })
	}

	switch len(askers) {
	case 0:
		return phrase{}, raft.None
	case 1:
		return compose("%v asks for %v.", askers[0], wanted), askers[0]
	}
	return compose("%v ask for %v.", list(askers), wanted), askers[0]
}

// reachedVotersPhrase names the other voters that a minority leader can reach. It gives a count instead if there are
// many, or if not all servers are voters.
func reachedVotersPhrase(run *diagnosis.Run, r diagnosis.Reach, others []raft.ID) phrase {
	const maxNames = 3
	switch {
	case len(others) > maxNames || r.Voters.Size != len(run.Servers):
		return compose("only %v of %v", r.TwoWay, voterTotal(r.Voters))
	case len(others) == 0:
		return compose("no other server")
	}
	return compose("only %v", list(others))
}

// tellSides announces a partition that puts the servers on three or more sides: "A partition leaves S1, S4 and S5
// together. S2 and S3 are each alone." It returns fallback if there are fewer sides, or if the caption would be too long.
func tellSides(run *diagnosis.Run, fallback fact) fact {
	sides := serverSides(run)
	if len(sides) < 3 {
		return fallback
	}

	var together phrase
	var alone []raft.ID
	for _, side := range sides {
		switch {
		case len(side) == 1:
			alone = append(alone, side[0])
		case together.text == "":
			together = compose("%v together", list(side))
		default:
			together = compose("%v, and %v together", together, list(side))
		}
	}

	text := compose("A partition leaves %v.", together)
	switch {
	case together.text == "":
		text = compose("A partition leaves every server alone.")
	case len(alone) == 1:
		text = compose("%v %v is alone.", text, alone[0])
	case len(alone) > 1:
		text = compose("%v %v are each alone.", text, list(alone))
	}
	if text.length() > MaxCaptionLength {
		return fallback
	}
	return newsFact(rankMajor, actionTopic, text).trueWhile(func(run *diagnosis.Run) bool {
		return slices.EqualFunc(serverSides(run), sides, slices.Equal)
	})
}

// serverSides groups the servers by their side of a partition.
func serverSides(run *diagnosis.Run) (sides [][]raft.ID) {
	for i := range run.Servers {
		id := run.Servers[i].ID
		k := slices.IndexFunc(sides, func(side []raft.ID) bool { return run.LinkWorks(side[0], id) })
		if k < 0 {
			sides = append(sides, []raft.ID{id})
		} else {
			sides[k] = append(sides[k], id)
		}
	}
	return sides
}

// tellWaitAfterPartition announces that Auto has paused so that the user can send a request.
func tellWaitAfterPartition(run *diagnosis.Run) fact {
	const waits = "The run is paused."
	f := newsFact(rankMajor, actionTopic, compose("The network is partitioned. %v", waits))
	if leader := run.Leader(); query.IsCutOff(run, leader) {
		cutOff := tellCutOffLeader(run, leader).wordings // the last one is the shortest
		f = newsFact(rankMajor, actionTopic, compose("%v %v", cutOff[len(cutOff)-1], waits)).aboutServer(leader.ID)
	}
	f.announcesWait = true
	return f
}

// movedClients returns the clients moved by the partition in n, or nil if it also separates servers. last is
// History.partitions.
func movedClients(run *diagnosis.Run, n *cluster.Note, last []script.Partition) (moved []kv.ClientID) {
	// If the last two actions are partitions, compare them directly. The cuts' timestamps won't do, because actions
	// taken while paused all have the same time.
	if len(last) == 2 && run.LastActionAt == n.At {
		newest, previous := last[0], last[1]
		return movedBetween(run, previous, newest)
	}

	// Otherwise, look at the links that were cut at the time of the note.
	for _, c := range run.Network.Cuts {
		if c.Since != n.At {
			continue // cut by an earlier action
		}
		if c.From.Client == 0 && c.To.Client == 0 {
			return nil // the partition separates two servers
		}
		if c.From.Client != 0 && !slices.Contains(moved, c.From.Client) {
			moved = append(moved, c.From.Client)
		}
	}
	return moved
}

// movedBetween returns the clients that changed sides between two partitions, or nil if any server did.
func movedBetween(run *diagnosis.Run, before, after script.Partition) (moved []kv.ClientID) {
	// keepsServers reports whether e is grouped with the same servers in both partitions.
	keepsServers := func(e script.Endpoint) bool {
		return !slices.ContainsFunc(run.Servers, func(s cluster.ServerView) bool {
			wasTogether := before.GroupOf(e) == before.GroupOf(script.Endpoint{Server: s.ID})
			return wasTogether != (after.GroupOf(e) == after.GroupOf(script.Endpoint{Server: s.ID}))
		})
	}

	for i := range run.Servers {
		if !keepsServers(script.Endpoint{Server: run.Servers[i].ID}) {
			return nil
		}
	}

	for i := range run.Clients {
		c := script.Endpoint{Client: run.Clients[i].ID}
		isNamed := after.GroupOf(c) >= 0
		wasNamed := before.GroupOf(c) >= 0
		// A partition needn't list every client. A newly listed client counts as moved.
		if isNamed && (!wasNamed || !keepsServers(c)) {
			moved = append(moved, c.Client)
		}
	}
	return moved
}

func serversReachedBy(run *diagnosis.Run, c kv.ClientID) []raft.ID {
	return run.ServersWhere(func(s *cluster.ServerView) bool { return run.ClientReaches(c, s.ID) })
}

// tellNewSide announces which side the clients are now on, and expires when any of them moves. It returns fallback if
// they're on different sides or the caption would be too long.
func tellNewSide(run *diagnosis.Run, clients []kv.ClientID, fallback fact) fact {
	side := serversReachedBy(run, clients[0])
	areTogether := func(run *diagnosis.Run) bool {
		return !slices.ContainsFunc(clients, func(c kv.ClientID) bool { return !slices.Equal(serversReachedBy(run, c), side) })
	}
	if !areTogether(run) {
		return fallback
	}

	are := compose("%v %v", list(clients), words.ByCount(len(clients), "is", "are"))
	text := compose("%v now on the side of %v.", are, list(side))
	if len(side) == 0 {
		text = compose("%v now cut off from all servers.", are)
	}
	if text.length() > MaxCaptionLength {
		return fallback
	}
	return newsFact(rankMajor, actionTopic, text).trueWhile(areTogether)
}
