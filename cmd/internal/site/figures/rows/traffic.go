package rows

import (
	"slices"
	"time"

	"raftarium/netsim"
	"raftarium/netsim/cluster"
	"raftarium/netsim/cluster/script"
	"raftarium/raft"
)

// Traffic has the messages of a run, in the order of sending.
type Traffic struct {
	messages []*Message
	byID     map[netsim.EventID]*Message
}

// record adds the new messages of a view, and the losses of earlier ones.
func (t *Traffic) record(o *Options, v *cluster.View) {
	for _, list := range [][]cluster.MessageView{v.InFlight, v.Lost} {
		for i := range list {
			m := &list[i]
			if t.byID[m.ID] == nil {
				t.byID[m.ID] = describeMessage(o, v, m)
				t.messages = append(t.messages, t.byID[m.ID])
			}
			// While a reply is in flight, an earlier one may bring its news.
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

// findRows notes which messages can get an arrow, once the rows are chosen.
func (t *Traffic) findRows(nodes []script.Endpoint) {
	for _, m := range t.messages {
		m.betweenRows = slices.Contains(nodes, m.From) && slices.Contains(nodes, m.To)
	}
}

func (t *Traffic) hasSent(sender script.Endpoint) bool {
	return slices.ContainsFunc(t.messages, func(m *Message) bool { return m.From == sender })
}

// Latest returns the message from one row to another that a beat at the time now means: the latest one that was in
// flight after since. A routine message counts only if there is no other. The result is nil if there is none at all.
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

// News returns the messages between rows that arrive after since and up to until, and are not routine.
func (t *Traffic) News(since, until netsim.Time) (news []*Message) {
	for _, m := range t.messages {
		arrives := !m.lost && since < m.End && m.End <= until
		if arrives && !m.routine && m.betweenRows && !t.isSuperseded(m, until) {
			news = append(news, m)
		}
	}
	return news
}

// newsAt returns the messages between rows that are not routine, and are in flight or were lost within lossTime.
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

// isSuperseded reports whether a message belongs to an election whose candidate has tried again by a time. Such an
// election only sets the scene, and its refusals would seem to contradict the next beat.
func (t *Traffic) isSuperseded(m *Message, by netsim.Time) bool {
	return m.candidate != raft.None && slices.ContainsFunc(t.messages, func(later *Message) bool {
		return later.candidate == m.candidate && later.term > m.term && later.From.Server == m.candidate && later.Sent <= by
	})
}

// hasVoteOf reports whether a server's vote has reached a candidate by now, in the candidate's present term.
func (t *Traffic) hasVoteOf(candidate *cluster.ServerView, voter raft.ID, now netsim.Time) bool {
	return voter == candidate.ID || slices.ContainsFunc(t.messages, func(m *Message) bool {
		isVote := m.grants && m.From.Server == voter && m.candidate == candidate.ID && m.term == candidate.Raft.Term
		return isVote && m.End <= now && !m.lost
	})
}
