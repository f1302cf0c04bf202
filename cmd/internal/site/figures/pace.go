package figures

import (
	"fmt"
	"strings"
	"time"

	"raftarium/kv"
	"raftarium/netsim"
	"raftarium/netsim/cluster"
	"raftarium/raft"
)

// How many frames a message's flight takes.
const (
	followedFrames = 22
	routineFrames  = 5
)

// Steps between frames, in virtual time.
const (
	shortestStep = 20 * time.Microsecond
	idleStep     = 8 * time.Millisecond
	// waitDivisor makes long waits speed up: an idle step is at least the wait so far divided by waitDivisor.
	waitDivisor = 30
)

// How long a film pauses on a change, in real time.
const (
	// refusalTime is the pause when a server refuses a request. The caption only appears with the reply.
	refusalTime = 900 * time.Millisecond
	// changeTime is the pause for any other change in a figure that has no messages to announce it.
	changeTime = 450 * time.Millisecond
)

// pacer decides how much virtual time passes between frames, and which changes to pause on.
type pacer struct {
	showsMessages bool
	showsRefusals bool
	newsAt        netsim.Time // time of the last event that changed the caption or needed a hold
	unsettled     bool        // no frame has followed that event yet

	// The state at the last call to holdFor.
	refusals [raft.MaxServers + 1]cluster.Refusal // indexed by server ID
	logs     string
}

// holdFor returns how long to pause, in real time, for the changes since the last call.
func (p *pacer) holdFor(v *cluster.View) (hold time.Duration) {
	if !p.showsMessages {
		logs := logsFingerprint(v)
		if logs != p.logs {
			hold = changeTime
		}
		p.logs = logs
	}
	for i := range v.Servers {
		s := &v.Servers[i]
		if p.showsRefusals && s.Refusal.From != raft.None && s.Refusal != p.refusals[s.ID] {
			hold = refusalTime
		}
		p.refusals[s.ID] = s.Refusal
	}
	return hold
}

// logsFingerprint returns a string that changes when a log's entries or commit index change.
func logsFingerprint(v *cluster.View) string {
	var b strings.Builder
	for i := range v.Servers {
		r := &v.Servers[i].Raft
		fmt.Fprintln(&b, r.First, r.Last(), r.Commit, len(v.Servers[i].Overwritten))
	}
	return b.String()
}

func (p *pacer) recordNews(at netsim.Time) {
	p.newsAt = at
	p.unsettled = true
}

// step returns the virtual time until the next frame. If settles is true, the step is just long enough for disk writes
// to finish, since an overwritten entry isn't shown until they do.
func (p *pacer) step(v *cluster.View) (step time.Duration, settles bool) {
	if p.unsettled {
		p.unsettled = false
		return min(2*v.Network.Disk+shortestStep, idleStep), true
	}

	waiting := v.Now.Sub(p.newsAt) / waitDivisor
	step = max(idleStep, waiting)
	if !p.showsMessages {
		return step, false
	}
	for i := range v.InFlight {
		m := &v.InFlight[i]
		flight := m.Due.Sub(m.Sent)
		if p.shouldFollow(v, m) {
			step = min(step, flight/followedFrames)
		} else {
			step = min(step, max(flight/routineFrames, waiting))
		}
	}
	return max(step, shortestStep), false
}

// shouldFollow reports whether to slow down so that the reader can follow m, either because it's part of the exchange
// that began at newsAt or because it affects its receiver.
func (p *pacer) shouldFollow(v *cluster.View, m *cluster.MessageView) bool {
	flight := m.Due.Sub(m.Sent)
	sinceNews := m.Sent.Sub(p.newsAt)
	if sinceNews >= 0 && sinceNews < 2*flight {
		return true
	}
	return affectsReceiver(v, m)
}

// affectsReceiver estimates whether m will change anything at its receiver. Heartbeats normally don't.
func affectsReceiver(v *cluster.View, m *cluster.MessageView) bool {
	to := v.Server(m.To.Server)
	if (to != nil && !to.Up) || v.IsCut(m.From, m.To) {
		return false
	}
	switch payload := m.Payload.(type) {
	case *raft.AppendEntries:
		return len(payload.Entries) > 0 || (to != nil && payload.Term != to.Raft.Term)
	case *raft.AppendEntriesReply:
		return !payload.Success || isAboutToCommit(to)
	case *kv.Request:
		return payload.Try <= 1 || (to != nil && to.Quorum && to.Raft.Role == raft.Leader)
	case *kv.Reply:
		return payload.Status == kv.OK
	}
	return true
}

// isAboutToCommit reports whether s is about to commit an entry from its own term. s may be nil.
func isAboutToCommit(s *cluster.ServerView) bool {
	if s == nil || !s.Quorum {
		return false
	}
	last := s.Raft.Entry(s.Raft.Last())
	return last != nil && last.Index > s.Raft.Commit && last.Term == s.Raft.Term
}
