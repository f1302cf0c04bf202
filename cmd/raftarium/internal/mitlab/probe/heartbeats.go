package probe

import (
	"fmt"
	"time"

	"raftarium/cmd/raftarium/internal/mitlab/job"
	"raftarium/netsim/cluster/recording/tape"
)

// Some leaders send a peer nothing while one RPC to it is open. That is safe, but a single late reply then stops the
// heartbeats, and the peer starts an election. Our tests demand no progress on a bad network, so they pass such a leader,
// whereas the course's TestFigure8Unreliable fails without a cause. This file warns of it.
//
// It compares each two requests that follow each other on one link and in one term. If the first has returned at once,
// their distance shows the interval of the heartbeats. If the first has been open for many intervals, and the second
// follows within one interval after its return, the leader has waited for it.

const (
	// promptReturn is the longest time after which an RPC counts as having returned at once.
	promptReturn = 5 * time.Millisecond
	// shortestSilence is the least time of an open RPC that counts. It must also exceed silentHeartbeats intervals.
	shortestSilence  = 500 * time.Millisecond
	silentHeartbeats = 3
	// silencesForWarning rules out a leader that happens to wait for something else while an RPC is open.
	silencesForWarning = 3
)

// requestTiming describes a request from one server to another.
type requestTiming struct {
	at       site
	ofLeader bool // it is an AppendEntries or an InstallSnapshot
	term     int
	sent     time.Duration
	returned time.Duration // 0 while the RPC is open
	answered bool          // it has returned with a reply
}

// heartbeats describes the leaders of the whole run. It is guarded by mu.
var heartbeats struct {
	interval time.Duration // the longest one so far, or 0
	silences int           // how often a leader has waited for an open RPC
}

// noteTiming compares a request that leaves now with the previous one on its link. The caller holds mu.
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

// warnOfSilence warns that the sender of c has waited for an earlier request. The caller holds mu.
func (c *call) warnOfSilence(earlier *requestTiming) {
	const text = "A leader sends a peer nothing while one RPC to it is open. A late or lost reply then stops the heartbeats, " +
		"and the peer starts an election (§5.2). The lab's TestFigure8Unreliable often fails for this."
	line := job.Line{
		Text: fmt.Sprintf("%s sends %s nothing from %s to %s, while it waits for this call",
			job.Name(c.sender.id), job.Name(c.receiverID), job.Time(earlier.sent), job.Time(earlier.returned)),
		Site: earlier.at.studentCalls(),
	}
	warn("heartbeats wait for a reply", text, line.String())
}
