package rsm

import (
	"encoding/gob"
	"testing"
	"time"

	"course/labrpc"
)

type (
	first  struct{}
	second struct{}
)

const size = 3

// start returns three connected servers, and a function that crashes them.
func start() (network *labrpc.Network, servers []*RSM, stop func()) {
	gob.Register(first{})
	gob.Register(second{})
	network = labrpc.MakeNetwork()
	for self := 0; self < size; self++ {
		var ends []*labrpc.ClientEnd
		for peer := 0; peer < size; peer++ {
			name := [2]int{self, peer}
			ends = append(ends, network.MakeEnd(name))
			network.Connect(name, peer)
			network.Enable(name, true)
		}
		servers = append(servers, New(ends, self))
		server := labrpc.MakeServer()
		server.AddService(labrpc.MakeService(servers[self].node))
		network.AddServer(self, server)
	}
	return network, servers, func() {
		network.Cleanup()
		for _, s := range servers {
			s.node.Kill()
		}
	}
}

// TestIdle passes whatever the servers do.
func TestIdle(t *testing.T) {
	_, _, stop := start()
	defer stop()
	time.Sleep(5 * time.Second)
}

// TestReplaced lets a new leader replace an entry, and fails in any case.
func TestReplaced(t *testing.T) {
	network, servers, stop := start()
	defer stop()
	leader := func(except int) int {
		time.Sleep(2 * time.Second)
		for id, s := range servers {
			if _, leads := s.node.GetState(); leads && id != except {
				return id
			}
		}
		panic("no leader")
	}
	old := leader(-1)
	connectOld := func(yes bool) {
		for peer := range servers {
			network.Enable([2]int{old, peer}, yes)
			network.Enable([2]int{peer, old}, yes)
		}
	}

	connectOld(false)
	go servers[old].Submit(first{})
	servers[leader(old)].Submit(second{})
	connectOld(true)
	time.Sleep(2 * time.Second)
	t.Fatal("the end")
}
