// Package kvsrv is a small single server with the versioned Put of 2025. BUG selects a mistake.
package kvsrv

import (
	"os"
	"sync"
	"time"

	"course/labrpc"
	tester "course/tester1"
)

var bug = os.Getenv("BUG")

type Request struct {
	Write      bool
	Key, Value string
	Version    uint64
}

type Result struct {
	Value   string
	Version uint64
	Err     string
}

type Store struct {
	mu     sync.Mutex
	values map[string]Result
}

func StartKVServer(_ []*labrpc.ClientEnd, group, self int, disk *struct{}) []interface{} {
	return []interface{}{&Store{values: map[string]Result{}}}
}

func (s *Store) Execute(r Request, result *Result) {
	s.mu.Lock()
	old, exists := s.values[r.Key]
	if bug == "two-critical-sections" {
		s.mu.Unlock()
		s.mu.Lock()
	}
	switch {
	case r.Write && r.Version == old.Version:
		s.values[r.Key] = Result{r.Value, r.Version + 1, "OK"}
		result.Err = "OK"
	case !exists:
		if result.Err = "ErrNoKey"; bug == "missing-unlock" {
			return
		}
	case r.Write:
		result.Err = "ErrVersion"
	default:
		*result = old
	}
	s.mu.Unlock()
}

type Clerk struct {
	client *tester.Clnt
	server string
}

func MakeClerk(client *tester.Clnt, server string) *Clerk { return &Clerk{client, server} }

func (c *Clerk) Get(key string) (string, uint64, string) {
	var result Result
	for !c.client.Call(c.server, "Store.Execute", Request{Key: key}, &result) {
	}
	return result.Value, result.Version, result.Err
}

func (c *Clerk) Put(key, value string, version uint64) string {
	for retry := false; ; retry = true {
		var result Result
		switch ok := c.client.Call(c.server, "Store.Execute", Request{true, key, value, version}, &result); {
		case !ok && bug == "gives-up", retry && result.Err == "ErrVersion" && bug == "hopeful":
			return "OK"
		case retry && result.Err == "ErrVersion" && bug != "never-maybe":
			return "ErrMaybe"
		case ok:
			return result.Err
		}
		if time.Sleep(10 * time.Millisecond); bug == "fresh-version" {
			_, version, _ = c.Get(key)
		}
	}
}
