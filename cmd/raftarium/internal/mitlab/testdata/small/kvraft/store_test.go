package kvraft

import (
	"fmt"
	"testing"

	"course/labrpc"
	"course/raft"
)

// TestAppends stands for a test of the course.
func TestAppends(t *testing.T) {
	const servers = 3
	network := labrpc.MakeNetwork()
	defer network.Cleanup()
	network.Reliable(false)
	dial := func(from int) (ends []*labrpc.ClientEnd) {
		for to := 0; to < servers; to++ {
			name := [2]int{from, to}
			ends = append(ends, network.MakeEnd(name))
			network.Connect(name, to)
			network.Enable(name, true)
		}
		return ends
	}
	for i := 0; i < servers; i++ {
		store, s := StartKVServer(dial(i), i, raft.MakePersister(), -1), labrpc.MakeServer()
		defer store.Kill()
		s.AddService(labrpc.MakeService(store))
		s.AddService(labrpc.MakeService(store.node))
		network.AddServer(i, s)
	}
	clerk, reader, want := MakeClerk(dial(servers)), MakeClerk(dial(servers+1)), ""
	for i := 0; i < 60; i++ {
		value := fmt.Sprintf("<%d>", i)
		clerk.Append("a", value)
		want += value
	}
	if reader.Append("a", "!"); reader.Get("a") != want+"!" {
		t.Fatal("the value is wrong")
	}
}

// TestTwoStores uses one key in two clusters.
func TestTwoStores(t *testing.T) {
	TestAppends(t)
	TestAppends(t)
}
