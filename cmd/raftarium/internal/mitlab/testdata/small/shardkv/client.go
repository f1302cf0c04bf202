// Package shardkv moves one key between two groups of package kvraft. It moves no sessions.
package shardkv

import (
	"sync/atomic"
	"time"

	"course/kvraft"
	"course/labrpc"
)

type Clerk struct {
	groups         [][]*labrpc.ClientEnd
	owner          *atomic.Int32 // the group with the key
	number, target int
}

func MakeClerk(groups [][]*labrpc.ClientEnd, owner *atomic.Int32) *Clerk {
	return &Clerk{groups: groups, owner: owner}
}

func (c *Clerk) Get(key string) string    { return c.send("Get", key, "") }
func (c *Clerk) Append(key, value string) { c.send("Append", key, value) }

func (c *Clerk) send(method, key, value string) string {
	c.number++
	request := kvraft.Request{Command: kvraft.Command{Method: method, Key: key, Value: value, Clerk: 1, Number: c.number}}
	for ; ; c.target++ {
		var result kvraft.Result
		if ends := c.groups[c.owner.Load()]; ends[c.target%len(ends)].Call("Store.Execute", request, &result) && result.Done {
			return result.Value
		}
		time.Sleep(10 * time.Millisecond)
	}
}
