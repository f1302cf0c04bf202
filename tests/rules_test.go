package tests

import (
	"fmt"
	"slices"
	"strings"
	"testing"
	"time"

	"raftarium/internal/testutil/slow"
	"raftarium/kv"
	"raftarium/netsim"
	"raftarium/netsim/cluster"
	"raftarium/netsim/cluster/check"
	"raftarium/netsim/cluster/script"
	"raftarium/raft"
)

// offence describes how the absence of a rule is detected.
type offence struct {
	// by returns the run for a seed.
	by func(seed uint64) (script.Config, []script.Step)
	// seeds is the number of seeds, after the first skip, within which the defended property is
	// violated without the rule.
	skip, seeds int
	// besides contains rules of cost that are off in both runs, because they hide the absence of
	// this rule.
	besides []string
	// patient makes clients wait very long before they retry, because retries can hide the absence
	// of the rule.
	patient bool
}

// patient is a client that waits very long for each reply.
type patient struct{ kv.Client }

func (p patient) Step(ev kv.ClientEvent, out *kv.ClientEffects) {
	if start, ok := ev.(*kv.ClientStart); ok {
		longer := *start
		longer.Timing.Timeout = time.Minute
		ev = &longer
	}
	p.Client.Step(ev, out)
}

func (p patient) Clone() kv.Client { return patient{p.Client.Clone()} }

// offences has an entry for each rule of safety and liveness.
var offences = map[string]offence{
	"election-restriction":        {by: chaos, seeds: 10},
	"compare-last-terms":          {by: chaos, skip: 150, seeds: 60, besides: atOnce},
	"one-vote-per-term":           {by: chaos, seeds: 5},
	"keep-vote-within-term":       {by: chaos, skip: 9, seeds: 11, besides: plain},
	"votes-count-for-their-term":  {by: chaos, seeds: 60},
	"majority-to-win":             {by: chaos, seeds: 5},
	"step-down-on-higher-term":    {by: directed(deposed), seeds: 1, besides: plain},
	"retry-election":              {by: directed(splitVotes), seeds: 1, besides: plain},
	"reset-timer-only-on-grant":   {by: directed(mayNotStand), seeds: 100, besides: plain},
	"stale-appends-keep-timer":    {by: directed(ghost), seeds: 1, besides: plain},
	"refuse-stale-appends":        {by: ordinary, skip: 7, seeds: 53},
	"append-consistency-check":    {by: chaos, seeds: 10},
	"truncate-on-conflict":        {by: chaos, seeds: 12},
	"truncate-only-on-conflict":   {by: chaos, seeds: 5},
	"ignore-stale-replies":        {by: directed(lateReply), seeds: 1, besides: append(atOnce, plain...)},
	"match-only-what-was-sent":    {by: chaos, seeds: 5},
	"majority-to-commit":          {by: chaos, seeds: 5},
	"current-term-commit":         {by: directed(figure8), seeds: 1, besides: []string{"leader-noop", "leader-stickiness"}},
	"leader-noop":                 {by: directed(leftBehind), seeds: 1, patient: true},
	"leader-counts-own-disk":      {by: chaos, skip: 8, seeds: 32},
	"commit-up-to-last-new-entry": {by: chaos, seeds: 50},
	"persistent-term":             {by: chaos, seeds: 5},
	"persistent-vote":             {by: chaos, seeds: 30, besides: plain},
	"persistent-log":              {by: chaos, seeds: 5},
	"save-before-send":            {by: chaos, seeds: 5},
	"give-up-transfer":            {by: directed(inVain), seeds: 1},
	"adopt-at-once":               {by: directed(onlyInItsLog), seeds: 1, besides: plain},
	"joint-consensus":             {by: directed(twoVotersAtOnce), seeds: 1, besides: plain},
	"both-majorities":             {by: directed(twoVotersAtOnce), seeds: 1, besides: plain},
	"leave-joint-consensus":       {by: directed(leavesTwo), seeds: 1},
	"one-change-at-a-time":        {by: directed(oneByOne), seeds: 1, besides: plain},
	"change-in-own-term":          {by: directed(changeTooSoon), seeds: 1, besides: plain},
	"session-table":               {by: chaos, seeds: 5},
	"dedup-at-apply":              {by: chaos, seeds: 20},
	"answer-after-commit":         {by: chaos, seeds: 5},
	"reads-through-log":           {by: chaos, seeds: 20},
	"check-applied-entry":         {by: chaos, skip: 13, seeds: 27},
	"one-sequence-number":         {by: chaos, seeds: 10},
	"retry-elsewhere":             {by: directed(leaderIsGone), seeds: 1},
}

