package hunt

import (
	"slices"
	"time"

	"raftarium/kv"
	"raftarium/netsim"
	"raftarium/netsim/cluster/script"
	"raftarium/raft"
)

// This file draws the recovery at the end of a long run, in which a healthy majority must make progress.
// The recovery of short runs is in recovery.go.

// oldLeaderLatency is the latency of the old leader's messages: see delayLeader.
const oldLeaderLatency = 3 * time.Second

// delayLeader ends the faults early, elects a leader, and delays its messages by 3 s. The other
// servers elect a new leader, and still receive the old messages during the recovery.
func (s *schedule) delayLeader() {
	for _, repair := range []script.Action{
		script.Heal{}, script.Loss{}, script.Disk{Write: s.cfg.Disk}, script.Free{Servers: all}, script.Clock{Servers: all},
		// This differs from the recovery's latency, because only a change resets single links.
		script.Latency{Range: netsim.Range{Min: time.Millisecond, Max: 4 * time.Millisecond}},
		script.Resume{Servers: all}, script.Restart{Servers: all},
	} {
		s.addAtAnyTime(s.end, repair)
	}

	at := s.end
	s.end += oldLeaderLatency
	oldLeader := s.server()
	s.add(at+10*time.Millisecond, script.Timeout{Servers: only(oldLeader)})
	for id := range raft.ID(s.cfg.Servers) {
		if id+1 != oldLeader {
			s.add(at+60*time.Millisecond, script.Latency{From: endpoint(oldLeader), To: endpoint(id + 1), Range: netsim.Exactly(oldLeaderLatency)})
		}
	}
}

// recovery heals a random majority, and crashes, pauses or cuts off the other servers. Most runs then add
// one more difficulty that a correct Raft overcomes. leaderIsDelayed says that delayLeader has run.
func (s *schedule) recovery(leaderIsDelayed bool) {
	n := s.cfg.Servers
	order := s.shuffledServers()
	ending := s.below(12)    // selects the difficulty: see the switch at the end
	if s.changesMembership { // the configuration is unknown, so heal all servers
		ending = 0
	}
	minority := order[:s.below(n-raft.Quorum(n)+1)]
	if s.oneIn(3) || ending < 5 { // these endings choose their own faulty servers
		minority = nil
	}
	slices.Sort(minority)

	actions := []script.Action{
		script.Heal{}, script.Loss{}, script.Duplicate{}, script.Reorder{},
		// Progress needs election timeouts well above the latency (§5.6).
		script.Latency{Range: netsim.Range{Min: time.Millisecond, Max: 5 * time.Millisecond}},
		script.Disk{Write: s.cfg.Disk}, script.Free{Servers: all}, script.Clock{Servers: all},
		script.Resume{Servers: all}, script.Restart{Servers: all},
	}
	if len(s.disabledRules) > 0 {
		actions = append(actions, script.With{Rules: s.disabledRules})
	}
	if leaderIsDelayed && n > 1 {
		// Crash the leader, so that only the old leader's heartbeats arrive.
		minority = nil
		actions = append(actions, script.Crash{Servers: currentLeader})
	}
	if len(minority) > 0 {
		t := only(minority...)
		actions = append(actions, pick[script.Action](s.dice, script.Crash{Servers: t}, s.cutOff(minority), script.Pause{Servers: t}))
	}
	for _, a := range actions {
		s.addAtAnyTime(s.end, a)
	}

	if leaderIsDelayed {
		if s.changesMembership {
			// Without this leader, a majority may need the server with the slow links. That
			// server receives delayed heartbeats for 3 s and rejects candidates until then.
			s.addToRecovery(500*time.Millisecond, script.Restart{Servers: all})
		}
		return
	}
	if s.changesMembership {
		s.promoteDuringRecovery()
		return
	}

	switch ending {
	case 0, 1, 2:
		s.leaveOnePossibleLeader()
	case 3, 4:
		if n > 1 {
			s.abortedTransfer(order[0])
		}
	case 5, 6:
		s.crashIdleLeader(minority)
	case 7, 8, 9:
		s.splitVotes(minority)
	}
}

