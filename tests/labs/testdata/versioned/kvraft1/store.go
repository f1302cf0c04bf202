// Package kvraft is a small service with the versioned Put of 2025. BUG selects a mistake.
package kvraft

import (
	"encoding/gob"
	"os"
	"strings"

	"course/kvraft1/rsm"
	"course/labrpc"
	"course/raft"
	tester "course/tester1"
)

var bug = os.Getenv("BUG")

type (
	Err     string
	Version uint64
)

type Request struct {
	Write      bool
	Key, Value string
	Version    Version
}

type Result struct {
	Value   string
	Version Version
	Err     Err // "" from a server that does not lead
}

type Store struct{ machine *rsm.Machine }

func StartKVServer(ends []*labrpc.ClientEnd, group, self int, disk *raft.Persister, limit int) []interface{} {
	gob.Register(Request{})
	values := map[string]Result{}
	m := rsm.New(ends, self, disk, func(request interface{}) interface{} {
		r := request.(Request)
		switch old, exists := values[r.Key]; {
		case r.Write && r.Version == old.Version:
			values[r.Key] = Result{r.Value, r.Version + 1, "OK"}
		case !exists:
			return Result{Err: "ErrNoKey"}
		case r.Write:
			return Result{Err: "ErrVersion"}
		}
		return values[r.Key]
	})
	return []interface{}{&Store{m}, m.Node}
}

func (s *Store) Execute(r Request, result *Result) { *result, _ = s.machine.Submit(r).(Result) }

type Clerk struct {
	client  *tester.Clnt
	servers []string
	target  int
}

func MakeClerk(client *tester.Clnt, servers []string) interface{} {
	return &Clerk{client: client, servers: servers}
}

func (c *Clerk) Get(key string) (string, Version, Err) {
	r := c.send(Request{Key: key})
	return r.Value, r.Version, r.Err
}

func (c *Clerk) Put(key, value string, version Version) Err {
	return c.send(Request{true, key, value, version}).Err
}

func (c *Clerk) send(r Request) Result {
	for uncertain := false; ; c.target = (c.target + 1) % len(c.servers) {
		var result Result
		ok := c.client.Call(c.servers[c.target], "Store.Execute", r, &result)
		if uncertain && result.Err == "ErrVersion" && bug != "never-maybe" {
			result.Err = "ErrMaybe"
		}
		if result.Err != "" || bug == "no-retry" {
			return result
		}
		uncertain = uncertain || !ok || !strings.HasPrefix(bug, "maybe-only-after-loss")
	}
}
