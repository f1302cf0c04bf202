// Package kvsrv is a small single server of 2024, whose Append returns the old value. BUG selects a
// mistake or a correct variant.
package kvsrv

import (
	"math/rand"
	"os"
	"sync"

	"course/labrpc"
)

var bug = os.Getenv("BUG")

type Request struct {
	Method, Key, Value string
	Clerk, Number      int
}

type session struct {
	number int
	result string
}

type Store struct {
	mu       sync.Mutex
	values   map[string]string
	sessions map[int]session
}

func StartKVServer() *Store {
	return &Store{values: map[string]string{}, sessions: map[int]session{}}
}

func (s *Store) Execute(r Request, result *string) {
	s.mu.Lock()
	defer s.mu.Unlock()
	*result = s.values[r.Key]
	switch last := s.sessions[r.Clerk]; {
	case r.Method == "Forget":
		delete(s.sessions, r.Clerk)
	case r.Method == "Get":
	case r.Number <= last.number && bug != "no-sessions":
		if bug != "current-value" {
			*result = last.result
		}
	default:
		s.sessions[r.Clerk] = session{r.Number, *result}
		if r.Method == "Put" {
			s.values[r.Key] = ""
		}
		s.values[r.Key] += r.Value
	}
}

type Clerk struct {
	end        *labrpc.ClientEnd
	id, number int
}

func MakeClerk(end *labrpc.ClientEnd) *Clerk {
	if bug == "shared-id" {
		return &Clerk{end: end}
	}
	return &Clerk{end: end, id: rand.Int()}
}

func (c *Clerk) Get(key string) string           { return c.send("Get", key, "") }
func (c *Clerk) Put(key, value string)           { c.send("Put", key, value) }
func (c *Clerk) Append(key, value string) string { return c.send("Append", key, value) }

func (c *Clerk) send(method, key, value string) (result string) {
	for c.number++; !c.end.Call("Store.Execute", Request{method, key, value, c.id, c.number}, &result); {
		if bug == "new-sequence" {
			c.number++
		}
	}
	for bug == "acknowledges" && !c.end.Call("Store.Execute", Request{Method: "Forget", Clerk: c.id}, new(string)) {
	}
	return result
}