// plain disables the additions to the paper that make elections rare: pre-vote, check-quorum and
// leader stickiness. With them, the runs seldom contain the situations that some rules are for, or
// contain them too late.
var plain = []string{"pre-vote", "check-quorum", "leader-stickiness"}

// atOnce makes leaders send each entry immediately, so that appends can overtake one another.
var atOnce = []string{"gather-small-appends"}

// ordinary returns a run of the hunt.
func ordinary(seed uint64) (script.Config, []script.Step) { return randomConfig(seed), nil }

// story is a run in which a rule matters, as a sequence of steps.
type story struct {
	servers, clients int
	workload         script.Workload
	disk, length     time.Duration
	election         netsim.Range // an empty range selects the default
	uncommitted      int          // script.Config.Uncommitted
	steps            string
}

// directed returns the run of a story. Links take 1 ms, so that the steps have their intended
// effect.
func directed(st story) func(uint64) (script.Config, []script.Step) {
	return func(seed uint64) (script.Config, []script.Step) {
		cfg := script.DefaultConfig()
		cfg.Seed, cfg.For = seed, st.length
		cfg.Servers, cfg.Clients, cfg.Workload, cfg.Keys = st.servers, st.clients, st.workload, 1
		cfg.Latency = netsim.Exactly(time.Millisecond)
		if st.election.Max != 0 {
			cfg.Timing.ElectionMin, cfg.Timing.ElectionMax = st.election.Min, st.election.Max
		}
		cfg.Uncommitted = st.uncommitted
		if st.disk != 0 {
			cfg.Disk = st.disk
		}
		var steps []script.Step
		for line := range strings.Lines(st.steps) {
			if line = strings.TrimSpace(line); line == "" || line[0] == '#' {
				continue
			}
			step, err := script.ParseStep(line)
			if err != nil {
				panic(line + ": " + err.Error()) // the text in this file is wrong
			}
			steps = append(steps, step)
		}
		return cfg, steps
	}
}

