package sim

import (
	"slices"

	"raftarium/raft"
	"raftarium/raft/core"
)

// cluster drives real servers through a scripted sequence of events. Disks and messages are instantaneous, and timers
// fire only on request.
type cluster struct {
	machines  map[int]*machine // keyed by ID, starting at 1
	voters    []raft.ID        // the initial configuration
	rulesOff  []string         // applied to servers when they start
	inFlight  []message
	committed int // the highest commit index that any server has reached
}

// machine is a Raft node, its disk, and the votes that it has granted or refused in its current term.
type machine struct {
	node  raft.Machine
	state raft.HardState
	log   Log

	granted, refused []int
}

func (m *machine) save(save raft.Save) {
	if save.State.Term > m.state.Term {
		m.granted = nil
		m.refused = nil
	}
	m.state = save.State
	if save.From > 0 {
		m.log = slices.Concat(m.log[:save.From-1], save.Entries)
	}
}

func (m *machine) recordVote(candidate int, reply *raft.RequestVoteReply) {
	if reply.Granted {
		m.granted = append(m.granted, candidate)
	} else {
		m.refused = append(m.refused, candidate)
	}
}

type message struct {
	from, to int
	body     raft.Message
}

// disabledExtensions are always off, because the chapters with models haven't introduced them. Without batching, each
// message carries at most one entry, so replication can be stopped at any index.
var disabledExtensions = []string{"pre-vote", "leader-stickiness", "check-quorum", "leader-noop", "batching"}

func newCluster(size int, rulesOff []string) *cluster {
	c := &cluster{machines: map[int]*machine{}, rulesOff: slices.Concat(disabledExtensions, rulesOff)}
	for id := 1; id <= size; id++ {
		c.voters = append(c.voters, raft.ID(id))
	}
	for id := 1; id <= size; id++ {
		c.start(id)
	}
	return c
}

// start starts a new server, or restarts one from its disk.
func (c *cluster) start(id int) {
	if c.machines[id] == nil {
		c.machines[id] = &machine{}
	}
	m := c.machines[id]
	m.node = core.New()
	c.step(id, &raft.Start{
		ID:      raft.ID(id),
		Servers: c.voters,
		Timing:  raft.DefaultTiming,
		State:   m.state,
		Log:     m.log,
		Without: c.rulesOff,
	})
}

// restartWithout disables additional rules and restarts server id so that the change takes effect.
func (c *cluster) restartWithout(id int, rules []string) {
	c.rulesOff = slices.Concat(c.rulesOff, rules)
	c.start(id)
}

// step feeds event to a server and completes its disk writes. Any messages that it sends are left in flight.
func (c *cluster) step(id int, event raft.Event) {
	m := c.machines[id]
	var effects raft.Effects
	m.node.Step(event, &effects)

	for _, save := range effects.Saves {
		m.save(save)
	}
	for _, send := range effects.Sends {
		c.inFlight = append(c.inFlight, message{from: id, to: int(send.To), body: send.Msg})
		if reply, isVote := send.Msg.(*raft.RequestVoteReply); isVote {
			m.recordVote(int(send.To), reply)
		}
	}
	if n := len(effects.Saves); n > 0 {
		c.step(id, &raft.Saved{Seq: effects.Saves[n-1].Seq})
	}
	c.committed = max(c.committed, c.server(id).Commit)
}

// deliver drains the messages in flight, including any sent in response. It drops those for which arrives returns
// false.
func (c *cluster) deliver(arrives func(message) bool) {
	for len(c.inFlight) > 0 {
		m := c.inFlight[0]
		c.inFlight = c.inFlight[1:]
		if arrives(m) {
			c.step(m.to, &raft.Deliver{From: raft.ID(m.from), Msg: m.body})
		}
	}
}

// exchange delivers a hand-built request and returns the reply.
func (c *cluster) exchange(request message) raft.Message {
	c.step(request.to, &raft.Deliver{From: raft.ID(request.from), Msg: request.body})
	return c.inFlight[len(c.inFlight)-1].body
}

func (c *cluster) timeOut(id int) {
	c.step(id, &raft.TimerFired{Key: raft.TimerElection})
}

// voteRequest identifies the RequestVote from a candidate to a voter.
type voteRequest struct{ candidate, voter int }

// deliverVotes completes an election by delivering only the given requests, in order, and their replies. It drops the
// winner's heartbeats, which would change the losers' roles and logs.
func (c *cluster) deliverVotes(requests []voteRequest) {
	sent := c.inFlight
	c.inFlight = nil
	for _, request := range requests {
		for _, m := range sent {
			_, isRequest := m.body.(*raft.RequestVote)
			if isRequest && m.from == request.candidate && m.to == request.voter {
				c.step(m.to, &raft.Deliver{From: raft.ID(m.from), Msg: m.body})
			}
		}
	}

	c.deliver(func(m message) bool {
		_, isReply := m.body.(*raft.RequestVoteReply)
		return isReply
	})
}

// election describes a scripted election.
type election struct {
	candidate int
	term      raft.Term
	reaches   []int // the servers that receive the vote request
}

// campaign restarts the candidate, times it out until it reaches e.term, and completes that election.
func (c *cluster) campaign(e election) {
	c.start(e.candidate)
	for c.server(e.candidate).Term < e.term {
		c.inFlight = nil
		c.timeOut(e.candidate)
	}

	var requests []voteRequest
	for _, voter := range e.reaches {
		requests = append(requests, voteRequest{candidate: e.candidate, voter: voter})
	}
	c.deliverVotes(requests)
}

func (c *cluster) propose(leader int, commands ...string) {
	for _, command := range commands {
		c.step(leader, &raft.Propose{Proposals: []raft.Proposal{{Data: []byte(command)}}})
	}
}

// blanks returns n empty commands, for when only the entries' terms matter.
func blanks(n int) []string { return make([]string, n) }

// upTo maps followers to the last index that they may receive. With upTo{2: 3}, S2 gets every message that doesn't
// contain entry 4 or later, and the other followers get nothing.
type upTo map[int]int

func (limits upTo) allows(m message) bool {
	request, isRequest := m.body.(*raft.AppendEntries)
	if !isRequest {
		return true
	}
	limit, isReached := limits[m.to]
	isTooFar := func(e raft.Entry) bool { return int(e.Index) > limit }
	return isReached && !slices.ContainsFunc(request.Entries, isTooFar)
}

// replicate has leader replicate its log as far as limits allows.
func (c *cluster) replicate(leader int, limits upTo) {
	const rounds = 3 // find the match point, copy the entries, announce the commit
	for range rounds {
		c.step(leader, &raft.TimerFired{Key: raft.TimerHeartbeat})
		c.deliver(limits.allows)
	}
}

func (c *cluster) log(id int) Log { return c.machines[id].log }

// server returns a server's current state. Later events don't affect the result.
func (c *cluster) server(id int) Server {
	m := c.machines[id]
	var status raft.Status
	m.node.Inspect(&status)
	return Server{
		ID:      id,
		Role:    status.Role,
		Term:    m.state.Term,
		Commit:  int(status.Commit),
		Log:     m.log,
		Granted: slices.Clone(m.granted),
		Refused: slices.Clone(m.refused),
	}
}

func (c *cluster) servers(ids ...int) []Server {
	var list []Server
	for _, id := range ids {
		list = append(list, c.server(id))
	}
	return list
}
