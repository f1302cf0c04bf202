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
// Each call of pick, oneIn, below, between or server is a random draw. Exams rely on the run of each seed, so
// keep the draws, their order and the times of the existing endings.

// ending is a difficulty during the recovery, which a correct Raft overcomes.
type ending int

const (
	noDifficulty ending = iota
	onePossibleLeader
	abortedTransfer
	idleLeaderCrash
	splitVotes
	promotion // the ending of each run that has changed the membership
)

// endings lists each random ending as often as its share of the runs. Exams rely on the order.
var endings = []ending{
	onePossibleLeader, onePossibleLeader, onePossibleLeader,
	abortedTransfer, abortedTransfer,
	idleLeaderCrash, idleLeaderCrash,
	splitVotes, splitVotes, splitVotes,
	noDifficulty, noDifficulty,
}

// needsAllServers reports whether the ending chooses its own faulty servers, or cannot know which servers
// are a majority.
func (e ending) needsAllServers() bool {
	return e == onePossibleLeader || e == abortedTransfer || e == promotion
}

// recovery heals a random majority at s.end, and crashes, pauses or cuts off the other servers. It then adds
// an ending.
func (s *schedule) recovery() {
	order := s.shuffledServers()
	end := pick(s.dice, endings...)
	if s.changesMembership {
		end = promotion
	}
	minority := order[:s.below(s.largestMinority()+1)]
	if s.oneIn(3) || end.needsAllServers() {
		minority = nil
	}
	slices.Sort(minority)

	s.repairEverything()
	if len(minority) > 0 {
		t := only(minority...)
		s.addToRecovery(0, pick[script.Action](s.dice, script.Crash{Servers: t}, s.cutOff(minority), script.Pause{Servers: t}))
	}

	switch end {
	case onePossibleLeader:
		s.leaveOnePossibleLeader()
	case abortedTransfer:
		if s.cfg.Servers > 1 {
			s.abortedTransfer(order[0])
		}
	case idleLeaderCrash:
		s.crashIdleLeader(minority)
	case splitVotes:
		s.splitVotes(minority)
	case promotion:
		s.promoteDuringRecovery()
	}
}

// repairEverything ends all faults at the start of the recovery, and switches the optimisations on again.
func (s *schedule) repairEverything() {
	s.addToRecovery(0,
		script.Heal{}, script.Loss{}, script.Duplicate{}, script.Reorder{},
		// Progress needs election timeouts well above the latency (§5.6).
		script.Latency{Range: netsim.Range{Min: time.Millisecond, Max: 5 * time.Millisecond}},
		script.Disk{Write: s.cfg.Disk}, script.Free{Servers: all}, script.Clock{Servers: all},
		script.Resume{Servers: all}, script.Restart{Servers: all},
	)
	if len(s.disabledRules) > 0 {
		s.addToRecovery(0, script.With{Rules: s.disabledRules})
	}
}

const oldLeaderLatency = 3 * time.Second

// faultsAndDelayedLeader draws the faults of a run, and a recovery during which the messages of a deposed
// leader still arrive. If the recovery begins at 7s:
//
//	4s      the faults end early
//	4.01s   a server times out, and becomes the old leader
//	4.06s   its messages begin to take 3s, so the others soon elect a new leader
//	7s      the new leader crashes, and only the old leader's heartbeats arrive
func (s *schedule) faultsAndDelayedLeader(o *Options) {
	faultsEnd := s.end - oldLeaderLatency
	s.faultsUntil(o, faultsEnd)
	// Unlike repairEverything, this leaves duplication, reordering and the disabled rules as they are.
	s.addToRecovery(-oldLeaderLatency,
		script.Heal{}, script.Loss{}, script.Disk{Write: s.cfg.Disk}, script.Free{Servers: all}, script.Clock{Servers: all},
		// This differs from the recovery's latency, because only a change resets single links.
		script.Latency{Range: netsim.Range{Min: time.Millisecond, Max: 4 * time.Millisecond}},
		script.Resume{Servers: all}, script.Restart{Servers: all},
	)

	oldLeader := s.server()
	s.add(faultsEnd+10*time.Millisecond, script.Timeout{Servers: only(oldLeader)})
	s.setLatency(faultsEnd+60*time.Millisecond, oldLeader, netsim.Exactly(oldLeaderLatency))

	s.repairEverything()
	if s.cfg.Servers > 1 {
		s.addToRecovery(0, script.Crash{Servers: currentLeader})
	}
	if s.changesMembership {
		// Without this leader, a majority may need the server with the slow links. That
		// server receives delayed heartbeats for 3 s and rejects candidates until then.
		s.addToRecovery(500*time.Millisecond, script.Restart{Servers: all})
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
	majority := only(s.serversExcept(minority...)...)
	if s.oneIn(2) { // restart them first, because a leader has no election timer
		s.addToRecovery(0, script.Crash{Servers: majority})
		s.addToRecovery(0, script.Restart{Servers: majority})
	}
	s.addToRecovery(time.Microsecond, script.Timeout{Servers: majority})
}

// addToRecovery adds actions, in this order, at a time that counts from s.end, the start of the recovery.
func (s *schedule) addToRecovery(after time.Duration, actions ...script.Action) {
	for _, a := range actions {
		s.addAtAnyTime(s.end+after, a)
	}
}

// leaveOnePossibleLeader leaves a majority in which only one server has the newest entries and can win. Its
// clock is slow. The failing elections of the others must not keep resetting its timer.
func (s *schedule) leaveOnePossibleLeader() {
	if s.cfg.Servers < 3 || s.readsByLease() {
		return
	}
	oldLeader := s.server()
	upToDate := s.serverAfter(oldLeader)

	// A leader is elected, and then replicates entries to only one follower.
	at := 10 * time.Millisecond
	s.addToRecovery(at, script.Timeout{Servers: only(oldLeader)})
	at += 60 * time.Millisecond
	s.addToRecovery(at, script.Isolate{Servers: only(oldLeader, upToDate)})

	// The leader and further servers crash, so that a bare majority remains.
	at += s.between(10*time.Millisecond, 50*time.Millisecond)
	crashed := only(oldLeader)
	for id := upToDate; len(crashed.IDs) < s.largestMinority(); {
		id = s.serverAfter(id)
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
	if len(minority)+1 > s.largestMinority() {
		// No majority would remain.
		at += time.Millisecond
		s.addToRecovery(at, script.Restart{Servers: all})
		s.addToRecovery(at, script.Resume{Servers: all})
		s.addToRecovery(at, script.Heal{})
	}
}

// cutOff cuts servers off from all others and from the clients.
func (s *schedule) cutOff(minority []raft.ID) script.Action {
	others := endpoints(s.serversExcept(minority...))
	for id := range s.cfg.Clients {
		others = append(others, script.Endpoint{Client: kv.ClientID(id + 1)})
	}
	return script.Partition{Groups: [][]script.Endpoint{endpoints(minority), others}}
}
