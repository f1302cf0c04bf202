package given

import (
	"cmp"
	"fmt"
	"math/rand/v2"
	"slices"
	"strings"
	"testing"
	"time"

	"raftarium/internal/testutil/slow"
	"raftarium/netsim/cluster"
	"raftarium/netsim/cluster/script"
	"raftarium/raft"
)

// The actions of hostile runs. Each %s is a random server.
var (
	disturbances = []string{
		"timeout %s", "timeout %s", "timeout %s", "timeout %s", "timeout %s", "timeout %s", "transfer %s",
		"put c1 x a via %s", "put c2 x b via %s", "put c3 x c via %s", "crash %s", "tear %s", "restart all", "restart all",
		"isolate %s %s", "heal", "heal", "heal", "pause %s", "resume all", "resume all",
		"latency %s %s 150ms", "latency 1ms..20ms", "disk %s 60ms", "disk 1ms",
	}
	afterElection = []string{"isolate leader", "isolate leader", "crash leader", "disk leader 60ms", "pause leader", "heal"}
	changes       = []string{"add %s", "promote all force", "remove %s force", "remove %s %s force", "demote %s force"}
)

// hostileRun disturbs a run at random, and remembers each "no".
type hostileRun struct {
	session *cluster.Session
	t       *testing.T
	random  *rand.Rand
	servers []raft.ID
	safe    map[[2]int]string  // the proof for an index and a term
	losers  map[raft.ID]string // the logs with which a server cannot win
	doomed  map[[2]int]string  // the proof for an index and a term
}

func (r *hostileRun) disturb(actions []string) {
	line := actions[r.random.IntN(len(actions))]
	for strings.Contains(line, "%s") {
		line = strings.Replace(line, "%s", r.servers[r.random.IntN(len(r.servers))].String(), 1)
	}
	_, _ = r.session.Do(line) // a refused action does no harm
}

func (r *hostileRun) refute(format string, args ...any) {
	var file strings.Builder
	_, err := r.session.Scenario().WriteTo(&file)
	if err != nil {
		r.t.Fatalf("saving the run that refutes an answer: %v", err)
	}
	r.t.Fatalf("event %d of the run below contradicts the log analysis: %s\n%s", r.session.Events(), fmt.Sprintf(format, args...), &file)
}

// termAt returns the term of an entry in a log, or 0.
func termAt(st *raft.Status, index raft.Index) int {
	if e := st.Entry(index); e != nil {
		return int(e.Term)
	}
	return 0
}

// examine checks the earlier proofs, and collects new ones.
func (r *hostileRun) examine(counts tally) {
	var view cluster.View
	r.session.View(&view)
	logs := ""
	for i := range view.Servers {
		st := &view.Servers[i].Raft
		logs += fmt.Sprintln(st.ID, st.Last(), termAt(st, st.Last()))
	}
	for i := range view.Servers {
		st := &view.Servers[i].Raft
		if r.session.Glance(st.ID).Away {
			continue
		}
		f := script.Fact{Kind: script.FactElectable, Server: st.ID}
		wins, _ := r.session.Holds(f)
		if st.Role == raft.Leader && r.losers[st.ID] == logs {
			r.refute("%v has won, although it was proved unelectable with these logs (server, last index, last term):\n%s", st.ID, logs)
		}
		if !wins && st.Role != raft.Leader && r.losers[st.ID] != logs && counts.ask(r.t, r.session, f).Decision == cluster.No {
			r.losers[st.ID] = logs
		}
		for e, proof := range r.safe {
			if index := raft.Index(e[0]); wins && index >= st.FirstIndex() && termAt(st, index) != e[1] {
				r.refute("%v can win without entry %d of term %d, which was proved safe: %s", st.ID, e[0], e[1], proof)
			}
		}
		for e, proof := range r.doomed {
			index := raft.Index(e[0])
			if wins && termAt(st, index) == e[1] {
				r.refute("%v can win with entry %d of term %d, which was proved uncommittable: %s", st.ID, e[0], e[1], proof)
			}
			if int(r.session.Judge().CommittedTerm(index)) == e[1] {
				r.refute("entry %d of term %d is committed, but was proved uncommittable: %s", e[0], e[1], proof)
			}
		}
		for _, entry := range st.Log {
			if e := [2]int{int(entry.Index), int(entry.Term)}; !wins && entry.Index > view.Stats.Committed && r.doomed[e] == "" && r.session.Events()%16 == 0 {
				if a, err := r.session.Committable(entry.Index, entry.Term); err == nil && a.Decision == cluster.No {
					r.doomed[e] = a.Reason
					counts["doomed"]++
				}
			}
			if e := [2]int{int(entry.Index), int(entry.Term)}; entry.Index > view.Stats.Committed && r.safe[e] == "" {
				if proved, proof := r.session.Holds(script.Fact{Kind: script.FactSafe, N: e[0], Term: entry.Term}); proved {
					r.safe[e] = fmt.Sprintf("At event %d, %s", r.session.Events(), proof)
					counts["proved before the commit"]++
				}
			}
		}
	}
}

