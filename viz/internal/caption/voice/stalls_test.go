package voice_test

import (
	"fmt"
	"maps"
	"math/rand/v2"
	"slices"
	"strings"
	"testing"
	"time"

	"raftarium/internal/testutil/slow"
	"raftarium/netsim"
	"raftarium/netsim/cluster"
	"raftarium/netsim/cluster/script"
	"raftarium/tests/builtin"
	"raftarium/viz/internal/caption/voice"
)

// The values of the generated settings and actions, from the least that is allowed to far above a timeout.
var (
	latencies   = []string{"1us", "1ms..10ms", "30ms", "70ms", "100ms..140ms", "160ms", "400ms", "1ms..2s", "3s", "1m", "1000h"}
	diskTimes   = []string{"0s", "5ms", "60ms", "120ms", "250ms", "400ms", "3s", "20s", "1000h"}
	percentages = []string{"0%", "1%", "10%", "30%", "45%", "60%", "95%", "100%"}
	drifts      = []string{"-90%", "-50%", "-5%", "0%", "+100%", "+300%", "+900%"}
)

// generator makes settings and actions of the whole language.
type generator struct {
	*rand.Rand
	servers int
}

func (g generator) pick(values ...string) string { return values[g.IntN(len(values))] }
func (g generator) server() string               { return fmt.Sprint("s", 1+g.IntN(g.servers)) }
func (g generator) client() string               { return fmt.Sprint("c", 1+g.IntN(3)) }
func (g generator) endpoint() string             { return g.pick(g.server(), g.server(), g.client()) }

// group returns one or more servers.
func (g generator) group() string {
	var names []string
	for _, i := range g.Perm(g.servers)[:1+g.IntN(g.servers)] {
		names = append(names, fmt.Sprint("s", i+1))
	}
	return strings.Join(names, " ")
}

func (g generator) targets() string { return g.pick(g.server(), g.group(), "leader", "all") }

func (g generator) rule() string {
	code := builtin.Code()
	rules := code.Rules()
	return rules[g.IntN(len(rules))].Name
}

// settings returns a value for each header line that can cause a stall. The random faults are actions too.
func (g generator) settings() map[string]string {
	return map[string]string{
		"latency": g.pick(latencies...), "disk": g.pick(diskTimes...), "loss": g.pick(percentages...),
		"duplicate": g.pick(percentages...), "reorder": g.pick(percentages...),
		"bandwidth": g.pick("1kbit", "1kbit", "2kbit", "5kbit", "20kbit", "1Mbit", "1000Gbit"),
		"heartbeat": g.pick("5ms", "140ms", "400ms", "10s", "1000h"),
		"election":  g.pick("5ms..10ms", "20ms..40ms", "150ms", "150ms..152ms", "10ms..500ms", "1s..2s"),
		"without":   g.rule(), "workload": g.pick("append", "mixed"), "keys": g.pick("1", "10000"),
		"snapshot": g.pick("100", "3000"), "sessions": g.pick("1", "registered"), "window": g.pick("2", "16"),
		"uncommitted": g.pick("1", "200"), "reads": g.pick("index", "lease"),
	}
}

// otherSettings are those that settings leaves out. A bug is a rule that is off.
var otherSettings = []string{"servers", "clients", "seed", "for", "faults", "bug"}

// actions returns arguments for the verbs whose examples do not vary enough.
func (g generator) actions() map[string]string {
	link := g.endpoint() + g.pick(" ", " -> ") + g.server()
	value := g.pick("v", strings.Repeat("v", 250), strings.Repeat("v", 5000))
	member := g.server() + g.pick("", " joint", " force")
	return map[string]string{
		"append": g.client() + " x " + value, "put": g.client() + " x " + value, "cas": g.client() + " x a b",
		"get": g.client() + " x" + g.pick("", " via "+g.server()), "fire": "3 x", "clients": g.pick("3", "5"),
		"load": g.pick("append", "mixed", "none"), "reads": g.pick("log", "index", "lease"), "expire": g.client(),
		"crash": g.targets(), "tear": g.targets(), "wipe": g.targets(), "restart": "all", "forget": g.server() + " 1",
		"pause": g.targets(), "resume": "all", "timeout": g.group(), "transfer": g.server(),
		"corrupt": g.server() + g.pick(" nextIndex 1", " matchIndex 1", " matchIndex 5"),
		"add":     fmt.Sprint("s", g.servers+1), "promote": "all" + g.pick("", " joint", " force"), "demote": member, "remove": member,
		"partition": g.group() + g.pick("", " "+g.client()), "isolate": g.pick("leader", g.group()), "bridge": g.server(),
		"cut": g.pick(link, g.server()+" -> "+g.client()), "mend": link,
		"lose": "reply", "drop": fmt.Sprint(1 + g.IntN(300)), "resend": g.endpoint() + " -> " + g.server(),
		"latency": g.pick("", g.endpoint()+" "+g.server()+" ") + g.pick(latencies...),
		"loss":    g.pick(percentages...), "duplicate": g.pick(percentages...),
		"reorder": g.pick(percentages...) + g.pick("", " 200ms..2s"),
		"disk":    g.pick("", g.targets()+" ") + g.pick(diskTimes...), "fill": g.targets(), "free": "all",
		"clock":   g.targets() + " " + g.pick(drifts...),
		"without": g.rule(), "with": g.rule(),
		"when": "leaders 1 crash leader", "expect": "leaders 1",
	}
}

// timingVerbs are as frequent as all others together, because their effects add up.
var timingVerbs = []string{"latency", "latency", "disk", "clock"}

