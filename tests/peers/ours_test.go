package peers

import (
	"fmt"

	"raftarium/raft"
	"raftarium/raft/core"
)

// ourCluster drives raftarium's core.
type ourCluster struct {
	nodes   []raft.Machine
	disks   []disk
	sent    int
	out     raft.Effects
	queue   []envelope
	applied []int
	data    []byte

	deliver raft.Deliver
	saved   raft.Saved
	propose raft.Propose
}

// disk does the work of etcd's MemoryStorage: it keeps the hard state and a copy of the log.
type disk struct {
	state raft.HardState
	log   []raft.Entry
}

func (d *disk) write(s *raft.Save) {
	d.state = s.State
	if s.From > 0 {
		d.log = append(d.log[:s.From-1], s.Entries...)
	}
}

type envelope struct {
	from, to raft.ID
	msg      raft.Message
}

func newOurs(size, bytes int) (cluster, error) {
	c := &ourCluster{data: make([]byte, bytes), applied: make([]int, size), disks: make([]disk, size)}
	var ids []raft.ID
	for i := range size {
		ids = append(ids, raft.ID(i+1))
	}
	for i, id := range ids {
		c.nodes = append(c.nodes, core.New())
		c.step(i, &raft.Start{ID: id, Servers: ids, Timing: raft.DefaultTiming})
	}
	c.step(0, &raft.TimerFired{Key: raft.TimerElection})
	c.drain()
	if c.applied[0] != 1 {
		return nil, fmt.Errorf("server 1 applied %d entries after its election, want 1, the leader's no-op", c.applied[0])
	}
	return c, nil
}

// step passes an event to a machine and handles its effects. All messages can leave at once,
// because the disk writes immediately.
func (c *ourCluster) step(i int, ev raft.Event) {
	for {
		c.out.Reset()
		c.nodes[i].Step(ev, &c.out)
		for k := range c.out.Saves {
			c.disks[i].write(&c.out.Saves[k])
		}
		for _, a := range c.out.Applies {
			c.applied[i] += len(a.Entries)
		}
		for _, s := range c.out.Sends {
			c.queue = append(c.queue, envelope{raft.ID(i + 1), s.To, s.Msg})
		}
		if len(c.out.Saves) == 0 {
			return
		}
		c.saved.Seq = c.out.Saves[len(c.out.Saves)-1].Seq
		ev = &c.saved
	}
}

func (c *ourCluster) drain() {
	for k := 0; k < len(c.queue); k++ {
		l := c.queue[k]
		c.deliver = raft.Deliver{From: l.from, Msg: l.msg}
		c.step(int(l.to-1), &c.deliver)
	}
	c.sent += len(c.queue)
	clear(c.queue)
	c.queue = c.queue[:0]
}

func (c *ourCluster) commit(events, each int) (int, error) {
	before := c.applied[0]
	for range events {
		c.propose.Proposals = c.propose.Proposals[:0]
		for k := range each {
			c.propose.Proposals = append(c.propose.Proposals, raft.Proposal{Handle: raft.Handle(k), Data: c.data})
		}
		c.step(0, &c.propose)
	}
	c.drain()
	return c.applied[0] - before, nil
}

func (c *ourCluster) entries() int { return c.applied[0] }

func (c *ourCluster) messages() int { return c.sent }
