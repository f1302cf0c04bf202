package rows

import (
	"slices"
	"time"

	"raftarium/netsim"
	"raftarium/netsim/cluster"
	"raftarium/netsim/cluster/script"
	"raftarium/raft"
)

// Traffic holds a run's messages, in the order they were sent.
type Traffic struct {
	messages []*Message
	byID     map[netsim.EventID]*Message
}

// record adds v's new messages and notes which ones have been lost.
func (t *Traffic) record(o *Options, v *cluster.View) {
	for _, list := range [][]cluster.MessageView{v.InFlight, v.Lost} {
		for i := range list {
			m := &list[i]
			if t.byID[m.ID] == nil {
				t.byID[m.ID] = newMessage(o, v, m)
				t.messages = append(t.messages, t.byID[m.ID])
				t.recordRefusal(m)
			}
			// Relabel replies in flight, because an earlier reply may have made them redundant.
			reply, isReply := m.Payload.(*raft.AppendEntriesReply)
			if to := v.Server(m.To.Server); isReply && !m.Lost && to != nil && to.Raft.Role == raft.Leader {
				describeAppendReply(t.byID[m.ID], reply, to)
			}
			if m.Lost {
				t.byID[m.ID].lost = true
				t.byID[m.ID].End = m.LostAt
			}
		}
	}
}

// recordRefusal flags the AppendEntries that a new message refuses, if any. That's the last one to have reached its
// sender from its receiver.
func (t *Traffic) recordRefusal(m *cluster.MessageView) {
	if reply, isReply := m.Payload.(*raft.AppendEntriesReply); !isReply || reply.Success {
		return
	}
	for _, request := range slices.Backward(t.messages) {
		if request.From == m.To && request.To == m.From && request.End <= m.Sent && !request.lost {
			request.refused = true
			return
		}
	}
}

// findRows flags the messages that can be drawn as arrows between nodes.
func (t *Traffic) findRows(nodes []script.Endpoint) {
	for _, m := range t.messages {
		m.betweenRows = slices.Contains(nodes, m.From) && slices.Contains(nodes, m.To)
	}
}

func (t *Traffic) hasSent(sender script.Endpoint) bool {
	return slices.ContainsFunc(t.messages, func(m *Message) bool { return m.From == sender })
}

// Latest returns the last message from one row to another that was in flight between since and now, or nil. It picks a
// routine message only if there is no other kind.
func (t *Traffic) Latest(from, to script.Endpoint, since, now netsim.Time) (latest *Message) {
	for _, m := range t.messages {
		if m.From != from || m.To != to || m.Sent > now || m.End < since {
			continue
		}
		if latest == nil || latest.routine || !m.routine {
			latest = m
		}
	}
	return latest
}

// News returns the non-routine messages between rows that arrive in (since, until], except those from superseded
// elections.
func (t *Traffic) News(since, until netsim.Time) (news []*Message) {
	for _, m := range t.messages {
		arrives := !m.lost && since < m.End && m.End <= until
		if arrives && !m.routine && !m.trailsEntry && m.betweenRows && !t.isSuperseded(m, until) {
			news = append(news, m)
		}
	}
	return news
}

// newsAt returns the non-routine messages between rows that are in flight or were lost within the last lossTime.
func (t *Traffic) newsAt(v *cluster.View, lossTime time.Duration) (news []*Message) {
	for _, m := range t.messages {
		end := m.End
		if m.lost {
			end = end.Add(lossTime)
		}
		isVisible := m.Sent <= v.Now && v.Now < end
		isRoutine := m.routine || (m.heartbeat && m.lost)
		if isVisible && !isRoutine && !isFutile(v, m) && m.betweenRows {
			news = append(news, m)
		}
	}
	return news
}

// isFutile reports whether the rows already show why a message between two servers cannot arrive.
func isFutile(v *cluster.View, m *Message) bool {
	if m.From.Server == raft.None || m.To.Server == raft.None {
		return false
	}
	receiver := v.Server(m.To.Server)
	isCut := v.IsCut(m.From, m.To) && v.IsCut(m.To, m.From)
	return isCut || receiver == nil || !receiver.Up
}

// isSuperseded reports whether m belongs to an election whose candidate has started another by the given time. The
// earlier election only sets the scene, and its refusals would seem to contradict the next beat.
func (t *Traffic) isSuperseded(m *Message, by netsim.Time) bool {
	return m.candidate != raft.None && slices.ContainsFunc(t.messages, func(later *Message) bool {
		return later.candidate == m.candidate && later.term > m.term && later.From.Server == m.candidate && later.Sent <= by
	})
}

// hasVoteFrom reports whether candidate has received voter's vote in its current term by the given time.
func (t *Traffic) hasVoteFrom(candidate *cluster.ServerView, voter raft.ID, now netsim.Time) bool {
	return voter == candidate.ID || slices.ContainsFunc(t.messages, func(m *Message) bool {
		isVote := m.grants && m.From.Server == voter && m.candidate == candidate.ID && m.term == candidate.Raft.Term
		return isVote && m.End <= now && !m.lost
	})
}