var (
	// There are two candidates at the same time, and no other voter.
	splitVotes = story{servers: 3, clients: 1, workload: script.Appends, length: 3 * time.Second, steps: `
		at 10ms crash s3
		at 20ms timeout s1 s2
	`}

	// The client's leader crashes and does not return.
	leaderIsGone = story{servers: 3, clients: 1, workload: script.Appends, length: 4 * time.Second, steps: `
		at 10ms timeout s1
		at 500ms crash s1
	`}

	// Five servers remain, which is just a majority of nine. Only S2 has the newest entry and can
	// be elected. Each election that another server loses would delay S2's own.
	mayNotStand = story{servers: 9, clients: 1, workload: script.NoWorkload, length: 2400 * time.Millisecond, steps: `
		at 10ms timeout s1
		at 100ms get c1 x
		at 200ms partition s1 s2 | s3 s4 s5 s6 s7 s8 s9
		at 210ms append c1 x a
		at 250ms crash s1 s7 s8 s9
		at 250ms heal
	`}

	// S1 leads term 1. From now on its messages take 3 s, and the others continue without it. Then
	// the network recovers and the leader of term 2 crashes. For 3 s, the others still receive S1's
	// messages of term 1.
	ghost = story{servers: 5, clients: 1, workload: script.Appends, length: 6 * time.Second, steps: `
		at 10ms timeout s1
		at 300ms latency s1 s2 3s
		at 300ms latency s1 s3 3s
		at 300ms latency s1 s4 3s
		at 300ms latency s1 s5 3s
		at 420ms timeout s2
		at 3.5s latency s1 s2 1ms
		at 3.5s latency s1 s3 1ms
		at 3.5s latency s1 s4 1ms
		at 3.5s latency s1 s5 1ms
		at 3.5s crash s2
	`}

	// S2 acknowledges four entries of term 1 to S1, and its reply is delayed. S3 overwrites the
	// entries in term 2. S1 leads again in term 3, and only then receives the reply.
	lateReply = story{servers: 5, clients: 4, workload: script.NoWorkload, disk: 20 * time.Millisecond, length: 5 * time.Second, steps: `
		at 10ms timeout s1
		at 100ms fire 4 x
		at 200ms partition s1 s2 c1 c2 c3 c4 | s3 s4 s5
		at 210ms fire 4 x
		at 220ms latency s1 s2 500ms
		at 240ms mend s2 s3
		at 240ms mend s2 s4
		at 240ms mend s2 s5
		at 241ms timeout s3
		at 480ms mend s1 s3
		at 480ms mend s1 s4
		at 480ms mend s1 s5
		at 640ms timeout s1
	`}

	// S1 leads term 1 and is isolated. The others continue with S2, and then S1 learns about that.
	deposed = story{servers: 5, clients: 1, workload: script.Appends, length: 3 * time.Second, steps: `
		at 10ms timeout s1
		at 300ms isolate s1
		at 600ms timeout s2
		at 1s heal
	`}

	// These are the steps (a) to (d) of Figure 8 in the paper, with the same terms. With no-op
	// entries, an entry of term 4 would be replicated together with the old one.
	figure8 = story{servers: 5, clients: 5, workload: script.NoWorkload, length: 60 * time.Second,
		election: netsim.Range{Min: 10 * time.Second, Max: 20 * time.Second}, steps: `
		at 100ms  timeout s3
		at 300ms  put c3 x ""
		at 525ms  timeout s1
		at 600ms  partition s1 s2 c1 | s3 s4 s5 c5
		at 650ms  append c1 x old;
		at 700ms  crash s1
		at 750ms  timeout s5
		at 800ms  partition s1 s2 s3 s4 | s5 c5 | c1
		at 850ms  append c5 x other;
		at 900ms  crash s5
		at 950ms  restart s1
		at 1s     timeout s1
		at 1.1s   timeout s1
		at 1.3s   crash s1
		at 1.35s  restart s5
		at 1.35s  partition s1 c1 | s2 s3 s4 s5 c5
		at 1.4s   timeout s5
		at 1.5s   timeout s5
		at 2s     restart s1
		at 2s     heal
	`}

	// S1 stops accepting proposals for a transfer to S3, which is unreachable.
	inVain = story{servers: 3, clients: 1, workload: script.Appends, length: 4 * time.Second, steps: `
		at 10ms timeout s1
		at 500ms partition s1 s2 c1 | s3
		at 510ms transfer s3
	`}

	// S1 adds S4 as a voter and crashes. Only S2 has received the change. By the new configuration
	// in S2's log, two of four votes are not a majority.
	onlyInItsLog = story{servers: 3, clients: 1, workload: script.NoWorkload, length: 6 * time.Second, steps: `
		at 10ms timeout s1
		at 100ms add s4
		at 400ms partition s1 s2 c1 | s3 | s4
		at 410ms promote s4
		at 412ms crash s1
		at 420ms partition s2 s3 c1 | s4
		at 430ms timeout s2
		at 2s restart s1
		at 2s heal
	`}

	// S4 and S5 become voters at the same time, while S2 and S3 are isolated. S1, S4 and S5 are a
	// majority of five, and S2 and S3 are a majority of three.
	twoVotersAtOnce = story{servers: 3, clients: 1, workload: script.NoWorkload, length: 6 * time.Second, steps: `
		at 10ms timeout s1
		at 100ms add s4 s5
		at 400ms partition s1 s4 s5 | s2 s3
		at 410ms promote s4 s5
		at 440ms timeout s2 s4
		at 2s heal
	`}

	// Three of five servers remain.
	leavesTwo = story{servers: 5, clients: 1, workload: script.Appends, length: 5 * time.Second, steps: `
		at 10ms timeout s1
		at 500ms remove s4 s5
	`}

	// S1 and S2 are isolated and can commit nothing until two successive changes have made them a
	// majority.
	oneByOne = story{servers: 5, clients: 1, workload: script.NoWorkload, length: 6 * time.Second, steps: `
		at 10ms timeout s1
		at 400ms partition s1 s2 c1 | s3 s4 s5
		at 410ms remove s5
		at 420ms remove s4
		at 600ms timeout s2 s3
		at 2s heal
	`}

	// Two leaders in different terms each change one server, without knowing of the other change.
	// S1, one of four, adds S5, but the other servers receive that only after the requester has
	// given up. S2 is elected by S3 and S4, and removes S1 at once. S2 and S3 are then a majority
	// of three, and S1, S4 and S5 are a majority of five.
	changeTooSoon = story{servers: 4, clients: 1, workload: script.NoWorkload, length: 16 * time.Second,
		election: netsim.Range{Min: 10 * time.Second, Max: 20 * time.Second}, steps: `
		at 10ms timeout s1
		at 100ms add s5
		at 400ms partition s1 s5 | s2 s3 s4
		at 410ms promote s5
		at 500ms crash s1 s5
		at 10.42s restart s5
		at 10.43s timeout s2
		at 10.433s partition s2 s3 | s4 s5
		at 10.4331s remove s1
		at 10.6s restart s1
		at 10.6s partition s2 s3 | s1 s4 s5
		at 10.61s timeout s1
		at 10.7s timeout s1 s3
		at 12s heal
	`}

	// An entry of term 1 is on all disks but not committed when its leader crashes. The client that
	// wrote it waits for the reply and sends nothing to the other servers.
	leftBehind = story{servers: 5, clients: 1, workload: script.NoWorkload, length: 2400 * time.Millisecond, steps: `
		at 10ms timeout s1
		at 200ms get c1 x
		at 300ms append c1 x a
		at 302.5ms crash s1
	`}
)

