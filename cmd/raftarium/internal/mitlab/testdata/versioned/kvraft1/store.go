// Package kvraft is a small service with the versioned Put of 2025. BUG selects a mistake.
package kvraft

import (
	"bytes"
	"encoding/gob"
	"os"
	"strings"
	"sync"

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
	Accepted   bool // by the handler
}

type Result struct {
	Value   string
	Version Version
	Err     Err // "" from a server that does not lead
}

// table is the replicated state.
type table struct {
	sync.Mutex
	values map[string]Result
}

// accepts reports whether a request may write. The caller holds the lock.
func (t *table) accepts(r Request) bool {
	return r.Write && (r.Version == t.values[r.Key].Version || bug == "no-version-check")
}

func (t *table) Execute(request interface{}) interface{} {
	t.Lock()
	defer t.Unlock()
	r := request.(Request)
	switch old, exists := t.values[r.Key]; {
	case t.accepts(r) || r.Accepted:
		t.values[r.Key] = Result{r.Value, old.Version + 1, "OK"}
	case !exists && bug == "missing-key-ok":
		return Result{Err: "OK"}
	case !exists:
		return Result{Err: "ErrNoKey"}
	case r.Write:
		return Result{Err: "ErrVersion"}
	}
	return t.values[r.Key]
}

func (t *table) Snapshot() []byte {
	t.Lock()
	defer t.Unlock()
	var b bytes.Buffer
	if err := gob.NewEncoder(&b).Encode(t.values); err != nil {
		panic(err)
	}
	return b.Bytes()
}

func (t *table) Restore(image []byte) {
	t.Lock()
	defer t.Unlock()
	if bug == "no-restore" {
		return
	}
	if err := gob.NewDecoder(bytes.NewReader(image)).Decode(&t.values); err != nil || bug == "restore-panics" {
		panic("bad snapshot")
	}
	for key, r := range t.values {
		if bug == "unsaved-versions" {
			t.values[key] = Result{r.Value, 0, r.Err}
		} else if bug == "first-versions" {
			t.values[key] = Result{r.Value, 1, r.Err}
		}
	}
}

type Store struct {
	table   *table
	machine *rsm.Machine
}

func StartKVServer(ends []*labrpc.ClientEnd, group, self int, disk *raft.Persister, limit int) []interface{} {
	gob.Register(Request{})
	t := &table{values: map[string]Result{}}
	m := rsm.New(ends, self, disk, limit, t)
	return []interface{}{&Store{t, m}, m.Node}
}

func (s *Store) Execute(r Request, result *Result) {
	if bug == "version-check-in-handler" {
		s.table.Lock()
		r.Accepted = s.table.accepts(r)
		s.table.Unlock()
	}
	*result, _ = s.machine.Submit(r).(Result)
}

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
	return c.send(Request{Write: true, Key: key, Value: value, Version: version}).Err
}

func (c *Clerk) send(r Request) Result {
	for uncertain := false; ; c.target = (c.target + 1) % len(c.servers) {
		var result Result
		ok := c.client.Call(c.servers[c.target], "Store.Execute", r, &result)
		switch {
		case result.Err != "ErrVersion" || !uncertain && bug != "always-maybe" || bug == "never-maybe":
		case bug == "hopeful":
			result.Err = "OK"
		case bug == "fresh-version":
			r.Version, result.Err = c.send(Request{Key: r.Key}).Version, ""
		default:
			result.Err = "ErrMaybe"
		}
		if result.Err != "" || bug == "no-retry" {
			return result
		}
		uncertain = uncertain || !ok || !strings.HasPrefix(bug, "maybe-only-after-loss")
	}
}