func (g generator) header(seed uint64) string {
	header := fmt.Sprintf("seed %d\nservers %d\nclients 3\nfor 0\n", seed, g.servers)
	values := g.settings()
	if g.IntN(2) == 0 {
		header += figure2
		delete(values, "without")
	}
	for _, name := range slices.Sorted(maps.Keys(values)) {
		if g.IntN(12) == 0 || name == "bandwidth" && g.IntN(8) == 0 {
			header += name + " " + values[name] + "\n"
		}
	}
	return header
}

func (g generator) action() string {
	arguments := g.actions()
	lines := map[string]string{}
	for _, verb := range script.Verbs() {
		lines[verb.Name] = verb.Examples[0]
	}
	for verb := range arguments {
		lines[verb] = verb + " " + arguments[verb]
	}
	return lines[g.pick(g.pick(timingVerbs...), g.pick(slices.Sorted(maps.Keys(lines))...))]
}

func TestTheGeneratorCoversTheSettings(t *testing.T) {
	g := generator{rand.New(rand.NewPCG(1, 1)), 5}
	for _, setting := range script.Headers() {
		if _, ok := g.settings()[setting.Name]; !ok && !slices.Contains(otherSettings, setting.Name) {
			t.Errorf("the random stall scenarios never use the setting %q, want it in generator.settings, or exempted in otherSettings", setting.Name)
		}
	}
}

// stall is the sentence's account of a time without commits, in ticks.
type stall struct {
	ticks     int
	lacksStep int    // the sentence names an obstacle that has a remedy, but proposes none
	unrelated string // a sentence that is neither about the wait nor recent news, or ""
}

// withoutRemedy names the claims of obstacles against which there may be no step.
var withoutRemedy = []string{"violation", "equal timeouts", "slow heartbeats", "later term"}

// blamesAReplaceableLeader reports whether the sentence names a paused leader as the obstacle of a stall,
// although another voter runs.
func (p *player) blamesAReplaceableLeader() bool {
	l := p.view.Leader()
	hasLaterVoters := func(s *cluster.ServerView) bool { return running(s) && s.Raft.ConfigIndex > l.Raft.ConfigIndex }
	if l == nil || p.count(runsAndLeads) > 0 || p.count(hasLaterVoters) > 0 {
		return false
	}
	return p.claim.name == "paused leader" && p.count(running) > 0
}

// watchStall plays on without actions. It reports whether clients wait all the time, and nothing commits.
func (p *player) watchStall() (s stall, stalled bool) {
	const lead, watched = 200, 100 // ticks; the first are longer than any caption of an action
	timeout := p.view.Timing.ElectionMax
	if p.count(func(s *cluster.ServerView) bool { return s.Clock >= 0 }) == 0 {
		timeout = netsim.MinDrift.True(timeout)
	}
	tick := max(timeout/20, 15*time.Millisecond)
	p.play(lead/2*tick, tick)
	quietSince := p.view.Now
	p.play(lead/2*tick, tick)
	waitsLong := func(c cluster.ClientView) bool { return c.Busy && c.Since < quietSince }
	waitsBriefly := func(c cluster.ClientView) bool { return c.Busy && c.Since >= quietSince }
	for s.ticks = 0; s.ticks < watched; s.ticks++ {
		p.play(tick, tick)
		if p.lastCommit > quietSince || !slices.ContainsFunc(p.view.Clients, waitsLong) || slices.ContainsFunc(p.view.Clients, waitsBriefly) {
			return s, false
		}
		// News stays for its reading time, which is at most 70 ticks.
		isState := slices.ContainsFunc(stateClaims, func(c claim) bool { return c.name == p.claim.name })
		isNews := !isState && p.view.Now.Sub(p.shownAt) <= 70*tick
		switch {
		case p.blamesAReplaceableLeader():
			s.unrelated = p.statement
		case p.claim.obstacle:
			if p.sentence.Next == voice.NoStep && !slices.Contains(withoutRemedy, p.claim.name) {
				s.lacksStep++
			}
		case !p.claim.wait && !isNews:
			s.unrelated = p.statement
		}
	}
	return s, true
}

func TestEachStallHasATrueCaption(t *testing.T) {
	for seed := range uint64(slow.Count(4, 40)) {
		t.Run(fmt.Sprint("seed ", seed), func(t *testing.T) {
			r := rand.New(rand.NewPCG(seed, 7))
			g := generator{r, []int{5, 3, 5, 4, 2, 5, 1, 9}[seed%8]}
			p := newPlayerOf(t, g.header(seed), checksStalls)
			p.play(600*time.Millisecond, 20*time.Millisecond)
			if seed%5 == 4 {
				p.try("pause leader")
			}
			for range 3 {
				for range 1 + r.IntN(3) {
					if line := g.action(); parses(line) {
						p.try(line)
					}
					p.play(time.Duration(r.IntN(300))*time.Millisecond, 20*time.Millisecond)
				}
				p.try("fire 3 x")
				s, stalled := p.watchStall()
				if len(p.view.Verdict.Violations) > 0 {
					return // it is the sentence from now on
				}
				if !stalled {
					continue
				}
				if 2*s.lacksStep > s.ticks {
					t.Errorf("the caption says why nothing commits, but proposes no remedy in %d of %d ticks, want at most half:\n%s", s.lacksStep, s.ticks, p.report())
				}
				if s.unrelated != "" {
					t.Errorf("the caption says %q while nothing commits, want the cause, who is waiting, or a recent event:\n%s", s.unrelated, p.report())
				}
				return // further actions would mostly count this stall again
			}
		})
	}
}

// parses reports whether a generated line is valid. A link from a server to itself is not.
func parses(line string) bool {
	_, err := script.ParseAction(line)
	return err == nil
}