// TestEveryRuleIsNecessary disables each rule of safety and liveness. Within a given
// number of runs, the checkers must find a violation of the defended property. The same run with
// the rule must have no violation.
func TestEveryRuleIsNecessary(t *testing.T) {
	for _, rule := range rules() {
		if rule.Kind == raft.Cost {
			continue
		}
		t.Run(rule.Name, func(t *testing.T) {
			t.Parallel()
			o, ok := offences[rule.Name]
			if !ok {
				t.Fatal("this rule has no entry in the table offences; add a run that fails without it")
			}
			code := ours()
			if o.patient {
				quick := code.Client.New
				code.Client.New = func() kv.Client { return patient{quick()} }
			}
			property := check.Property(rule.Defends)
			for seed := uint64(o.skip + 1); seed <= uint64(o.skip+o.seeds); seed++ {
				cfg, steps := o.by(seed)
				cfg.Without = append(slices.Clone(o.besides), rule.Name)
				_, v := runToEnd(t, code, cfg, steps...)
				if !violates(v, property) {
					continue
				}
				t.Logf("seed %d: %s", seed, first(v, property).Text)
				cfg.Without = o.besides
				if _, v := runToEnd(t, code, cfg, steps...); !v.OK() || v.Linearizable != check.Yes {
					t.Errorf("seed %d violates the property without the rule; with the rule on, want a linearizable run without violations, got %s", seed, describeVerdict(v))
				}
				return
			}
			t.Errorf("without the rule, %s held on seeds %d to %d (other disabled rules: %v), want a violation", property, o.skip+1, o.skip+o.seeds, o.besides)
		})
	}
	for name := range offences {
		if !slices.ContainsFunc(rules(), func(r raft.Rule) bool { return r.Name == name && r.Kind != raft.Cost }) {
			t.Errorf("the table offences lists %q, want only existing safety and liveness rules", name)
		}
	}
}

// rules returns the rules of raftarium's own code.
func rules() []raft.Rule {
	code := ours()
	return code.Rules()
}

// first returns the first violation of a property. There must be one.
func first(v check.Verdict, p check.Property) check.Violation {
	i := slices.IndexFunc(v.Violations, func(v check.Violation) bool { return v.Property == p })
	return v.Violations[i]
}

// TestChaosBreaksNothingWhileAllRulesHold checks that chaotic runs have no violations with all
// rules on.
func TestChaosBreaksNothingWhileAllRulesHold(t *testing.T) {
	eachNode(t, func(t *testing.T, code cluster.Code) {
		for i := range uint64(*hunt) {
			t.Run(fmt.Sprint("seed ", *firstSeed+i), func(t *testing.T) {
				cfg, steps := chaos(*firstSeed + i)
				if s, v := runToEnd(t, code, cfg, steps...); !v.OK() || v.Linearizable != check.Yes {
					t.Errorf("want a linearizable run without violations, got %s\n  replay: go test ./tests -run '^%s$' -seed %d -hunt 1 -v\n  scenario: %s",
						describeVerdict(v), t.Name(), cfg.Seed, saveScenario(t, s))
				}
			})
		}
	})
}

// TestDisablingAnOptimisationViolatesNothing checks that there is no violation without a rule of cost.
// Such a Raft is still correct.
func TestDisablingAnOptimisationViolatesNothing(t *testing.T) {
	slow.Test(t, "makes runs without each rule of cost")
	for _, rule := range rules() {
		if rule.Kind != raft.Cost {
			continue
		}
		t.Run(rule.Name, func(t *testing.T) {
			t.Parallel()
			for seed := uint64(1); seed <= 20; seed++ {
				t.Run(fmt.Sprint("seed ", seed), func(t *testing.T) {
					cfg, steps := chaos(seed)
					cfg.Without = []string{rule.Name}
					if _, v := runToEnd(t, ours(), cfg, steps...); !v.OK() {
						t.Fatalf("chaotic run with this optimisation off: want no violation, got %s", describeVerdict(v))
					}
				})
			}
		})
	}
}