// disks returns the disks as given logs.
func (r *hostileRun) disks() script.Given {
	g := script.Given{Logs: make([][]raft.Term, len(r.servers)), Terms: map[raft.ID]raft.Term{}, Committed: r.session.Stats().Committed}
	for k, id := range r.servers {
		g.Terms[id] = r.session.Glance(id).Term
		for i := range r.session.Glance(id).Stored {
			term, _ := r.session.OnDisk(id, i+1)
			g.Logs[k] = append(g.Logs[k], cmp.Or(term, r.session.Judge().CommittedTerm(i+1)))
		}
	}
	return g
}

// The exhaustive search has no late messages. These runs have them, and also stale leaders, unsaved
// entries, snapshots and changes of membership. Each "no" must hold in the rest of its run,
// and no state may count as impossible.
func TestProofsAboutLogsHoldUnderRandomFaults(t *testing.T) {
	counts := tally{}
	for seed := range uint64(slow.Count(2, 24)) {
		random := rand.New(rand.NewPCG(seed, 35))
		pick := func(texts ...string) string { return texts[random.IntN(len(texts))] }
		n, actions := []int{3, 3, 4, 5, 5, 2}[seed%6], disturbances
		text := fmt.Sprintf("servers %d\nclients 3\nseed %d\nworkload none\nelection 1h..2h\nlatency 1ms..20ms\nwindow 8\n", n, seed) +
			"without pre-vote leader-stickiness gather-small-appends" + pick("", " leader-noop", " leader-noop batching") + pick("", "\nsnapshot 100")
		r := hostileRun{start(t, parse(t, text)), t, random, script.FirstServers(n), map[[2]int]string{}, map[raft.ID]string{}, map[[2]int]string{}}
		if random.IntN(3) == 0 {
			actions, r.servers = slices.Concat(actions, changes), script.FirstServers(n+1)
		}
		for range 1000 {
			elections := r.session.Stats().Elections
			if random.IntN(3*n) == 0 || len(r.session.InFlight(nil)) == 0 && random.IntN(2) == 0 {
				r.disturb(actions)
			} else if r.session.AdvanceWithin(r.session.Now().Add(20*time.Millisecond), 1); r.session.Stats().Elections > elections {
				r.disturb(afterElection)
			}
			if r.examine(counts); len(r.servers) == n {
				if c := r.disks().Contradiction(n); c != nil {
					r.refute("the run reached logs that Contradiction calls impossible: %v\n%v", c, r.disks())
				}
			}
		}
	}
	t.Log("answers by kind:", counts)
	if counts["proved before the commit"] == 0 {
		t.Error("no entry was proved safe before its commit, want at least one such proof to test")
	}
	if counts["win no"] == 0 {
		t.Error("no server was proved unelectable, want at least one such proof to test")
	}
}
