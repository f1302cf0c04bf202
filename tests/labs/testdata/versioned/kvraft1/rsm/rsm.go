// Package rsm replicates a function. It takes no snapshots.
package rsm

import (
	"encoding/gob"
	"math/rand"
	"sync"
	"time"

	"course/labrpc"
	"course/raft"
)

type Entry struct {
	Token   int
	Request interface{}
}

type Machine struct {
	Node    *raft.Raft
	waiters sync.Map // by token
}

func New(ends []*labrpc.ClientEnd, self int, disk *raft.Persister, execute func(interface{}) interface{}) *Machine {
	gob.Register(Entry{})
	applied := make(chan raft.ApplyMsg)
	m := &Machine{Node: raft.Make(ends, self, disk, applied)}
	go func() {
		for message := range applied {
			entry, ok := message.Command.(Entry)
			if !ok {
				continue // a no-op
			}
			result := execute(entry.Request)
			if done, ok := m.waiters.Load(entry.Token); ok {
				done.(chan interface{}) <- result
			}
		}
	}()
	return m
}

// Submit returns nil if the server is not the leader, or no longer.
func (m *Machine) Submit(request interface{}) interface{} {
	entry, done := Entry{rand.Int(), request}, make(chan interface{}, 1)
	m.waiters.Store(entry.Token, done)
	defer m.waiters.Delete(entry.Token)
	_, term, leads := m.Node.Start(entry)
	for leads {
		// A deposed leader waits once more, because its successor may have committed the entry.
		current, still := m.Node.GetState()
		leads = still && current == term
		select {
		case result := <-done:
			return result
		case <-time.After(50 * time.Millisecond):
		}
	}
	return nil
}
