package sim

import (
	"encoding/json"
	"fmt"
	"strings"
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

// busyCluster returns a cluster in which most of a view's lists keep changing.
func busyCluster(t *testing.T) *TestCluster {
	c := Test(t, Servers(4), Set("clients", "3"), Set("workload", "mixed"), Set("window", "3"), Set("sessions", "2"),
		Set("reads", "index"), Set("snapshot", "500"), Set("latency", "10ms..30ms"))
	for _, action := range []string{"latency s1 s2 5ms", "cut s3 -> s4", "without pre-vote", "when leaders 1 add s5"} {
		c.Do("%s", action)
	}
	return c
}

// Successive views share memory, so this test takes one after every event.
func TestEveryViewOfAWaitEqualsAFreshOneForever(t *testing.T) {
	encode := func(v *cluster.View) string {
		fields := struct {
			*cluster.View
			Ledger, Playback struct{} // these hide two fields that aren't plain data
		}{View: v}
		text, err := json.Marshal(fields)
		if err != nil {
			t.Fatalf("encoding a view: %v", err)
		}
		return strings.ReplaceAll(string(text), "[]", "null")
	}
	c := busyCluster(t)
	var views []*cluster.View
	var want []string
	for _, action := range []string{"note start", "crash leader", "heal", "restart all", "with pre-vote", "cut s2 -> s1"} {
		c.Do("%s", action)
		end := c.Now() + 400*time.Millisecond
		c.Until(func() bool {
			var fresh cluster.View
			c.run.View(&fresh)
			views = append(views, c.View())
			want = append(want, encode(&fresh))
			return c.Now() >= end
		})
	}

	for i, v := range views {
		if got := encode(v); got != want[i] {
			t.Fatalf("the view after event %d is now\n%s\nwant\n%s", v.Events, got, want[i])
		}
	}
}

func TestAViewsAllocationsDoNotGrowWithTheCluster(t *testing.T) {
	const most = 10
	c := Test(t, Servers(25), Set("clients", "25"), Set("workload", "mixed"))
	c.Wait(time.Second)
	if got := testing.AllocsPerRun(10, func() { c.View() }); got > most {
		t.Errorf("a view of 25 unchanged servers takes %v allocations, want at most %d", got, most)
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
