// Package rsm has the Submit of the labs since 2025. It is added to a copy of the folder small.
package rsm

import (
	"encoding/gob"
	"os"
	"sync"

	"course/labrpc"
	"course/raft"
)

var bug = os.Getenv("BUG")

// Op has no ID, so only the type of its request tells two commands apart.
type Op struct{ Request interface{} }

type RSM struct {
	sync.Mutex
	node    *raft.Raft
	waiters map[int]chan Op // by index
}

func New(ends []*labrpc.ClientEnd, self int) *RSM {
	gob.Register(Op{})
	applied := make(chan raft.ApplyMsg)
	m := &RSM{node: raft.Make(ends, self, raft.MakePersister(), applied), waiters: map[int]chan Op{}}
	go func() {
		for message := range applied {
			m.Lock()
			if done := m.waiters[message.CommandIndex]; done != nil {
				done <- message.Command.(Op)
			}
			m.Unlock()
		}
	}()
	return m
}

// Submit returns the applied request as its result.
func (m *RSM) Submit(request interface{}) (string, interface{}) {
	done := make(chan Op, 1)
	m.Lock()
	index, _, leads := m.node.Start(Op{request})
	if leads {
		m.waiters[index] = done
	}
	m.Unlock()
	if !leads {
		return "ErrWrongLeader", nil
	}

	applied := <-done
	if applied.Request != request && bug != "index-only" {
		return "ErrWrongLeader", nil
	}
	return "OK", applied.Request
}
