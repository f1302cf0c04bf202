package liveness

import (
	"cmp"
	"fmt"
	"math/rand/v2"
	"slices"
	"testing"
	"time"

	"raftarium/internal/testutil/expect"
	"raftarium/internal/testutil/slow"
	"raftarium/netsim/cluster/check"
	"raftarium/raft"
	"raftarium/tests/builtin"
)

// summary describes a verdict for the message of a failure.
func summary(v check.Verdict) string {
	text := "progress " + string(v.Progress)
	if v.Stall != "" {
		text += " (" + v.Stall + ")"
	}
	for _, found := range v.Violations {
		text += fmt.Sprintf(" and a violation of %s at %v (%s)", found.Property, found.At, found.Text)
	}
	if v.Linearizable == check.No {
		text += " in a run that isn't linearizable"
	}
	return text
}

// wantProgressWithCause checks the verdict on progress, and that its explanation contains cause.
func wantProgressWithCause(t *testing.T, v check.Verdict, want check.Answer, cause string) {
	t.Helper()
	switch {
	case v.Progress != want:
		t.Errorf("got %s, want progress %s", summary(v), want)
	case want == check.No:
		expect.Contains(t, "the first violation", v.Violations[0].Text, cause)
	default:
		expect.Contains(t, "the explanation of the wait", v.Stall, cause)
	}
}

func TestRunsNearTheTimeLimitsGetTheRightVerdictOnProgress(t *testing.T) {
	for name, progress := range map[string]check.Answer{
		"outage-beside-a-slow-disk.txt":   check.Unknown,
		"link-behind-a-slow-message.txt":  check.Yes,
		"dead-servers-and-slow-disks.txt": check.Yes,
		"many-dead-servers.txt":           check.Yes,
		"takeover.txt":                    check.Yes,
	} {
		t.Run(name, func(t *testing.T) {
			sc := load(t, "bounds/"+name)
			for seed := range uint64(slow.Count(1, 20)) {
				sc.Config.Seed = seed + 1
				wantNoSkippedSteps(t, passes(t, builtin.Code(), sc, progress))
			}
		})
	}
}

func TestUnjudgedWaitNamesOnlyABoundThatApplied(t *testing.T) {
	const (
		start  = "servers 5\nclients 1\nworkload none\nat 0s timeout s1\nat 100ms put c1 x a\n"
		outage = "without yield-when-stalled\n" + start + "at 1s disk s2 2s\nat 1s disk s1 1h\nat 1s cut s1 s4\nat 1s cut s1 s5\nat 1s put c1 x b\n"
	)
	for _, c := range []struct{ name, scenario, want string }{
		{"the leader's writes hang", "for 22s\n" + outage + "at 20s crash s1", "from 1s to 20.186s: a majority with these links and disks usually needs at most 4.5s, and 3.9s to replace a leader whose writes hang"},
		// For a moment, the majority may need hours.
		{"the majority's disks hang briefly", "for 22s\n" + outage + "at 2s disk s3 s4 s5 1h\nat 2.1s disk s3 s4 s5 200us\nat 20s crash s1", "from 1s to 20.186s: a majority with these links and disks usually needs less time"},
		{"long election timeouts", "for 3s\nelection 2s..4s\n" + start + "at 1s crash s1\nat 1s put c1 x b", "with these settings it may wait 43s after the last fault"},
		{"all servers are down", "for 7.1s\n" + start + "at 1s crash s1 s2 s3 s4 s5\nat 1s put c1 x b\nat 7s restart all", "from 1s to 7.1s: no majority is healthy and connected"},
		{"later faults restart the limit", "for 7s\nwithout retry-elsewhere\n" + start + "at 1s crash all\nat 1s put c1 x b\nat 3s restart s2 s3 s4 s5\nat 4.5s cut s1 s2\nat 6s cut s1 s3", "from 1s to 7s: its time limit of 5.5s only started at 6"},
	} {
		t.Run(c.name, func(t *testing.T) {
			wantProgressWithCause(t, play(t, builtin.Code(), parse(t, c.scenario)).Final(), check.Unknown, c.want)
		})
	}
}

// outage is a generated run in which a Put waits for a long time beside a healthy majority, and then
// completes. The majority consists of the servers with the highest IDs.
type outage struct {
	servers  int
	timeout  time.Duration // the maximum election timeout
	slowness time.Duration // of the links or disks that slowMajority sets
	from, to time.Duration
	settings string
	steps    []timedLine
}

type timedLine struct {
	at     time.Duration
	action string
}

