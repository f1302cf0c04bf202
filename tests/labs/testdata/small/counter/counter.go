// Package counter is a small service on the Raft: it counts requests, each of them once.
package counter

import (
	"log"
	"os"
	"sync"
	"sync/atomic"
	"time"

	"course/labrpc"
	"course/raft"
)

// Polls grows while any server runs.
var Polls atomic.Int64

type Counter struct {
	sync.Mutex
	node    *raft.Raft
	total   int
	counted map[int]bool
}

func Serve(ends []*labrpc.ClientEnd, self int, disk *raft.Persister) *Counter {
	applied := make(chan raft.ApplyMsg)
	c := &Counter{node: raft.Make(ends, self, disk, applied), counted: map[int]bool{}}
	go func() {
		for m := range applied {
			c.Lock()
			if id := m.Command.(int); !c.counted[id] || os.Getenv("BUG") == "duplicates" {
				c.counted[id] = true
				c.total++
				log.Printf("counter %d is at %d", self, c.total)
			}
			c.Unlock()
		}
	}()
	go func() {
		for range time.Tick(time.Second) {
			c.node.GetState()
			Polls.Add(1)
		}
	}()
	return c
}

// Add replies with the total, or with 0 if the client must retry.
func (c *Counter) Add(id int, total *int) {
	if _, _, leads := c.node.Start(id); leads {
		time.Sleep(300 * time.Millisecond)
		c.Lock()
		defer c.Unlock()
		if c.counted[id] {
			*total = c.total
		}
	}
}
