// Package kvraft is a small key-value service with the interface of the labs up to 2024. As in
// package raft, BUG selects a mistake or a correct variant, and "blame" marks a line of the report.
package kvraft

import (
	"math/rand"
	"os"
	"time"

	"course/labrpc"
)

var bug = os.Getenv("BUG")

type Command struct {
	Method, Key, Value string
	Clerk, Number      int
}

type Request struct {
	Command Command
	Attempt int
}

type Result struct {
	Done  bool
	Value string
}

type Clerk struct {
	ends               []*labrpc.ClientEnd
	id, number, target int
}

func MakeClerk(ends []*labrpc.ClientEnd) *Clerk { return &Clerk{ends: ends, id: rand.Int()} }

func (c *Clerk) Get(key string) string    { return c.send("Get", key, "") }
func (c *Clerk) Put(key, value string)    { c.send("Put", key, value) }
func (c *Clerk) Append(key, value string) { c.send("Append", key, value) }

func (c *Clerk) send(method, key, value string) string {
	if bug == "shared-id" {
		c.id = 0
	}
	for attempt := 0; ; attempt++ {
		if attempt == 0 || bug == "new-sequence" {
			c.number++
		}
		request := Request{Command: Command{method, key, value, c.id, c.number}}
		if bug == "numbered-tries" {
			request.Attempt = attempt
		}
		var result Result
		ok := c.ends[c.target].Call("Store.Execute", request, &result) // blame: new-sequence handler-only one-server
		if result.Done || !ok && bug == "gives-up" && method != "Get" {
			return result.Value
		}
		if ok || bug != "one-server" {
			c.target = (c.target + 1) % len(c.ends)
		}
		time.Sleep(10 * time.Millisecond)
	}
}
