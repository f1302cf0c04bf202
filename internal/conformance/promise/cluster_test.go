package promise

import (
	"cmp"
	"fmt"
	"math/rand/v2"
	"slices"
	"strings"

	"raftarium/raft"
)

// testCluster runs real nodes. Its network loses, delays and repeats messages, and forges none. It knows nothing
// of the promises, and reports only what a user would call a failure of Raft.
type testCluster struct {
	ids      []raft.ID
	servers  [6]server // by ID
	services [6]string // the commands that each service has performed, each with a semicolon
	applied  [6]raft.Index
	inFlight []packet
	late     []packet // all that was ever sent

	leaders  map[raft.Term]raft.ID
	states   map[raft.Index]string
	commands int
	harm     string
}

type packet struct {
	from raft.ID
	raft.Send
}

// The kinds of harm.
const (
	twoLeaders = "a term has two leaders"
	divergence = "two services perform different commands at one index"
	rollback   = "a running service loses a write"
)

func newCluster(code raft.Implementation, ids ...raft.ID) *testCluster {
	c := &testCluster{ids: ids, leaders: map[raft.Term]raft.ID{}, states: map[raft.Index]string{}}
	for _, id := range ids {
		c.servers[id].attempt = &attempt{newMachine: code.New}
		c.restart(id)
	}
	return c
}

// actAtRandom does something to a server, or repeats some earlier messages.
func (c *testCluster) actAtRandom(random *rand.Rand) {
	id := c.ids[random.IntN(len(c.ids))]
	switch random.IntN(10) {
	case 0, 1:
		c.step(id, &raft.TimerFired{Key: raft.TimerElection})
	case 2, 3, 4:
		for _, id := range c.ids { // only leaders accept it
			c.propose(id)
		}
	case 5:
		c.restart(id)
	case 6:
		c.step(id, &raft.Compact{Index: c.applied[id], State: []byte(c.services[id])})
	default:
		for range min(len(c.late), 4) {
			c.inFlight = append(c.inFlight, c.late[random.IntN(len(c.late))])
		}
	}
}

// flowAtRandom delivers a few messages. One server may be cut off, and one disk may hang.
func (c *testCluster) flowAtRandom(random *rand.Rand) {
	cutOff := raft.ID(random.IntN(4))
	hanging := raft.ID(random.IntN(12))
	c.flow(random.IntN(12), hanging, func(p packet) bool { return p.from != cutOff && p.To != cutOff })
}

// flow delivers up to a number of the selected messages, and loses all others.
func (c *testCluster) flow(messages int, hangingDisk raft.ID, selects func(packet) bool) {
	for range messages {
		for _, id := range c.ids {
			if id != hangingDisk {
				c.finishWrites(id)
			}
			if c.servers[id].timerRunning(replyTimer) {
				c.step(id, &raft.TimerFired{Key: replyTimer})
			}
		}
		c.inFlight = slices.DeleteFunc(c.inFlight, func(p packet) bool { return !selects(p) })
		if len(c.inFlight) > 0 {
			p := c.inFlight[0]
			c.inFlight = c.inFlight[1:]
			c.step(p.To, &raft.Deliver{From: p.from, Msg: p.Msg})
		}
	}
	c.inFlight = nil
}

// enoughMessages lets each step of a script come to rest.
const enoughMessages = 100

func (p packet) isWithin(group []raft.ID) bool {
	return slices.Contains(group, p.from) && slices.Contains(group, p.To)
}

// elect lets the first server of a group run for election until it wins. Its entries are lost.
func (c *testCluster) elect(group ...raft.ID) {
	for range 3 {
		c.step(group[0], &raft.TimerFired{Key: raft.TimerElection})
		c.flow(enoughMessages, raft.None, func(p packet) bool { return p.isWithin(group) && p.Msg.Kind() != raft.KindAppendEntries })
	}
}

// replicate lets the first server of a group lead the others for a few heartbeats.
func (c *testCluster) replicate(group ...raft.ID) {
	for range 3 {
		c.step(group[0], &raft.TimerFired{Key: raft.TimerHeartbeat})
		c.flow(enoughMessages, raft.None, func(p packet) bool { return p.isWithin(group) })
	}
}

// write gives a command to the first server of a group, which reaches only the others.
func (c *testCluster) write(group ...raft.ID) {
	c.propose(group[0])
	c.replicate(group...)
}

// repeat delivers the messages that a group has exchanged in a term again.
func (c *testCluster) repeat(term raft.Term, group ...raft.ID) {
	c.inFlight = slices.DeleteFunc(slices.Clone(c.late), func(p packet) bool { return p.Msg.MessageTerm() != term })
	c.flow(enoughMessages, raft.None, func(p packet) bool { return p.isWithin(group) })
}

func (c *testCluster) propose(id raft.ID) {
	c.commands++
	c.step(id, &raft.Propose{Proposals: []raft.Proposal{{Data: fmt.Append(nil, c.commands)}}})
}

func (c *testCluster) restart(id raft.ID) {
	start := c.servers[id].boot()
	start.ID = id
	start.Servers = c.ids
	c.services[id] = ""
	c.applied[id] = 0
	c.step(id, start)
}

func (c *testCluster) finishWrites(id raft.ID) {
	for len(c.servers[id].writes) > 0 {
		c.step(id, &raft.Saved{Seq: c.servers[id].completeWrite().Seq})
	}
}

func (c *testCluster) step(id raft.ID, ev raft.Event) {
	s := &c.servers[id]
	if f := s.step(ev); f != nil {
		panic(f.Found)
	}
	if s.status.Role == raft.Leader {
		c.leaders[s.status.Term] = cmp.Or(c.leaders[s.status.Term], id)
		c.require(c.leaders[s.status.Term] == id, twoLeaders)
	}
	for _, send := range s.releaseSends(nil) {
		c.inFlight = append(c.inFlight, packet{id, send})
		c.late = append(c.late, packet{id, send})
	}
	for apply, ok := s.releaseApply(); ok; apply, ok = s.releaseApply() {
		if snapshot := apply.Snapshot; snapshot != nil {
			c.setState(id, snapshot.Index, string(snapshot.Data))
		}
		for _, e := range apply.Entries {
			c.setState(id, e.Index, c.services[id]+string(e.Data)+";")
		}
	}
}

func (c *testCluster) setState(id raft.ID, index raft.Index, state string) {
	c.states[index] = cmp.Or(c.states[index], state)
	c.require(c.states[index] == state, divergence)
	c.require(strings.HasPrefix(state, c.services[id]), rollback)
	c.services[id] = state
	c.applied[id] = index
}

func (c *testCluster) require(ok bool, harm string) {
	if !ok {
		c.harm = cmp.Or(c.harm, harm)
	}
}
