package counter

import (
	"testing"
	"time"

	"course/labrpc"
	"course/raft"
)

// TestCount4A stands for a test of the course.
func TestCount4A(t *testing.T) {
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
		c, s := Serve(dial(i), i, raft.MakePersister()), labrpc.MakeServer()
		defer c.node.Kill()
		s.AddService(labrpc.MakeService(c))
		s.AddService(labrpc.MakeService(c.node))
		network.AddServer(i, s)
	}
	// Some clerks panic when they get no reply, also after their test.
	defer time.AfterFunc(time.Hour, func() { panic("no reply") }).Reset(5 * time.Second)
	client := dial(servers)
	for id := 1; id <= 40; id++ {
		total := 0
		network.LongReordering(id > 20)
		for try := 0; !client[try%servers].Call("Counter.Add", id, &total) || total == 0; try++ {
			time.Sleep(time.Second / 100)
		}
		if total != id {
			t.Fatalf("the total is %d after %d requests", total, id)
		}
	}
}
