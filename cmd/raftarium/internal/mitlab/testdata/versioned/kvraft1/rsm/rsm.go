// Package rsm replicates a state machine.
package rsm

import (
	"encoding/gob"
	"math/rand"
	"os"
	"sync"
	"sync/atomic"
	"time"

	"course/labrpc"
	"course/raft"
)

var bug = os.Getenv("BUG")

type Entry struct {
	Server, Token int
	Request       interface{}
}

type State interface {
	Execute(request interface{}) interface{}
	Snapshot() []byte
	Restore([]byte)
}

type Machine struct {
	Node     *raft.Raft
	self     int
	requests atomic.Int32
	waiters  sync.Map // by token
}

func New(ends []*labrpc.ClientEnd, self int, disk *raft.Persister, limit int, state State) *Machine {
	gob.Register(Entry{})
	applied := make(chan raft.ApplyMsg)
	m := &Machine{Node: raft.Make(ends, self, disk, applied), self: self}
	go func() {
		for message := range applied {
			if message.SnapshotValid {
				state.Restore(message.Snapshot)
			}
			entry, ok := message.Command.(Entry)
			if !ok {
				continue // a snapshot or a no-op
			}
			result := state.Execute(entry.Request)
			if entry.Server == self {
				if done, ok := m.waiters.LoadAndDelete(entry.Token); ok {
					done.(chan interface{}) <- result
				}
			}
			if limit > 0 && len(disk.ReadRaftState()) > limit {
				m.Node.Snapshot(message.CommandIndex, state.Snapshot())
			}
		}
	}()
	return m
}

// Submit returns nil if the server is not the leader, or no longer.
func (m *Machine) Submit(request interface{}) interface{} {
	entry, done := Entry{m.self, rand.Int(), request}, make(chan interface{}, 1)
	if bug == "counted-tokens" {
		entry.Token = int(m.requests.Add(1))
	}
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
