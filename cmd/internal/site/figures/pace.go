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

// The numbers of frames in which a message travels.
const (
	followedFrames = 22
	routineFrames  = 5
)

// The virtual times between two frames.
const (
	shortestStep = 20 * time.Microsecond
	idleStep     = 8 * time.Millisecond
	// waitShare is the part of a wait so far that the next frame adds, so that a long wait passes ever faster.
	waitShare = 30
)

// The real times for which a film holds a change of the picture.
const (
	// refusalTime shows a refusal at the server that makes it. Its caption comes with the reply.
	refusalTime = 900 * time.Millisecond
	// changeTime shows any other change in a figure without messages, where nothing announces it.
	changeTime = 450 * time.Millisecond
)

// pacer chooses the virtual time between the frames of a film, and the changes at which it waits.
type pacer struct {
	showsMessages bool
	showsRefusals bool
	newsAt        netsim.Time // the time of the latest event with a caption or a hold
	unsettled     bool        // no frame has followed that event yet

	// The picture at the last call of holdFor.
	refusals [raft.MaxServers + 1]cluster.Refusal // by server
	logs     string
}

// holdFor returns the real time that the changes since its last call need, or 0.
func (p *pacer) holdFor(v *cluster.View) (hold time.Duration) {
	if !p.showsMessages {
		logs := logsState(v)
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

// logsState returns a text that changes when a log gets other entries or commits some.
func logsState(v *cluster.View) string {
	var b strings.Builder
	for i := range v.Servers {
		r := &v.Servers[i].Raft
		fmt.Fprintln(&b, r.First, r.Last(), r.Commit, len(v.Servers[i].Overwritten))
	}
	return b.String()
}

func (p *pacer) news(at netsim.Time) {
	p.newsAt = at
	p.unsettled = true
}

// step returns the time until the next frame. settles reports that it only lets the disks finish their writes, because
// the picture shows an overwritten entry only after that.
func (p *pacer) step(v *cluster.View) (step time.Duration, settles bool) {
	if p.unsettled {
		p.unsettled = false
		return min(2*v.Network.Disk+shortestStep, idleStep), true
	}

	waiting := v.Now.Sub(p.newsAt) / waitShare
	step = max(idleStep, waiting)
	if !p.showsMessages {
		return step, false
	}
	for i := range v.InFlight {
		m := &v.InFlight[i]
		flight := m.Due.Sub(m.Sent)
		if p.follows(v, m) {
			step = min(step, flight/followedFrames)
		} else {
			step = min(step, max(flight/routineFrames, waiting))
		}
	}
	return max(step, shortestStep), false
}

// follows reports whether a reader should be able to follow a message: it belongs to the exchange that the latest
// news has begun, or it brings something to its receiver.
func (p *pacer) follows(v *cluster.View, m *cluster.MessageView) bool {
	flight := m.Due.Sub(m.Sent)
	sinceNews := m.Sent.Sub(p.newsAt)
	if sinceNews >= 0 && sinceNews < 2*flight {
		return true
	}
	return bringsNews(v, m)
}

// bringsNews reports whether a message will change something at its receiver, as a heartbeat normally does not.
func bringsNews(v *cluster.View, m *cluster.MessageView) bool {
	to := v.Server(m.To.Server)
	if (to != nil && !to.Up) || v.IsCut(m.From, m.To) {
		return false
	}
	switch payload := m.Payload.(type) {
	case *raft.AppendEntries:
		return len(payload.Entries) > 0 || (to != nil && payload.Term != to.Raft.Term)
	case *raft.AppendEntriesReply:
		return !payload.Success || hasUncommittedEntry(to)
	case *kv.Request:
		return payload.Try <= 1 || (to != nil && to.Quorum && to.Raft.Role == raft.Leader)
	case *kv.Reply:
		return payload.Status == kv.OK
	}
	return true
}

// hasUncommittedEntry reports whether a server, which may be nil, is about to commit an entry of its term.
func hasUncommittedEntry(s *cluster.ServerView) bool {
	if s == nil || !s.Quorum {
		return false
	}
	last := s.Raft.Entry(s.Raft.Last())
	return last != nil && last.Index > s.Raft.Commit && last.Term == s.Raft.Term
}
