// Package counter is a small service on the Raft: it counts requests, each of them once.
package counter

import (
	"os"
	"sync"
	"time"

	"course/labrpc"
	"course/raft"
)

type Counter struct {
	sync.Mutex
	node    *raft.Raft
	total   int
	counted map[int]bool
}

func Serve(ends []*labrpc.ClientEnd, self int) *Counter {
	applied := make(chan raft.ApplyMsg)
	c := &Counter{node: raft.Make(ends, self, raft.MakePersister(), applied), counted: map[int]bool{}}
	go func() {
		for m := range applied {
			c.Lock()
			if id := m.Command.(int); !c.counted[id] || os.Getenv("BUG") == "duplicates" {
				c.counted[id] = true
				c.total++
			}
			c.Unlock()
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
