package hunt

import (
	"slices"
	"time"

	"raftarium/internal/rulename"
	"raftarium/netsim"
	"raftarium/netsim/cluster/script"
	"raftarium/raft"
)

// recoveryStart returns the time at which the recovery of a usual run begins.
func recoveryStart(cfg *setup) time.Duration { return cfg.For - Recovery(cfg.For) }

// drawUsualRun draws the usual long run. A 10s run has 7s of dense faults, followed by a 3s recovery in which a
// majority must make progress.
func drawUsualRun(d *dice, cfg *setup, o *Options) (t timeline) {
	if d.oneIn(2) { // many elections, and messages that outlive terms
		cfg.Timing = raft.Timing{Heartbeat: 20 * time.Millisecond, ElectionMin: 60 * time.Millisecond, ElectionMax: 160 * time.Millisecond}
	}
	if d.oneIn(2) {
		// Use a step, because cluster.Schedule would end a configured loss at a time that
		// depends on the length of the run.
		t.add(script.Loss{Ratio: netsim.Percent(1 + d.below(15))})
	}
	rules := &optimisations{on: o.optionalRules(), leases: cfg.readsByLease()}
	t.add(disableSomeRules(d, rules)...)

	faultsEnd := recoveryStart(cfg)
	delaysLeader := d.oneIn(5) && faultsEnd > 2*oldLeaderLatency
	if delaysLeader {
		faultsEnd -= oldLeaderLatency
	}

	var faults timeline
	mix := drawFaultMix(d, o)
	if mix.repeated != nil && !cfg.readsByLease() { // sequences force timeouts, which leases forbid
		t.add(prepareForSequences(mix.stream, cfg, rules)...)
		faults = repeatSequence(mix.stream, cfg, mix.repeated.sequence, faultsEnd)
	} else {
		faults = scatterFaults(d, cfg, mix, faultsEnd)
	}
	t.include(0, faults.before(faultsEnd))

	membershipChanged := faults.changesMembership() // changes after faultsEnd must count too, or some seeds' endings would change
	if delaysLeader {
		t.include(faultsEnd, delayLeaderAndRecover(d, cfg, rules.suspended, membershipChanged))
	} else {
		t.include(faultsEnd, drawRecovery(d, cfg, rules.suspended, membershipChanged))
	}
	return t
}

// disableSomeRules draws the optimisations that are off at the start.
func disableSomeRules(d *dice, rules *optimisations) (actions []script.Action) {
	if d.oneIn(2) {
		actions = rules.suspend(func(string) bool { return d.oneIn(2) })
	}

	// Appends can overtake each other only if the leader sends them immediately. This draw bypasses the dice so that it
	// doesn't shift the seed's other draws.
	if sendsAtOnce := netsim.Draw(d.seed, domain, 0, 0, 0)%2 == 0; sendsAtOnce {
		actions = append(actions, rules.suspend(func(rule string) bool { return rule == rulename.GatherSmallAppends })...)
	}
	if d.oneIn(3) {
		actions = append(actions, rules.dropElectionExtensions()...)
	}
	return actions
}

// faultMix says which faults a usual run has.
type faultMix struct {
	kinds    []*faultKind
	meanGap  time.Duration // mean time between faults
	repeated *faultKind    // if not nil, its sequence replaces these faults in a run without leases
	stream   *dice         // the random stream for repeated
}

func drawFaultMix(d *dice, o *Options) (mix faultMix) {
	candidates := o.kindsWith((*faultKind).hasFault)
	mix.kinds = drawKinds(d, candidates)
	mix.meanGap = pick(d, 40*time.Millisecond, 80*time.Millisecond, 200*time.Millisecond, 600*time.Millisecond)
	switch d.below(8) {
	case 0: // one kind alone, undisturbed
		if solo, _ := d.lottery(candidates, soloRound); solo != nil {
			return faultMix{kinds: []*faultKind{solo}, meanGap: 400 * time.Millisecond}
		}
	case 1, 2:
		mix.repeated, mix.stream = d.lottery(o.kindsWith((*faultKind).hasSequence), soloRound)
	}
	return mix
}

// scatterFaults draws overlapping faults that begin before end. Their times come from d, and everything else from each
// kind's own stream.
func scatterFaults(d *dice, cfg *setup, mix faultMix, end time.Duration) (t timeline) {
	round := firstFaultRound
	for at := d.between(100*time.Millisecond, 500*time.Millisecond); at < end; at += d.between(5*time.Millisecond, 2*mix.meanGap) {
		switch d.below(8) {
		case 0:
			t.addAt(at, script.Heal{})
		case 1:
			t.addAt(at, script.Restart{Servers: all}, script.Resume{Servers: all})
		default:
			if k, stream := d.lottery(mix.kinds, round); k != nil {
				t.include(at, k.fault(stream, cfg))
			}
			round++
		}
	}
	return t
}

// The percentage of long runs that include a given kind. Each run uses only some kinds, so that bugs requiring many
// faults of one kind can show up too.
const (
	usualPercent = 50
	rarePercent  = 15
)

// drawKinds draws the kinds that occur in a run. If it draws none, it returns all.
func drawKinds(d *dice, candidates []*faultKind) []*faultKind {
	var present []*faultKind
	for _, k := range candidates {
		percent := usualPercent
		if k.rare {
			percent = rarePercent
		}
		if d.substream(k.name, presenceRound).below(100) < percent {
			present = append(present, k)
		}
	}
	if len(present) == 0 {
		return candidates
	}
	return present
}

// batchingRules lists the rules that combine entries into fewer messages. They make reordering
// unlikely.
var batchingRules = []string{rulename.Batching, rulename.GatherSmallAppends}

// prepareForSequences adjusts cfg and rules for a run that repeats a sequence, and returns the run's initial actions.
// Sequences need a predictable network, plain Figure 2 elections, and one entry per message.
func prepareForSequences(d *dice, cfg *setup, rules *optimisations) []script.Action {
	cfg.Latency = netsim.Range{Min: time.Millisecond, Max: time.Duration(2+d.below(3)) * time.Millisecond}
	cfg.Disk = 200 * time.Microsecond
	cfg.Duplicate = 0
	cfg.Reorder = 0
	cfg.Timing = raft.DefaultTiming
	without := rules.suspend(func(rule string) bool {
		return slices.Contains(batchingRules, rule) || slices.Contains(electionExtensions, rule) || d.oneIn(4)
	})
	return append([]script.Action{script.Loss{}}, without...)
}

// repeatSequence repeats a sequence until end, starting each repetition shortly after the previous one's last wait.
func repeatSequence(d *dice, cfg *setup, sequence fault, end time.Duration) (t timeline) {
	for at := 300 * time.Millisecond; at < end; {
		repetition := sequence(d, cfg)
		t.include(at, repetition)
		at += repetition.now + d.between(20*time.Millisecond, 120*time.Millisecond)
	}
	return t
}
