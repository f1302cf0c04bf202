package liveness

import (
	"fmt"
	"math/rand/v2"
	"os"
	"slices"
	"strings"
	"testing"
	"time"

	"raftarium/internal/testutil/slow"
	"raftarium/internal/testutil/testdata/hunted"
	"raftarium/netsim"
	"raftarium/netsim/cluster"
	"raftarium/netsim/cluster/check"
	"raftarium/netsim/cluster/script"
	"raftarium/raft"
	"raftarium/tests/builtin"
)

func pick[T any](r *rand.Rand, from ...T) T { return from[r.IntN(len(from))] }

// stalls returns the scenario of each rule of liveness, and those of testdata/stalls. The latter
// come again with seven servers, so that some are spare.
func stalls(t *testing.T) map[string]*script.Scenario {
	all, code := map[string]*script.Scenario{}, builtin.Code()
	for _, r := range code.Rules() {
		if r.Kind == raft.Liveness && slices.Contains(hunted.Rules(t), r.Name) {
			all[r.Name] = parse(t, hunted.Without(t, r.Name))
		}
	}
	files, err := os.ReadDir("testdata/stalls")
	if err != nil {
		t.Fatalf("listing the scenarios: %v", err)
	}
	for _, f := range files {
		all[f.Name()] = load(t, "stalls/"+f.Name())
		if large := load(t, "stalls/"+f.Name()); !strings.HasPrefix(f.Name(), "joint") {
			large.Config.Servers = 7
			all["7 servers, "+f.Name()] = large
		}
	}
	return all
}

// bystanders are the servers that have no part in the stall after the last step of a scenario.
type bystanders struct {
	down, cutOff []raft.ID
	spare        []raft.ID // they follow a lasting leader, which has a majority without them
	busy         []raft.ID // a message between them and a client is in flight
	cuts         int       // number of cut links
}

func findBystanders(t *testing.T, sc *script.Scenario) (b bystanders) {
	var before, after cluster.View
	short := *sc
	short.Config.For = sc.Steps[len(sc.Steps)-1].At.Duration()
	play(t, builtin.Code(), &short).View(&before)
	s := play(t, builtin.Code(), sc)
	s.View(&after)
	v := s.Final()
	if v.Progress != check.No {
		t.Fatalf("without further faults: got %s, want a violation of progress", summary(v))
	}
	for _, m := range before.InFlight {
		if m.From.Client != 0 || m.To.Client != 0 {
			b.busy = append(b.busy, m.From.Server, m.To.Server)
		}
	}
	b.cuts = len(after.Network.Cuts)
	var team uint32
	for _, at := range after.Servers {
		linked := func(other cluster.ServerView) bool {
			return other.ID != at.ID && other.Up && !slices.ContainsFunc(after.Network.Cuts, func(c cluster.CutView) bool {
				return c.From.Server == at.ID && c.To.Server == other.ID
			})
		}
		switch {
		case !at.Up:
			b.down = append(b.down, at.ID)
		case !slices.ContainsFunc(after.Servers, linked):
			b.cutOff = append(b.cutOff, at.ID)
		default:
			team |= 1 << (at.ID - 1)
		}
	}
	l, was := after.Leader(), before.Leader()
	if l == nil || was == nil || l.Raft.Term != was.Raft.Term || len(after.Network.Cuts) > 0 {
		return b
	}
	for _, at := range after.Servers {
		without := team &^ (1 << (at.ID - 1))
		if without != team && at.ID != l.ID && at.ID != v.Violations[0].Server && at.Writing < 2 && s.Judge().Majority(without) {
			team, b.spare = without, append(b.spare, at.ID)
		}
	}
	return b
}

// idleFault returns a fault that has no effect on a stall, or "".
func (b *bystanders) idleFault(r *rand.Rand, cfg *script.Config) string {
	long := pick(r, "65ms", "100ms", "700ms", "4s", "1h")
	other := raft.ID(1 + r.IntN(cfg.Servers))
	if r.IntN(4) == 0 && cfg.Clients > 1 { // C1 keeps its links
		return pick(r, fmt.Sprintf("latency c2 %v %s", other, long), fmt.Sprintf("cut c2 %v", other))
	}
	all := slices.Concat(b.down, b.cutOff, b.spare)
	if len(all) == 0 {
		return ""
	}
	id := pick(r, all...)
	faults := []string{fmt.Sprintf("disk %v %s", id, long), fmt.Sprintf("fill %v", id)}
	if !slices.Contains(b.cutOff, id) { // its timers decide which hints it gives to clients
		faults = append(faults, fmt.Sprintf("clock %v %s", id, pick(r, "+900%", "-50%")))
	}
	if other != id {
		faults = append(faults, fmt.Sprintf("latency %v %v %s", other, id, long), fmt.Sprintf("cut %v %v", other, id))
	}
	if cfg.Clients > 0 && !slices.Contains(b.busy, id) {
		faults = append(faults, fmt.Sprintf("latency c1 %v %s", id, long), fmt.Sprintf("cut c1 %v", id))
	}
	return pick(r, faults...)
}