// abortedTransfer starts a leadership transfer and isolates its target, so the leader must abort it.
func (s *schedule) abortedTransfer(to raft.ID) {
	const at = 500 * time.Millisecond // there is a leader by then
	s.addToRecovery(at, script.Transfer{To: to})
	s.addToRecovery(at, script.Isolate{Servers: only(to)})
}

// splitVotes lets all servers of the majority time out together.
func (s *schedule) splitVotes(minority []raft.ID) {
	var majority script.Target
	for id := range raft.ID(s.cfg.Servers) {
		if !slices.Contains(minority, id+1) {
			majority.IDs = append(majority.IDs, id+1)
		}
	}
	if s.oneIn(2) { // restart them first, because a leader has no election timer
		s.addToRecovery(0, script.Crash{Servers: majority})
		s.addToRecovery(0, script.Restart{Servers: majority})
	}
	s.addToRecovery(time.Microsecond, script.Timeout{Servers: majority})
}

// addToRecovery adds an action to the recovery.
func (s *schedule) addToRecovery(after time.Duration, a script.Action) {
	s.addAtAnyTime(s.end+after, a)
}

// leaveOnePossibleLeader leaves a majority in which only one server has the newest entries and can win. Its
// clock is slow. The failing elections of the others must not keep resetting its timer.
func (s *schedule) leaveOnePossibleLeader() {
	n := s.cfg.Servers
	if n < 3 || s.readsByLease() {
		return
	}
	oldLeader := s.server()
	upToDate := oldLeader%raft.ID(n) + 1

	// A leader is elected, and then replicates entries to only one follower.
	at := 10 * time.Millisecond
	s.addToRecovery(at, script.Timeout{Servers: only(oldLeader)})
	at += 60 * time.Millisecond
	s.addToRecovery(at, script.Isolate{Servers: only(oldLeader, upToDate)})

	// The leader and further servers crash, so that a bare majority remains.
	at += s.between(10*time.Millisecond, 50*time.Millisecond)
	crashed := only(oldLeader)
	for id := upToDate; len(crashed.IDs) < n-raft.Quorum(n); {
		id = id%raft.ID(n) + 1
		crashed.IDs = append(crashed.IDs, id)
	}
	s.addToRecovery(at, script.Crash{Servers: crashed})
	s.addToRecovery(at, script.Heal{})
	s.addToRecovery(at, script.Clock{Servers: only(upToDate), Drift: -netsim.Drift(netsim.Percent(30))})
}

// crashIdleLeader stops the workload and crashes the leader before its followers learn the last commit
// index. The next leader must commit those entries without new requests.
func (s *schedule) crashIdleLeader(minority []raft.ID) {
	at := 2 * s.cfg.Timing.ElectionMax // time enough for an election
	s.addToRecovery(at, script.Load{Workload: script.NoWorkload})
	at += s.between(0, s.cfg.Timing.Heartbeat)
	s.addToRecovery(at, script.Crash{Servers: currentLeader})
	if len(minority)+1 > s.cfg.Servers-raft.Quorum(s.cfg.Servers) {
		// No majority would remain.
		at += time.Millisecond
		s.addToRecovery(at, script.Restart{Servers: all})
		s.addToRecovery(at, script.Resume{Servers: all})
		s.addToRecovery(at, script.Heal{})
	}
}

// cutOff cuts servers off from all others and from the clients.
func (s *schedule) cutOff(minority []raft.ID) script.Action {
	var groups [2][]script.Endpoint
	for id := range raft.ID(s.cfg.Servers) {
		side := 1
		if slices.Contains(minority, id+1) {
			side = 0
		}
		groups[side] = append(groups[side], endpoint(id+1))
	}
	for id := range s.cfg.Clients {
		groups[1] = append(groups[1], script.Endpoint{Client: kv.ClientID(id + 1)})
	}
	return script.Partition{Groups: groups[:]}
}
