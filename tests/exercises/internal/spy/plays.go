package spy

import (
	"slices"

	"raftarium/raft"
)

// The methods in this file play the other servers of a probe. They do not depend on whether the node
// sends at once or with its next heartbeat.

// Elect fires the election timer, and grants all requests for votes. It returns the messages that the
// node sends as the new leader.
func (p *Probe) Elect() *Effects {
	leading := new(Effects)
	sends := p.Step(&raft.TimerFired{Key: raft.TimerElection}).Sends
	for i := 0; i < len(sends) && i < maxWrites; i++ {
		switch m := sends[i].Msg.(type) {
		case *raft.PreVote:
			sends = append(sends, p.Deliver(sends[i].To, &raft.PreVoteReply{Term: m.Term, Asked: m.Term, Granted: true}).Sends...)
		case *raft.RequestVote:
			sends = append(sends, p.Deliver(sends[i].To, &raft.RequestVoteReply{Term: m.Term, Granted: true}).Sends...)
		default:
			leading.Sends = append(leading.Sends, sends[i])
		}
	}
	return leading
}

// Campaign fires the node's election timer. It returns the other servers, which have its present log.
func (p *Probe) Campaign() *Peers {
	peers := &Peers{probe: p, handled: len(p.total.Sends), shared: p.Status().Last(), received: map[raft.ID]raft.Index{}}
	if p.Runs(raft.TimerElection) {
		p.Step(&raft.TimerFired{Key: raft.TimerElection})
	}
	return peers
}

// LeadBriefly elects the node, and lets the leader of the next term depose it.
func (p *Probe) LeadBriefly() {
	p.Elect()
	p.Depose(3)
}

// NextRequest returns the first AppendEntries to a follower in sent, or else in the next heartbeats, or nil.
func (p *Probe) NextRequest(follower raft.ID, sent *Effects) *raft.AppendEntries {
	for range 3 {
		if requests := Sent[*raft.AppendEntries](sent, follower); len(requests) > 0 {
			return requests[0]
		}
		sent = p.Step(&raft.TimerFired{Key: raft.TimerHeartbeat})
	}
	return nil
}

// Silence lets a long time pass without any message: each running timer fires several times. A node
// that ignores candidates while it hears from a leader has then forgotten that leader.
func (p *Probe) Silence() *Effects {
	const rounds = 10
	all := new(Effects)
	for range rounds {
		for _, key := range slices.Clone(p.timers) {
			if slices.Contains(p.timers, key) {
				all.Add(p.Step(&raft.TimerFired{Key: key}))
			}
		}
	}
	return all
}

// Grants reports whether the node, after a [Probe.Silence], votes in a new term for a candidate whose
// log ends with the given entry.
func (p *Probe) Grants(candidate raft.ID, lastIndex raft.Index, lastTerm raft.Term) bool {
	p.Silence()
	request := &raft.RequestVote{Term: p.term + 1, LastIndex: lastIndex, LastTerm: lastTerm}
	return p.Deliver(candidate, request).Granted(candidate)
}

// Replicate plays a correct follower of the node. Its log has the first entries of the leader's, up
// to the index last, and it gets the messages in sent. Whenever no message is in flight, the heartbeat
// timer fires.
//
// done receives the effects of each step, and the index that the follower has acknowledged so far.
// Replicate reports whether done has returned true within a generous number of steps.
func (p *Probe) Replicate(follower raft.ID, last raft.Index, sent *Effects, done func(out *Effects, acknowledged raft.Index) bool) bool {
	const maxSteps = 200
	var acknowledged raft.Index
	var inFlight []*raft.AppendEntries
	for range maxSteps {
		if done(sent, acknowledged) {
			return true
		}
		inFlight = append(inFlight, Sent[*raft.AppendEntries](sent, follower)...)
		if len(inFlight) == 0 {
			sent = p.Step(&raft.TimerFired{Key: raft.TimerHeartbeat})
			continue
		}

		reply := Reply(inFlight[0], last)
		inFlight = inFlight[1:]
		if reply.Success {
			last = max(last, reply.Index)
			acknowledged = max(acknowledged, reply.Index)
		}
		sent = p.Deliver(follower, reply)
	}
	return false
}

// Reply returns the reply of a correct follower that has the leader's entries up to the index last.
func Reply(m *raft.AppendEntries, last raft.Index) *raft.AppendEntriesReply {
	reply := &raft.AppendEntriesReply{Term: m.Term, Index: m.PrevIndex, Round: m.Round}
	if m.PrevIndex > last {
		reply.ConflictIndex = last + 1
		return reply
	}
	reply.Success = true
	reply.Index += raft.Index(len(m.Entries))
	return reply
}

// UpTo returns the condition of [Probe.Replicate] that the follower has acknowledged an index.
func UpTo(index raft.Index) func(*Effects, raft.Index) bool {
	return func(_ *Effects, acknowledged raft.Index) bool { return acknowledged >= index }
}
