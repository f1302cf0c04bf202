package probe

import (
	"fmt"
	"time"

	"raftarium/cmd/raftarium/internal/mitlab/job"
	"raftarium/netsim/cluster/recording/tape"
)

// Some leaders send nothing to a peer while an RPC to it is outstanding. That is safe, but a single late reply then
// stops the heartbeats, and the peer starts an election. Our tests don't require progress on a bad network, so such a
// leader passes them, yet fails the course's TestFigure8Unreliable with no visible cause. This file warns about it.
//
// It compares consecutive requests on the same link in the same term. If the first returned promptly, the gap between
// them gives the heartbeat interval. If the first was outstanding for many intervals, and the second follows within one
// interval of its return, the leader was waiting for it.

const (
	// promptReturn is the longest round trip that counts as prompt.
	promptReturn = 5 * time.Millisecond
	// To count as a silence, an RPC must be outstanding for at least shortestSilence and at least silentHeartbeats
	// intervals.
	shortestSilence  = 500 * time.Millisecond
	silentHeartbeats = 3
	// silencesForWarning rules out coincidences, where a leader was waiting for something else.
	silencesForWarning = 3
)

// requestTiming describes a request from one server to another.
type requestTiming struct {
	at       site
	ofLeader bool // it is an AppendEntries or an InstallSnapshot
	term     int
	sent     time.Duration
	returned time.Duration // 0 while the RPC is outstanding
	answered bool          // it returned with a reply
}

// heartbeats holds statistics across all of the run's leaders. It is guarded by mu.
var heartbeats struct {
	interval time.Duration // the longest seen so far, or 0
	silences int           // how often a leader waited for an outstanding RPC
}

// noteTiming compares an outgoing request with the previous one on its link. The caller holds mu.
func (c *call) noteTiming(at site) {
	ofLeader := c.request.RPC == tape.AppendEntries || c.request.RPC == tape.InstallSnapshot
	c.timing = &requestTiming{at: at, ofLeader: ofLeader, term: c.request.Term, sent: now()}
	previous := c.lastRequest
	c.lastRequest = c.timing
	if previous == nil || previous.returned == 0 {
		return
	}

	sameLeadership := ofLeader && previous.ofLeader && previous.term == c.request.Term
	delayedByTest := c.sender.delayedUntil >= previous.sent || c.sender.paused.Load() != nil
	if !sameLeadership || delayedByTest {
		return
	}
	open := previous.returned - previous.sent
	if open <= promptReturn && previous.answered {
		heartbeats.interval = max(heartbeats.interval, now()-previous.sent)
		return
	}

	longSilence := open >= max(shortestSilence, silentHeartbeats*heartbeats.interval)
	endsWithReturn := heartbeats.interval > 0 && now()-previous.returned <= heartbeats.interval
	if longSilence && endsWithReturn {
		heartbeats.silences++
		if heartbeats.silences == silencesForWarning {
			c.warnOfSilence(previous)
		}
	}
}

// warnOfSilence warns that c's sender waited for the earlier request. The caller holds mu.
func (c *call) warnOfSilence(earlier *requestTiming) {
	const text = "A leader sent nothing to a follower while it waited for that follower's reply. A late or lost reply then stops the heartbeats, " +
		"so the follower may start an election (§5.2). Such a Raft often fails the lab's TestFigure8Unreliable."
	line := job.Line{
		Text: fmt.Sprintf("%s sends nothing to %s between %s and %s, while it waits for this call",
			job.Name(c.sender.id), job.Name(c.receiverID), job.Time(earlier.sent), job.Time(earlier.returned)),
		Site: earlier.at.studentCalls(),
	}
	warn("heartbeats wait for a reply", text, line.String())
}