func drawOutage(r *rand.Rand) outage {
	o := outage{servers: pick(r, 3, 5, 5, 7), timeout: pick[time.Duration](r, 300, 300, 1000) * time.Millisecond, from: 4 * time.Second}
	o.slowness = pick[time.Duration](r, 100, 700, 1000, 2000) * time.Millisecond
	// This exceeds the bound for Yes, with a takeover and two slow round trips.
	o.to = o.from + 17*o.timeout + 4*o.slowness + time.Duration(o.servers+4+r.IntN(20))*time.Second
	o.settings = fmt.Sprintf("servers %d\nclients 1\nworkload none\nseed %d\nelection %v..%v\nfor %v\n",
		o.servers, r.IntN(1e6), o.timeout/2, o.timeout, o.to+10*o.timeout+2*o.slowness)
	o.add(0, "timeout s1")
	o.add(200*time.Millisecond, "put c1 x a")
	switch r.IntN(3) {
	case 0: // the leader hangs, and has no quorum without its own disk
		o.add(0, "without yield-when-stalled")
		o.add(o.from, "disk s1 1h")
		for id := raft.Quorum(o.servers) + 1; id <= o.servers; id++ {
			o.add(o.from, "cut s1 s%d", id)
		}
	case 1: // the client stays with a leader that it cannot reach
		o.add(0, "without retry-elsewhere")
		o.add(o.from, "crash s1")
		o.add(o.to, "with retry-elsewhere")
	case 2: // the followers do not forward requests
		o.add(o.from, "cut c1 s1")
	}
	o.add(o.from, "put c1 x b")
	o.add(o.to-time.Millisecond, "expect c1 waits")
	o.add(o.to, "isolate s1")
	return o
}

func (o *outage) add(at time.Duration, format string, args ...any) {
	o.steps = append(o.steps, timedLine{at, fmt.Sprintf(format, args...)})
}

// String returns the scenario.
func (o *outage) String() string {
	slices.SortStableFunc(o.steps, func(a, b timedLine) int { return cmp.Compare(a.at, b.at) })
	text := o.settings
	for _, step := range o.steps {
		text += fmt.Sprintf("at %v %s\n", step.at, step.action)
	}
	return text
}

// addFault adds a fault that leaves the majority healthy for nearly all of the outage.
func (o *outage) addFault(r *rand.Rand) {
	minority := o.servers - raft.Quorum(o.servers)
	outsider := 1 + r.IntN(minority)
	member := minority + 1 + r.IntN(o.servers-minority)
	long := pick(r, "100ms", "700ms", "2s", "5s", "1h")
	at := pick(r, o.from-time.Second/2, o.from, o.from+time.Second, (o.from+o.to)/2)
	repeat := func(fault, repair string) {
		for next := o.from + time.Second; next < o.to-time.Second; next += 1500 * time.Millisecond {
			o.add(next, "%s", fault)
			o.add(next+time.Millisecond, "%s", repair)
		}
	}
	switch r.IntN(9) {
	case 0, 1:
		o.add(at, "disk s%d %s", outsider, long)
	case 2:
		o.add(at, "latency s%d s%d %s", outsider, member, long)
	case 3:
		o.add(at, "latency c1 s%d %s", outsider, long)
	case 4:
		o.add(at, "clock s%d -90%%", pick(r, outsider, member))
	case 5:
		o.add(at, "reorder 0.001%% 10s..20s")
	case 6:
		repeat(fmt.Sprintf("pause s%d", member), fmt.Sprintf("resume s%d", member))
	case 7:
		repeat(fmt.Sprintf("disk s%d 2s", member), fmt.Sprintf("disk s%d 200us", member))
	case 8:
		repeat(fmt.Sprintf("cut c1 s%d", member), fmt.Sprintf("mend c1 s%d", member))
	}
}

// slowMajority slows down the disks of the majority, its links, or the client's links to it, until
// the end of the outage.
func (o *outage) slowMajority(r *rand.Rand) {
	at := o.from + pick(r, 0, 3*o.timeout) // before or after an election
	kind := r.IntN(3)
	for id := 2; id <= o.servers; id++ {
		var targets []string
		switch kind {
		case 0:
			targets = append(targets, fmt.Sprintf("disk s%d", id))
		case 1:
			targets = append(targets, fmt.Sprintf("latency c1 s%d", id))
		case 2:
			for other := 2; other < id; other++ {
				targets = append(targets, fmt.Sprintf("latency s%d s%d", other, id))
			}
		}
		for _, target := range targets {
			o.add(at, "%s %v", target, o.slowness)
			o.add(o.to, "%s 1ms", target)
		}
	}
}

