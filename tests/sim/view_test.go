package sim

import (
	"encoding/json"
	"fmt"
	"testing"
	"time"

	"raftarium/netsim/cluster"
	"raftarium/raft"
	"raftarium/tests/builtin"
	"raftarium/tests/secondnode"
)

// reusesLog is a Raft that shows its log in a buffer which it overwrites, as the contract allows.
type reusesLog struct {
	raft.Machine
	shown []raft.Entry
}

func (m *reusesLog) Clone() raft.Machine { return &reusesLog{Machine: m.Machine.Clone()} }

func (m *reusesLog) Inspect(st *raft.Status) {
	m.Machine.Inspect(st)
	m.shown = append(m.shown[:0], st.Log...)
	st.Log = m.shown
}

// The rule: a view shows the state at the time of the call, whatever happens later.
func TestAViewNeverChanges(t *testing.T) {
	encode := func(v *cluster.View) string {
		for i := range v.Servers {
			if len(v.Servers[i].Raft.Log) == 0 {
				v.Servers[i].Raft.Log = nil
			}
		}
		text, err := json.Marshal([]any{v.Now, v.Servers, v.Clients, v.InFlight, v.Config, v.Stats, v.Verdict})
		if err != nil {
			t.Fatalf("encoding a view: %v", err)
		}
		return string(text)
	}
	reusing := raft.Implementation{Name: "reusing", New: func() raft.Machine { return &reusesLog{Machine: secondnode.Implementation().New()} }}
	for _, node := range []raft.Implementation{builtin.Code().Raft, reusing} {
		for seed, snapshot := range []string{"none", "none", "500"} {
			c := Test(t, Raft(node), Seed(uint64(seed)), Set("snapshot", snapshot), Set("latency", "10ms..30ms"),
				Set("clients", "3"), Set("workload", "mixed"), Set("faults", "crash,partition"), Set("for", "10s"))
			kept := map[*cluster.View]string{}
			for range 60 {
				c.Wait(130 * time.Millisecond)
				var direct cluster.View
				c.run.View(&direct)
				kept[c.View()] = encode(&direct)
			}

			if len(kept) != 60 {
				t.Fatalf("60 calls returned %d different views, want 60", len(kept))
			}
			for v, want := range kept {
				if got := encode(v); got != want {
					t.Fatalf("%s, seed %d: the view of %v is now\n%s\nwant\n%s", node.Name, seed, v.Now, got, want)
				}
			}
		}
	}
}

// BenchmarkViewInUntil measures one event of a wait whose condition takes a view. "reused" is the lower bound.
func BenchmarkViewInUntil(b *testing.B) {
	for _, servers := range []int{3, 25} {
		for _, kind := range []string{"reused", "own"} {
			b.Run(fmt.Sprintf("%d servers/%s", servers, kind), func(b *testing.B) {
				c := Test(b, Servers(servers), Timeout(time.Hour), Set("clients", fmt.Sprint(servers)), Set("workload", "mixed"))
				view := map[string]func() *cluster.View{"reused": c.currentView, "own": c.View}[kind]
				c.Wait(5 * time.Second)
				b.ReportAllocs()
				c.Until(func() bool { return view() == nil || !b.Loop() })
			})
		}
	}
}
