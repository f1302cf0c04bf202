package counter

import (
	"testing"
	"time"

	"course/labrpc"
	other "course/other1"
	"course/raft"
	tester "course/tester1"
)

func TestRestart4B(t *testing.T) {
	network, disks := labrpc.MakeNetwork(), make([]*tester.Persister, 3)
	for i := range disks {
		disks[i] = &tester.Persister{Persister: raft.MakePersister()}
	}
	for id := 1; id <= 3; id++ {
		if tester.Start("other1d"); other.Limit != -1 {
			t.Fatalf("the other program has the flag %d", other.Limit)
		}
		if !tester.CanAnnotate() {
			t.Fatal("the process has no connection to the tester")
		}
		total := 0
		tester.Run(network, disks, func(all []*tester.DaemonClnt) {
			for try := 0; total == 0; try++ {
				time.Sleep(time.Second)
				all[try%len(all)].Call("Counter.Add", id, &total)
			}
		})
		before := Polls.Load()
		time.Sleep(5 * time.Second)
		if more := Polls.Load() - before; total != id || more > 0 || tester.MaxRaftState != 700 {
			t.Fatalf("total %d after %d requests, %d polls by killed processes, flag %d", total, id, more, tester.MaxRaftState)
		}
	}
}
