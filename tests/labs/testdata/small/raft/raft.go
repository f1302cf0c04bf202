// Package raft is a small Raft in the style of the course labs, as input for the tests of
// `raftarium lab`. The environment variable BUG selects a mistake or a correct variant. A comment
// "blame: BUG" marks the line that the report must name.
package raft

import (
	"bytes"
	"encoding/gob"
	"math/rand"
	"os"
	"sync"
	"time"

	"course/labrpc"
)

var bug = os.Getenv("BUG")

// dice is seeded from the clock before virtual time begins, as in many solutions.
var dice = struct {
	sync.Mutex
	*rand.Rand
}{Rand: rand.New(rand.NewSource(time.Now().UnixNano()))}

const (
	roleFollower = iota
	roleCandidate
	roleLeader
)

const noVote = -1

type ApplyMsg struct {
	CommandValid, SnapshotValid               bool
	CommandIndex, SnapshotIndex, SnapshotTerm int
	Command                                   interface{}
	Snapshot                                  []byte
}

type Item struct {
	Term  int
	Value interface{}
}

// durable is the state on the disk. Log[0] stands for the snapshot.
type durable struct {
	Term, VotedFor, Base int
	Log                  []Item
}

type Raft struct {
	sync.Mutex
	durable
	ends                         []*labrpc.ClientEnd
	disk                         *Persister
	self, role, votes            int
	commit, applied, unprotected int
	next, match                  []int
	image                        []byte
	deadline                     time.Time
	stop                         chan struct{}
}

func Make(ends []*labrpc.ClientEnd, self int, disk *Persister, out chan ApplyMsg) *Raft {
	r := &Raft{ends: ends, self: self, disk: disk, image: disk.ReadSnapshot(), stop: make(chan struct{})}
	if gob.NewDecoder(bytes.NewReader(disk.ReadRaftState())).Decode(&r.durable) != nil {
		r.durable = durable{VotedFor: noVote, Log: []Item{{}}}
	}
	r.commit = r.Base
	r.postpone()
	go r.every(20*time.Millisecond, r.tick)
	go r.every(20*time.Millisecond, func() { r.deliver(out) })
	return r
}

func (r *Raft) every(d time.Duration, f func()) {
	for {
		select {
		case <-r.stop:
			return
		case <-time.After(d):
			f()
		}
	}
}

func (r *Raft) Kill() { close(r.stop) }

func (r *Raft) GetState() (int, bool) {
	r.Lock()
	defer r.Unlock()
	return r.Term, r.role == roleLeader
}

func (r *Raft) Start(value interface{}) (int, int, bool) {
	r.Lock()
	defer r.Unlock()
	if r.role == roleLeader {
		r.Log = append(r.Log, Item{r.Term, value})
		r.save()
	}
	return r.last(), r.Term, r.role == roleLeader
}

func (r *Raft) Snapshot(index int, image []byte) {
	r.Lock()
	defer r.Unlock()
	if index > r.Base {
		r.compact(index, r.termAt(index), image)
	}
}

func (r *Raft) compact(index, term int, image []byte) {
	rest := []Item{{Term: term}}
	if index >= r.Base && index <= r.last() && r.termAt(index) == term {
		rest = append(rest, r.Log[index-r.Base+1:]...)
	}
	r.Log, r.Base, r.image = rest, index, image // blame: old-snapshot
	r.save()
}

func (r *Raft) last() int        { return r.Base + len(r.Log) - 1 }
func (r *Raft) termAt(i int) int { return r.Log[i-r.Base].Term }

func (r *Raft) save() {
	var b bytes.Buffer
	if err := gob.NewEncoder(&b).Encode(r.durable); err != nil {
		panic(err)
	}
	r.disk.Save(b.Bytes(), r.image)
}

func (r *Raft) postpone() {
	dice.Lock()
	defer dice.Unlock()
	r.deadline = time.Now().Add(time.Duration(300+dice.Intn(300)) * time.Millisecond)
}

// see adopts a higher term, and reports whether the term is the current one.
func (r *Raft) see(term int) bool {
	if term > r.Term {
		r.Term, r.VotedFor, r.role = term, noVote, roleFollower // blame: term-after-unlock
		r.postpone()
		r.save()
	}
	return term == r.Term
}

func (r *Raft) tick() {
	r.Lock() // blame: deadlock sleep-with-lock
	defer r.Unlock()
	switch {
	case time.Now().Before(r.deadline):
	case r.role == roleLeader:
		r.misbehave()
		r.broadcast()
	case bug != "no-election":
		r.campaign()
	}
}

func (r *Raft) deliver(out chan ApplyMsg) {
	var batch []ApplyMsg
	r.Lock()
	if r.applied < r.Base {
		r.applied = r.Base
		batch = append(batch, ApplyMsg{SnapshotValid: true, SnapshotIndex: r.Base, SnapshotTerm: r.Log[0].Term, Snapshot: r.image})
	}
	for r.applied < r.commit && r.applied < r.last() {
		r.applied++
		batch = append(batch, ApplyMsg{CommandValid: true, CommandIndex: r.applied, Command: r.Log[r.applied-r.Base].Value})
	}
	r.Unlock()
	if bug == "parallel-apply" {
		go send(batch, out)
	} else {
		send(batch, out)
	}
}

func send(batch []ApplyMsg, out chan ApplyMsg) {
	if bug == "skip-apply" && len(batch) > 1 {
		batch = batch[1:]
	}
	for _, m := range batch {
		out <- m // blame: skip-apply commit-unchecked parallel-apply
	}
}
