package liveness

import (
	"fmt"
	"math/rand/v2"
	"strings"
	"testing"
	"time"

	"raftarium/internal/testutil/slow"
	"raftarium/netsim"
	"raftarium/netsim/cluster"
	"raftarium/raft"
	"raftarium/tests/builtin"
)

// legalRun generates a run whose settings come from their whole ranges, and meet the timing
// requirement. Its faults are within Raft's model, and leave a majority.
type legalRun struct {
	r                *rand.Rand
	servers, clients int
	timeout          time.Duration // the minimum election timeout
	latency, disk    time.Duration
	text             strings.Builder
}

func (g *legalRun) line(format string, args ...any) { fmt.Fprintf(&g.text, format+"\n", args...) }

// sometimes sets a setting to one of some values in every third run.
func (g *legalRun) sometimes(setting string, values ...string) {
	if g.r.IntN(3) == 0 {
		g.line("%s %s", setting, pick(g.r, values...))
	}
}

func (g *legalRun) drawTiming() {
	r := g.r
	g.timeout = pick[time.Duration](r, 1, 20, 150, 150, 150, 250, 250, 500, 500, 1000, 5000, 3_600_000) * time.Millisecond
	spread := g.timeout * pick[time.Duration](r, 1, 4, 4, 4, 16) / 4
	// A round trip with its two writes takes at most 80 % of the timeout and of its spread.
	oneWay := min(g.timeout, spread) * 4 / 10 / pick[time.Duration](r, 1, 1, 2, 5, 20)
	g.disk = oneWay * pick[time.Duration](r, 0, 1, 1, 50, 95) / 100
	g.latency = oneWay - g.disk
	g.line("election %v..%v", g.timeout, g.timeout+spread)
	g.line("heartbeat %v", pick(r, g.timeout/10, g.timeout/3, g.timeout/3, (g.timeout-oneWay)*9/10))
	g.line("latency %v..%v", g.latency/pick[time.Duration](r, 1, 2, 10), g.latency)
	g.line("disk %v", g.disk)
}

func (g *legalRun) drawSettings() {
	r := g.r
	g.servers = pick(r, 1, 2, 3, 4, 5, 9, 15, 24, 25, 1+r.IntN(raft.MaxServers))
	g.clients = pick(r, 0, 1, 1, 1, 2, 5, 30, 100)
	g.line("seed %d\nservers %d\nclients %d", r.IntN(1e6), g.servers, g.clients)
	g.line("workload %s", pick(r, "none", "none", "mixed", "append"))
	g.drawTiming()
	g.sometimes("keys", "1", "10000")
	g.sometimes("window", "2", "16")
	g.sometimes("reads", "index", "lease")
	g.sometimes("snapshot", "100", "1000", "1073741824")
	g.sometimes("sessions", "1", "100", "registered")
	g.sometimes("duplicate", "1%", "100%")
	g.sometimes("bandwidth", "1Mbit", "100Mbit", "1000Gbit")
	if r.IntN(2) == 0 {
		g.sometimes("reorder", "1%", "10%", "100%")
		g.sometimes("loss", "1%", "5%")
		g.sometimes("uncommitted", "1", "1000")
		g.sometimes("without", "leader-hint", "batching", "fast-backup", "pre-vote", "check-quorum", "leader-stickiness")
	}
}

// drawFault adds a fault of a minority, or a short fault of any link or disk.
func (g *legalRun) drawFault(at time.Duration) {
	r := g.r
	var minority string
	for id := range g.servers - raft.Quorum(g.servers) {
		minority += " " + raft.ID(id+1).String()
	}
	a, b := raft.ID(1+r.IntN(g.servers)), raft.ID(1+r.IntN(g.servers))
	long := pick[time.Duration](r, 2, 10, 40) * g.timeout
	switch kind := r.IntN(8); {
	case kind < 3 && minority != "":
		g.line("at %v %s%s", at, pick(r, "crash", "crash", "pause", "isolate", "fill"), minority)
	case kind == 3 && a != b:
		g.line("at %v latency %v %v %v", at, a, b, long)
		g.line("at %v latency %v %v %v", at+g.timeout, a, b, g.latency)
	case kind == 4:
		g.line("at %v disk %v %v", at, a, long)
		g.line("at %v disk %v %v", at+g.timeout, a, g.disk)
	case kind == 5 && g.servers > 1:
		g.line("at %v transfer %v", at, a)
	case kind == 6:
		g.line("at %v crash all\nat %v restart all", at, at+g.timeout)
	}
}

func drawLegalRun(seed uint64) string {
	g := legalRun{r: rand.New(rand.NewPCG(seed, 3))}
	g.drawSettings()
	settings := g.text.String()
	g.text.Reset()
	g.line("at 0s timeout s1")
	at := pick(g.r, 0, 2*g.timeout)
	for range g.r.IntN(3) {
		g.drawFault(at)
		at += 2 * g.timeout
	}
	at += pick(g.r, 0, 20*g.timeout)
	if g.clients > 0 {
		g.line("at %v put c1 x a", at)
	}
	// A run may also end while the client still waits.
	end := at + pick(g.r, 2100*time.Millisecond, 6*time.Second+10*g.timeout, 15*time.Second+50*g.timeout)
	return fmt.Sprintf("%sfor %v\n%s", settings, end, g.text.String())
}

func TestLegalRunsHaveNoViolation(t *testing.T) {
	// Many clients on quick links would need minutes, so such a run ends early.
	const maxEvents = 40_000
	for seed := range uint64(slow.Count(4, 40)) {
		t.Run(fmt.Sprint("generator seed ", seed), func(t *testing.T) {
			text := drawLegalRun(seed)
			sc := parse(t, text)
			s, err := cluster.Open(builtin.Code(), sc, cluster.Options{Trace: -1})
			if err != nil {
				t.Fatalf("opening the scenario: %v\n%s", err, text)
			}
			end := netsim.Time(sc.Config.For)
			for s.Now() < end && s.Events() < maxEvents {
				s.AdvanceTo(min(end, s.Now().Add(sc.Config.Timing.Heartbeat)))
			}
			// Reordering and a low bandwidth can break the timing requirement, and the verdict says so.
			if v := s.Final(); !v.OK() && !suggestsTimeouts.MatchString(v.Violations[0].Text) {
				t.Errorf("got the violation %q, want none, or one that suggests other timeouts; scenario:\n%s", v.Violations[0].Text, text)
			}
		})
	}
}