// withAllRules returns a scenario without the settings and steps that switch rules off.
func withAllRules(sc *script.Scenario) *script.Scenario {
	c := *sc
	c.Config.Without = nil
	c.Steps = slices.DeleteFunc(slices.Clone(sc.Steps), func(st script.Step) bool { return st.Action.Verb() == "without" })
	return &c
}

func TestUnrelatedFaultsDoNotHideAStall(t *testing.T) {
	slow.Test(t, "simulates many long runs")
	for name, base := range stalls(t) {
		t.Run(name, func(t *testing.T) {
			b := findBystanders(t, base)
			for seed := range uint64(2) {
				t.Run(fmt.Sprint("seed ", seed), func(t *testing.T) {
					r, sc := rand.New(rand.NewPCG(seed, uint64(len(name)))), *base
					sc.Steps = slices.Clone(base.Steps)
					for range 1 + r.IntN(4) {
						if line := b.idleFault(r, &sc.Config); line != "" {
							a, err := script.ParseAction(line)
							if err != nil {
								t.Fatalf("parsing the fault %q: %v", line, err)
							}
							sc.Steps = append(sc.Steps, script.Step{At: sc.Steps[len(sc.Steps)-1].At, Action: a})
						}
					}
					if sc.Config.For += time.Second; len(b.spare) > 0 { // beside faulty servers, only the longer bound for each client may apply
						sc.Config.For += 10 * time.Second
					}
					added := sc.Steps[len(base.Steps):]
					if v := firstViolation(t, builtin.Code(), &sc); !v.Safety {
						t.Errorf("with the added faults %q: got %s, want no violation of safety", added, summary(v))
					} else if v.Progress != check.No {
						t.Errorf("with the added faults %q: got %s, want a violation of progress, as without them", added, summary(v))
					}
					sc.Config.For = min(sc.Config.For, base.Config.For+4*time.Second)
					if v := play(t, builtin.Code(), withAllRules(&sc)).Final(); !v.OK() {
						t.Errorf("with all rules on and the added faults %q: got %s, want no violation", added, summary(v))
					}
				})
			}
		})
	}
}

// harmlessFaults adds faults that restart or extend the bounds, from the last step of a scenario to
// its end. None of them ends a stall of testdata/stalls.
func harmlessFaults(t *testing.T, r *rand.Rand, sc *script.Scenario, b *bystanders) {
	const rare = "reorder 0.001% 10s..20s"
	choices := [][]string{{rare}, {rare, "reorder 0%"}, {"clock all +1%"}}
	if len(b.down)+len(b.cutOff)+b.cuts == 0 {
		link := pick(r, "s1 s2", "s1 s3", "s2 s3")
		choices = append(choices, []string{"transfer s1", "transfer s2"}, []string{"cut " + link + ";mend " + link}, []string{"pause s3;resume s3"})
	}
	faults, period := pick(r, choices...), pick[time.Duration](r, 400, 1000, 1500)*time.Millisecond
	for i, at := 0, sc.Steps[len(sc.Steps)-1].At.Add(period); at.Duration() < sc.Config.For; i, at = i+1, at.Add(period) {
		for line := range strings.SplitSeq(faults[i%len(faults)], ";") {
			a, err := script.ParseAction(line)
			if err != nil {
				t.Fatalf("parsing the fault %q: %v", line, err)
			}
			sc.Steps = append(sc.Steps, script.Step{At: at, Action: a})
		}
	}
	sc.Config.Bandwidth = pick[netsim.Bandwidth](r, 0, 0, 50_000, 1_000_000)
}

