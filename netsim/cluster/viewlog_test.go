package cluster_test

import (
	"fmt"
	"math/rand/v2"
	"reflect"
	"testing"
	"time"

	"raftarium/internal/testutil/slow"
	"raftarium/netsim/cluster"
	"raftarium/netsim/cluster/script"
)

func TestOneViewShowsTheLogsOfManyClones(t *testing.T) {
	for _, snapshot := range []int{0, 30_000} {
		t.Run(fmt.Sprint("snapshot size ", snapshot), func(t *testing.T) {
			cfg := config(func(c *script.Config) {
				c.Clients, c.Snapshot, c.Faults = 30, snapshot, []script.Fault{script.FaultCrash, script.FaultPartition}
			})
			plain, s := open(t, cfg, cluster.Options{}), open(t, cfg, cluster.Options{})
			count := slow.Count(4, 30)
			clones, want := make([]*cluster.Session, count), make([]cluster.View, count)
			for i := range clones {
				clones[i] = s.Clone()
				for _, each := range []*cluster.Session{plain, s, clones[i]} {
					each.Advance(300 * time.Millisecond)
				}
				plain.View(&want[i])
			}
			var v cluster.View
			for _, i := range rand.New(rand.NewPCG(1, 1)).Perm(len(clones)) {
				clones[i].View(&v)
				for k := range v.Servers {
					if !reflect.DeepEqual(v.Servers[k].Raft.Log, want[i].Servers[k].Raft.Log) {
						t.Fatalf("clone %d: S%d's log at %v in the reused view is\n%v\nwant the uncloned run's\n%v", i, k+1, v.Now, v.Servers[k].Raft.Log, want[i].Servers[k].Raft.Log)
					}
				}
			}
		})
	}
}
