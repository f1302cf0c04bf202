package spy

import (
	"slices"

	"raftarium/raft"
)

// The methods in this file simulate a probe's peers. They work whether the node sends immediately or on its next
// heartbeat.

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

// Campaign fires the node's election timer and returns peers that share its current log.
func (p *Probe) Campaign() *Peers {
	peers := &Peers{probe: p, handled: len(p.total.Sends), shared: p.Status().Last(), received: map[raft.ID]raft.Index{}}
	if p.Runs(raft.TimerElection) {
		p.Step(&raft.TimerFired{Key: raft.TimerElection})
	}
	return peers
}

// LeadBriefly elects the node and then deposes it.
func (p *Probe) LeadBriefly() {
	p.Elect()
	p.Depose(3)
}

// NextRequest returns the first AppendEntries to follower in sent or, failing that, in the next two heartbeats. It
// returns nil if there is none.
func (p *Probe) NextRequest(follower raft.ID, sent *Effects) *raft.AppendEntries {
	for range 3 {
		if requests := Sent[*raft.AppendEntries](sent, follower); len(requests) > 0 {
			return requests[0]
		}
		sent = p.Step(&raft.TimerFired{Key: raft.TimerHeartbeat})
	}
	return nil
}

// Silence simulates a long period without messages by firing each running timer several times. Afterwards, even a node
// that ignores candidates while it has a leader is willing to vote.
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

// Replicate acts as a correct follower whose log matches the leader's up to index last, starting with the messages in
// sent. It fires the heartbeat timer whenever nothing is in flight.
//
// It calls done with each step's effects and the highest index acknowledged so far, and reports whether done returned
// true within a generous step limit.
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

// Reply returns a correct follower's reply to m, given that it has the leader's entries up to last.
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

// UpTo returns a callback that stops [Probe.Replicate] once index is acknowledged.
func UpTo(index raft.Index) func(*Effects, raft.Index) bool {
	return func(_ *Effects, acknowledged raft.Index) bool { return acknowledged >= index }
}