func TestHarmlessFaultsDoNotTurnAStallIntoConfirmedProgress(t *testing.T) {
	for name, base := range stalls(t) {
		if !strings.HasSuffix(name, ".txt") {
			continue // an election ends the stalls of some rules
		}
		t.Run(name, func(t *testing.T) {
			b := findBystanders(t, base)
			for seed := range uint64(slow.Count(1, 8)) {
				t.Run(fmt.Sprint("seed ", seed), func(t *testing.T) {
					sc := *base
					sc.Steps, sc.Config.For = slices.Clone(base.Steps), base.Steps[len(base.Steps)-1].At.Duration()+6*time.Second
					harmlessFaults(t, rand.New(rand.NewPCG(seed, uint64(len(name)))), &sc, &b)
					added := sc.Steps[len(base.Steps):][:2]
					if v := firstViolation(t, builtin.Code(), &sc); !v.Safety {
						t.Errorf("with the repeated faults %q and the bandwidth %v: got %s, want no violation of safety", added, sc.Config.Bandwidth, summary(v))
					} else if v.Progress == check.Yes {
						t.Errorf("with the repeated faults %q and the bandwidth %v: got progress yes, want no or unknown", added, sc.Config.Bandwidth)
					}
					if v := play(t, builtin.Code(), withAllRules(&sc)).Final(); !v.OK() {
						t.Errorf("with all rules on, the repeated faults %q and the bandwidth %v: got %s, want no violation", added, sc.Config.Bandwidth, summary(v))
					}
				})
			}
		})
	}
}

// firstViolation returns the verdict at the first violation, or at the end.
func firstViolation(t *testing.T, code cluster.Code, sc *script.Scenario) check.Verdict {
	s, err := cluster.Open(code, sc, cluster.Options{Trace: -1})
	if err != nil {
		t.Fatalf("opening a run with %+v: %v", sc.Config, err)
	}
	s.AdvanceTo(netsim.Time(sc.Config.For))
	return s.Final()
}

// unevenRun returns a run in which any link, disk or clock may be slow, and stay so.
func unevenRun(r *rand.Rand, snapshots bool) string {
	n, clients := pick(r, 1, 2, 3, 3, 3, 4, 5, 5, 7), 1+r.IntN(3)
	text := fmt.Sprintf("servers %d\nclients %d\nseed %d\nfor 25s\nlatency %s\nelection %s\nreorder %s\n", n, clients, r.IntN(1e6),
		pick(r, "5ms..10ms", "5ms..10ms", "55ms..65ms", "20ms..110ms"), pick(r, "150ms..300ms", "150ms..300ms", "250ms..500ms", "1s..2s"), pick(r, "0%", "0%", "10%"))
	if snapshots {
		text += pick(r, "", "snapshot 300\n") + pick(r, "", "reads lease\n", "reads index\n")
	}
	text += "at 0s timeout s1\n"
	at := time.Duration(0)
	for range 1 + r.IntN(6) {
		at += pick[time.Duration](r, 0, 1, 100, 1200, 2000) * time.Millisecond
		i := r.IntN(n)
		a, b, c := raft.ID(i+1), raft.ID((i+1+r.IntN(max(n-1, 1)))%n+1), 1+r.IntN(clients)
		long := pick(r, "1ms", "60ms", "200ms", "700ms", "2500ms", "4s", "1h")
		faults := []string{
			fmt.Sprintf("disk %v %s", a, long), fmt.Sprintf("disk %v %s", a, long), fmt.Sprintf("disk leader %s", long), "disk 200us",
			fmt.Sprintf("latency c%d %v %s", c, a, long), fmt.Sprintf("cut c%d %v", c, a), fmt.Sprintf("fill %v", a),
			fmt.Sprintf("crash %v", a), "restart all", fmt.Sprintf("pause %v", a), fmt.Sprintf("timeout %v", a), "heal",
			fmt.Sprintf("clock %v %s", a, pick(r, "+10%", "-10%")),
		}
		if n > 1 {
			faults = append(faults, fmt.Sprintf("latency %v %v %s", a, b, long), fmt.Sprintf("cut %v %v", a, b),
				fmt.Sprintf("cut %v -> %v", a, b), fmt.Sprintf("isolate %v", a), fmt.Sprintf("transfer %v", a))
		}
		text += fmt.Sprintf("at %v %s\n", at, pick(r, faults...))
	}
	return text
}

// The only violation of correct code is the end of a run whose timeouts fit no election.
func TestCorrectCodePassesUnevenRuns(t *testing.T) {
	for name, code := range implementations() {
		t.Run(name, func(t *testing.T) {
			for seed := range uint64(slow.Count(3, 40)) {
				t.Run(fmt.Sprint("seed ", seed), func(t *testing.T) {
					text := unevenRun(rand.New(rand.NewPCG(seed, 0)), name == "builtin")
					v := play(t, code, parse(t, text)).Final()
					if !v.OK() && !suggestsTimeouts.MatchString(v.Violations[0].Text) {
						t.Errorf("%sgot %s, want no violation, or one that suggests other timeouts", text, summary(v))
					}
				})
			}
		})
	}
}

