package models

import (
	"slices"

	"raftarium/raft"
	"raftarium/raft/core"
)

// cluster drives real servers through a story. Disks and messages take no time, and no timer runs out by itself.
type cluster struct {
	servers   map[int]*server // by ID, from 1
	voters    []raft.ID       // of the first configuration
	rulesOff  []string
	inFlight  []message
	committed int // the highest commit index that any server has had
}

type server struct {
	node  raft.Machine
	state raft.HardState // on its disk, like the log
	log   []raft.Entry

	// The candidates that it has granted and refused its vote in its present term, apart from itself.
	granted, refused []int
}

type message struct {
	from, to int
	body     raft.Message
}

// extensions are off, because the chapters with a model have not met them. Without batching, a message has at most
// one entry, so a log can be copied up to any index.
var extensions = []string{"pre-vote", "leader-stickiness", "check-quorum", "leader-noop", "batching"}

func newCluster(size int, rulesOff []string) *cluster {
	c := &cluster{servers: map[int]*server{}, rulesOff: slices.Concat(extensions, rulesOff)}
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
	if c.servers[id] == nil {
		c.servers[id] = &server{}
	}
	s := c.servers[id]
	s.node = core.New()
	c.step(id, &raft.Start{ID: raft.ID(id), Servers: c.voters, Timing: raft.DefaultTiming, State: s.state, Log: s.log, Without: c.rulesOff})
}

// step gives a server an event, and completes its writes. Its messages stay in flight.
func (c *cluster) step(id int, event raft.Event) {
	s := c.servers[id]
	var effects raft.Effects
	s.node.Step(event, &effects)

	for _, save := range effects.Saves {
		if save.State.Term > s.state.Term {
			s.granted, s.refused = nil, nil
		}
		s.state = save.State
		if save.From > 0 {
			s.log = slices.Concat(s.log[:save.From-1], save.Entries)
		}
	}
	for _, send := range effects.Sends {
		c.inFlight = append(c.inFlight, message{id, int(send.To), send.Msg})
		if vote, isVote := send.Msg.(*raft.RequestVoteReply); isVote && vote.Granted {
			s.granted = append(s.granted, int(send.To))
		} else if isVote {
			s.refused = append(s.refused, int(send.To))
		}
	}
	if n := len(effects.Saves); n > 0 {
		c.step(id, &raft.Saved{Seq: effects.Saves[n-1].Seq})
	}
	c.committed = max(c.committed, int(c.status(id).Commit))
}

// deliver delivers or loses each message in flight, and all that follow from them.
func (c *cluster) deliver(arrives func(message) bool) {
	for ; len(c.inFlight) > 0; c.inFlight = c.inFlight[1:] {
		if m := c.inFlight[0]; arrives(m) {
			c.step(m.to, &raft.Deliver{From: raft.ID(m.from), Msg: m.body})
		}
	}
}

// deliverVotes completes an election. It loses the winner's heartbeats, which would change the losers' roles and logs.
func (c *cluster) deliverVotes(reaches func(candidate, voter int) bool) {
	c.deliver(func(m message) bool {
		_, isRequest := m.body.(*raft.RequestVote)
		_, isReply := m.body.(*raft.RequestVoteReply)
		return isReply || (isRequest && reaches(m.from, m.to))
	})
}

// campaign restarts a server, and lets it time out until it is a candidate in a term. Only the requests of that term
// arrive, and only at the given voters.
func (c *cluster) campaign(id int, term raft.Term, voters ...int) {
	c.start(id)
	for c.servers[id].state.Term < term {
		c.inFlight = nil
		c.step(id, &raft.TimerFired{Key: raft.TimerElection})
	}
	c.deliverVotes(func(_, voter int) bool { return slices.Contains(voters, voter) })
}

func (c *cluster) propose(leader int, commands ...string) {
	for _, command := range commands {
		c.step(leader, &raft.Propose{Proposals: []raft.Proposal{{Data: []byte(command)}}})
	}
}

// blanks returns n commands for a story in which only the terms of entries matter.
func blanks(n int) []string { return make([]string, n) }

// upTo has the last index that gets to each follower. With upTo{2: 3}, S2 gets all messages except those with entry 4
// or a later one, and the other followers get nothing.
type upTo map[int]int

func (c *cluster) replicate(leader int, limits upTo) {
	const rounds = 3 // to find where the logs agree, to copy, and to announce the commit
	for range rounds {
		c.step(leader, &raft.TimerFired{Key: raft.TimerHeartbeat})
		c.deliver(func(m message) bool {
			request, isRequest := m.body.(*raft.AppendEntries)
			isTooFar := func(e raft.Entry) bool { return int(e.Index) > limits[m.to] }
			return !isRequest || (limits[m.to] > 0 && !slices.ContainsFunc(request.Entries, isTooFar))
		})
	}
}

func (c *cluster) status(id int) (status raft.Status) {
	c.servers[id].node.Inspect(&status)
	return status
}

func (c *cluster) role(id int) string        { return c.status(id).Role.String() }
func (c *cluster) leads(id int) bool         { return c.status(id).Role == raft.Leader }
func (c *cluster) log(id int) []raft.Entry   { return c.servers[id].log }
func (c *cluster) lastTerm(id int) raft.Term { return c.log(id)[len(c.log(id))-1].Term }

func (c *cluster) stores(id int, e raft.Entry) bool {
	return int(e.Index) <= len(c.log(id)) && c.log(id)[e.Index-1].Term == e.Term
}

// votes counts the votes for a candidate among some servers, which may include itself.
func (c *cluster) votes(candidate int, among ...int) (n int) {
	for _, id := range among {
		if id == candidate || slices.Contains(c.servers[id].granted, candidate) {
			n++
		}
	}
	return n
}
