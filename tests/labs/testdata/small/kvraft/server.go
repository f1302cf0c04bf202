package kvraft

import (
	"bytes"
	"encoding/gob"
	"sync"
	"time"

	"course/labrpc"
	"course/raft"
)

// content is the replicated state.
type content struct {
	Values   map[string]string
	Sessions map[int]int // the last number of each clerk
}

type outcome struct {
	command Command
	value   string
}

type Store struct {
	mu sync.Mutex
	content
	node    *raft.Raft
	waiters map[int][]chan outcome
	work    chan func()
}

func StartKVServer(ends []*labrpc.ClientEnd, self int, disk *raft.Persister, limit int) *Store {
	gob.Register(Command{})
	applied := make(chan raft.ApplyMsg)
	s := &Store{node: raft.Make(ends, self, disk, applied), waiters: map[int][]chan outcome{}, work: make(chan func())}
	s.content = content{map[string]string{}, map[int]int{}}
	go func() {
		for f := range s.work {
			f()
		}
	}()
	go func() {
		for m := range applied {
			s.mu.Lock()
			if m.SnapshotValid {
				s.restore(m.SnapshotIndex, m.Snapshot)
			} else if s.apply(m); limit > 0 && len(disk.ReadRaftState()) > limit {
				s.node.Snapshot(m.CommandIndex, s.encode())
			}
			s.mu.Unlock()
		}
	}()
	return s
}

func (s *Store) Kill() { s.node.Kill() }

func (s *Store) Execute(r Request, result *Result) { // blame: local-get
	c := r.Command
	_, leads := s.node.GetState()
	s.mu.Lock() // blame: missing-unlock
	if c.Method == "Get" && leads && bug == "local-get" || c.Method != "Get" && s.repeated(c) && bug != "shared-id" {
		*result = Result{true, s.Values[c.Key]}
		if bug != "missing-unlock" {
			s.mu.Unlock()
		}
		return
	}
	s.mu.Unlock()
	done := make(chan outcome, 1)
	if bug == "worker" {
		s.work <- func() { s.propose(c, done) }
	} else {
		s.propose(c, done)
	}
	if bug == "early-reply" && leads && c.Method != "Get" {
		result.Done = true
		return
	}
	timeout := time.After(time.Second)
	if bug == "late-waiter" || bug == "no-timeout" {
		timeout = nil
	}
	select { // blame: late-waiter
	case o, applied := <-done:
		*result = Result{o.command == c || applied && bug == "index-only", o.value}
	case <-timeout:
	}
}

// propose closes done if the outcome cannot be known.
func (s *Store) propose(c Command, done chan outcome) {
	s.mu.Lock()
	defer s.mu.Unlock()
	index, _, leads := s.node.Start(c) // blame: handler-only unsaved-sessions index-only late-waiter early-reply
	if !leads {
		close(done)
		return
	}
	if bug == "late-waiter" || bug == "late-waiter-with-timeout" {
		s.mu.Unlock()
		s.mu.Lock()
	}
	s.waiters[index] = append(s.waiters[index], done)
}

func (s *Store) repeated(c Command) bool {
	return c.Number <= s.Sessions[c.Clerk] && (c.Method != "Put" || bug != "repeated-put")
}

func (s *Store) apply(m raft.ApplyMsg) {
	c, ok := m.Command.(Command)
	if ok && c.Method != "Get" && (!s.repeated(c) || bug == "handler-only") {
		if s.Sessions[c.Clerk] = c.Number; c.Method == "Put" {
			s.Values[c.Key] = ""
		}
		s.Values[c.Key] += c.Value
	}
	for _, done := range s.waiters[m.CommandIndex] {
		done <- outcome{c, s.Values[c.Key]}
	}
	delete(s.waiters, m.CommandIndex)
}

func (s *Store) encode() []byte {
	saved := s.content
	if bug == "unsaved-sessions" {
		saved.Sessions = nil
	}
	var b bytes.Buffer
	if err := gob.NewEncoder(&b).Encode(saved); err != nil {
		panic(err)
	}
	return b.Bytes()
}

func (s *Store) restore(last int, image []byte) {
	if err := gob.NewDecoder(bytes.NewReader(image)).Decode(&s.content); err != nil {
		panic(err)
	}
	for index, list := range s.waiters {
		if index <= last {
			for _, done := range list {
				close(done)
			}
			delete(s.waiters, index)
		}
	}
}
