package cluster

import (
	"errors"
	"fmt"
	"slices"

	"raftarium/internal/words"
	"raftarium/netsim/cluster/script"
	"raftarium/raft"
)

// assumptionVerbs are the faults outside Raft's model. Random faults and hunts do not use them.
var assumptionVerbs = []verb{fault(planWipe), fault(planForget), fault(planCorrupt)}

func planWipe(sys *system, a script.Wipe) (actionFunc, error) {
	ids, err := resolveTargets(sys, a.Servers, anyServer)
	return func(w *World) string {
		w.forEachTarget(ids, func(s *server) {
			s.disk = disk{}
			w.loseData(s, actionText("%s lost its disk", "%s lost their disks", ids, ""))
		})
		return actionText("%s is down with an empty disk", "%s are down with empty disks", ids, "There is no server")
	}, err
}

func planForget(sys *system, a script.Forget) (actionFunc, error) {
	s := &sys.servers[a.Server-1]
	length := s.disk.log.len()
	if a.Entries > length {
		return nil, fmt.Errorf("%s has only %s on its disk: name at most that many, or use `wipe %[1]s`", s.id, words.Plural(length, "log entry", "log entries"))
	}
	return func(w *World) string {
		s.disk.log.truncate(length - a.Entries)
		lost := fmt.Sprintf("lost its log from index %d on", s.disk.last()+1)
		w.loseData(s, words.Name(s.id)+" "+lost)
		return words.Name(s.id) + " is down and has " + lost
	}, nil
}

// corruptible is a node whose matchIndex and nextIndex for a follower can be overwritten.
type corruptible interface {
	CorruptProgress(follower raft.ID, match, next raft.Index)
}

func planCorrupt(sys *system, a script.Corrupt) (actionFunc, error) {
	leader := sys.servers.leader()
	if leader == nil {
		return nil, fmt.Errorf("there is no leader at %v: wait for an election", sys.sim.Now())
	}
	node, ok := leader.raft.(corruptible)
	if !ok {
		return nil, errors.New("raftarium cannot overwrite this Raft's indexes: your node needs the method CorruptProgress(follower raft.ID, match, next raft.Index)")
	}

	st := leader.readStatus()
	i := slices.IndexFunc(st.Peers, func(p raft.PeerStatus) bool { return p.ID == a.Follower })
	if i < 0 || a.Follower == leader.id {
		return nil, fmt.Errorf("%s is not a follower of the leader %s: name another server", a.Follower, leader.id)
	}

	// The action sets one of the two indices. A new matchIndex also raises nextIndex above it.
	field, highest := "nextIndex", st.Last()+1
	match, next := st.Peers[i].Match, a.Index
	if a.Match {
		field, highest = "matchIndex", st.Last()
		match, next = a.Index, max(st.Peers[i].Next, a.Index+1)
	}
	if a.Index > highest {
		return nil, fmt.Errorf("the log of the leader %s ends at index %d: name a %s up to %d", leader.id, st.Last(), field, highest)
	}

	return func(w *World) (description string) {
		defer w.recoverServer(leader)
		description = fmt.Sprintf("%s's %s for %s was set to %d", words.Name(leader.id), field, words.Name(a.Follower), a.Index)
		w.obs.actsOn([]raft.ID{leader.id})
		w.obs.assumptionBroken()
		w.judge.Corrupted(leader.id, a.Follower, match, description)
		node.CorruptProgress(a.Follower, match, next)
		w.inspect(leader)
		return description
	}, nil
}