// run returns the verdict, and whether the client still waited just before the end of the outage.
func (o *outage) run(t *testing.T) (v check.Verdict, waited bool) {
	s := play(t, builtin.Code(), parse(t, o.String()))
	return s.Final(), s.Expectations()[0].OK
}

func TestExtraFaultsDoNotTurnALongWaitIntoConfirmedProgress(t *testing.T) {
	runs, compared := slow.Count(6, 150), 0
	for seed := range uint64(runs) {
		r := rand.New(rand.NewPCG(seed, 2))
		o := drawOutage(r)
		if v, waited := o.run(t); !waited {
			t.Fatalf("seed %d, before adding faults: C1 isn't waiting at %v, want it to wait for the whole outage:\n%s", seed, o.to, &o)
		} else if v.Progress == check.Yes {
			t.Fatalf("seed %d, before adding faults: got progress yes despite a long wait, want no or unknown:\n%s", seed, &o)
		}
		if seed%3 == 0 {
			o.addFault(r)
		} else {
			o.slowMajority(r)
		}
		for range r.IntN(3) {
			o.addFault(r)
		}
		v, waited := o.run(t)
		if !waited {
			continue
		}
		compared++
		if v.Progress == check.Yes {
			t.Errorf("seed %d: got progress yes although C1 waited for %v, want no or unknown:\n%s", seed, o.to-o.from, &o)
		}
	}
	if compared < runs*2/3 {
		t.Errorf("with the added faults, the client still waited in only %d of %d runs, want at least two thirds", compared, runs)
	}
}

// The limit for Yes must leave a correct leader enough time for slow links and disks.
func TestSlowButWorkingClusterHasItsProgressConfirmed(t *testing.T) {
	for seed := range uint64(slow.Count(5, 100)) {
		t.Run(fmt.Sprint("seed ", seed), func(t *testing.T) {
			r := rand.New(rand.NewPCG(seed, 3))
			disk := pick(r, "200us", "100ms", "700ms", "1500ms")
			link := pick(r, "10ms", "40ms", "100ms")
			client := pick(r, "10ms", "500ms", "2s", "5s")
			text := fmt.Sprintf("servers 3\nclients 2\nworkload none\nseed %d\nfor 45s\nat 0s timeout s1\n", seed)
			text += fmt.Sprintf("at 1s disk all %s\nat 1s latency s1 s2 %s\nat 1s latency s1 s3 %[2]s\n", disk, link)
			for id := 1; id <= 3; id++ {
				text += fmt.Sprintf("at 1s latency c1 s%d %s\n", id, client)
			}
			text += "at 2s put c2 x a\nat 2s put c1 x b\n"
			if v := play(t, builtin.Code(), parse(t, text)).Final(); v.Progress != check.Yes {
				t.Errorf("%sgot %s, want progress yes", text, summary(v))
			}
		})
	}
}

func TestUnknownProgressNamesTheCauseOfTheWait(t *testing.T) {
	for name, want := range map[string]string{
		"outage-with-a-slow-majority.txt": "durable writes up to 30s",
		"outage-of-a-distant-client.txt":  "usually needs",
		"disks-recover-at-the-end.txt":    "durable writes up to 30s",
		"all-clocks-slow.txt":             "a slow clock stretches",
		"harmless-slow-clock.txt":         "are too tight",
		"follower-that-disrupts.txt":      "an election restarted the time limit",
		"slow-link-to-the-leader.txt":     "its link to the leader S1 takes up to 5s",
		"total-loss-beside-a-clock.txt":   "100% of messages are lost",
		"loss-beside-a-slow-link.txt":     "60% of messages are lost, and ",
		"slow-client-beside-a-clock.txt":  "its link to the leader S1 takes up to 3s",
		"slow-client-beside-loss.txt":     "its link to the leader S1 takes up to 3s, and 0.0001%",
		"slow-clock.txt":                  "with a clock at -90%",
		"slow-takeover.txt":               "in the leader's fastest majority, messages take up to 10ms, and durable writes up to 5m0s",
		"slow-election.txt":               "for S3, S4 and S5 while messages take up to 10ms, and durable writes up to 600ms",
		"result-between-checks.txt":       "from 901ms to 4.19",
	} {
		t.Run(name, func(t *testing.T) {
			wantProgressWithCause(t, play(t, builtin.Code(), load(t, "bounds/"+name)).Final(), check.Unknown, want)
		})
	}
}

func TestMajorityInAViolationHasNoLearner(t *testing.T) {
	sc := load(t, "bounds/outage-beside-a-learner.txt")
	v := play(t, builtin.Code(), sc).Final()
	wantProgressWithCause(t, v, check.No, "majority (S3, S4 and S5)")
}