func TestCorrectCodePassesOnSlowLinks(t *testing.T) {
	for seed := range uint64(slow.Count(1, 40)) {
		t.Run(fmt.Sprint("seed ", seed), func(t *testing.T) {
			r := rand.New(rand.NewPCG(seed, 1))
			text := "bandwidth " + pick(r, "1kbit", "5kbit", "20kbit", "100kbit") + "\nheartbeat " + pick(r, "5ms", "50ms", "50ms") + "\n" + unevenRun(r, true)
			v := play(t, builtin.Code(), parse(t, text)).Final()
			if !v.OK() && !suggestsTimeouts.MatchString(v.Violations[0].Text) {
				t.Errorf("%sgot %s, want no violation, or one that suggests other timeouts", text, summary(v))
			}
		})
	}
}

func TestOverdueWorkDuringFaultsLeavesProgressUnknown(t *testing.T) {
	const behind = "servers 3\nclients 1\nsnapshot 300\nwithout send-snapshot\nat 0s timeout s1\nat 1s crash s3\nat 3s restart s3\n"
	const joint = "servers 3\nclients 1\nwithout leave-joint-consensus\nat 0s timeout s1\nat 1s add s4 s5\nat 2s promote s4 s5 joint\n"
	const uncommitted = "servers 3\nclients 1\nworkload none\nwithout leader-noop\nat 0s timeout s1\nat 100ms put c1 x a\n" +
		"at 500ms cut s2 -> s1\nat 500ms cut s3 -> s1\nat 500ms put c1 x b via s1\nat 600ms crash s1\n"
	const faults = "at 4.5s heal\nat 6s heal\nat 7.5s heal\n"
	for name, c := range map[string]struct{ scenario, cause string }{
		"follower behind during loss":   {"for 9s\n" + behind + "at 3s loss 1%", "S3 did not catch up from 3"},
		"follower behind during faults": {"for 9s\n" + behind + faults, "restarted the time limit"},
		"follower catches up late":      {"for 9s\n" + behind + faults + "at 8s with send-snapshot", "S3 did not catch up from 3"},
		"joint consensus during loss":   {"for 6s\n" + joint + "at 2.5s loss 1%", "the cluster stayed in joint consensus from 2"},
		"uncommitted entry during loss": {"for 6s\n" + uncommitted + "at 600ms loss 1%", "1% of messages are lost"},
		"unless the work isn't due yet": {"for 4.5s\n" + behind, ""},
		"unless the follower is faulty": {"for 9s\nservers 3\nclients 1\nat 0s timeout s1\nat 1s disk s3 1h", ""},
	} {
		t.Run(name, func(t *testing.T) {
			want := check.Unknown
			if c.cause == "" {
				want = check.Yes
			}
			wantProgressWithCause(t, play(t, builtin.Code(), parse(t, c.scenario)).Final(), want, c.cause)
		})
	}
}

func TestStallsAreViolationsThatDoNotBlameTheTimeouts(t *testing.T) {
	for _, name := range []string{"crashed-slow-disk.txt", "follower-behind.txt", "joint-forever.txt", "stalled-transfer.txt"} {
		sc := load(t, "stalls/"+name)
		for sc.Config.Seed = 1; sc.Config.Seed <= uint64(slow.Count(1, 20)); sc.Config.Seed++ {
			t.Run(fmt.Sprintf("%s, seed %d", name, sc.Config.Seed), func(t *testing.T) {
				if v := firstViolation(t, builtin.Code(), sc); v.Progress != check.No {
					t.Errorf("got %s, want a violation of progress", summary(v))
				} else if got := v.Violations[0].Text; strings.Contains(got, "timeouts") {
					t.Errorf("got the violation %q, want no mention of timeouts", got)
				}
			})
		}
	}
}

// A write keeps its duration when its disk becomes fast again.
func TestWriteInProgressDelaysTheBounds(t *testing.T) {
	const text = "servers 3\nclients 1\nat 0s timeout s1\nat 100ms crash s3\nat 2s disk s1 8s\nat 3s disk 200us\n"
	if v := play(t, builtin.Code(), parse(t, "for 12s\n"+text)).Final(); !v.OK() {
		t.Errorf("while S1 finishes an 8s write on a disk that is fast again: got %s, want no violation", summary(v))
	}
	stall := "for 14s\nsnapshot 300\nwithout send-snapshot\n" + text + "at 3s restart s3"
	if v := play(t, builtin.Code(), parse(t, stall)).Final(); v.Progress != check.No {
		t.Errorf("when S3 gets no snapshot even after S1's 8s write: got %s, want a violation of progress", summary(v))
	}
}
