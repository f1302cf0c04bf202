package mitlab

import (
	"context"
	"fmt"
	"slices"
	"time"

	"raftarium/cmd/raftarium/internal/cli"
	"raftarium/cmd/raftarium/internal/mitlab/job"
	"raftarium/cmd/raftarium/internal/mitlab/judge"
	"raftarium/netsim/cluster/recording/tape"
	"raftarium/netsim/cluster/script/plain"
)

const (
	leastServers = 3
	replays      = 3
	// The reduction stops after so many runs, or so much processor time.
	reduceRuns = 80
	reduceTime = 5 * time.Second
)

// repeatable reports false for a run that ends at a limit of the machine, which takes too long.
func (o *outcome) repeatable() bool {
	return status(o.rule()) != statusNotJudged && o.rule() != job.EndlessLoop
}

// examine reduces a failing run of our tests, and describes the result.
func (r *runner) examine(ctx context.Context, found *outcome) (*Failure, error) {
	if !found.repeatable() || found.course || found.keep != nil {
		return r.describe(ctx, found)
	}
	o, err := r.reduce(ctx, found)
	if err != nil {
		return nil, err
	}
	f, err := r.describe(ctx, o)
	if err != nil || o == found {
		return f, err
	}
	f.endsRun = found.endsAt(found.rule()) // the command with --warn makes the whole run
	servers := func(o *outcome) string { return plain.Plural(o.config.Servers, "server", "servers") }
	f.Reduced = fmt.Sprintf("from %.1fs, %s and %s to %.1fs, %s and %s", found.Failure.At.Seconds(),
		servers(found), plain.Plural(len(steps(found.test, found.config)), "step", "steps"),
		f.At.Seconds(), servers(o), plain.Plural(len(o.keep), "step", "steps"))
	if f.Seed != found.config.Seed {
		f.Reduced += fmt.Sprintf("; the first failure had seed %d", found.config.Seed)
	}
	return f, nil
}

// describe repeats a failing run, and writes its recording.
func (r *runner) describe(ctx context.Context, o *outcome) (f *Failure, err error) {
	f = &Failure{
		Test: o.test, Seed: o.config.Seed, At: o.Failure.At,
		Replay: r.replayCommand(o.spec, o.rule(), r.Warn), Layer: r.failedLayer(o), Cause: o.Cause,
	}
	shown := *o.Failure.Finding
	if f.Layer == judge.ServiceLayer {
		shown.Lines = r.withoutIdleRaft(shown.Lines)
	}
	clean := r.scrubber()
	f.Finding = *clean.finding(shown.Format())
	f.facts, f.index = factsOf(&shown, clean), shown.Index
	f.outdatedStates = clean.finding(&tape.Finding{Lines: job.Texts(o.Failure.OutdatedStates)}).Lines
	f.namesServer = shown.UsesNames()
	f.onlyRaft = r.runsOnlyRaft(o.spec)
	f.Warn = r.warnCommand(o.rule())
	f.endsRun = o.endsAt(o.rule())
	if o.course {
		f.CourseTest, f.courseText = o.courseResult()
	}
	if o.rule() == job.CourseTest { // the test's message does not show whether it has missed a deadline
		f.AddedLatency = o.addedLatency
	}
	for ; o.repeatable() && f.Replays < replays; f.Replays++ {
		again, err := r.run(ctx, o.spec)
		if err != nil {
			return nil, err
		}
		if again.rule() == o.rule() {
			f.Failed++
		}
	}
	if err := r.saveTranscript(o, f); err != nil {
		return nil, err
	}
	if f.Recording, err = r.save(o); f.Recording != "" {
		f.Open = fmt.Sprintf("%s %s --at violation", r.Program, cli.Quote(f.Recording))
	}
	return f, err
}

// reduce removes servers and steps while the run breaks the same rule with the same cause, and not later.
func (r *runner) reduce(ctx context.Context, best *outcome) (*outcome, error) {
	var err error
	runs, spent, latest := 0, time.Duration(0), best.Failure.At
	try := func(s spec) bool {
		runs++
		if err != nil || runs > reduceRuns || spent > reduceTime || len(s.keep) == 0 {
			return false
		}
		var o *outcome
		if o, err = r.run(ctx, s); err != nil {
			return false
		}
		spent += o.cpu
		if o.rule() != best.rule() || o.Cause != best.Cause || o.Failure.At > latest {
			return false
		}
		best, latest = o, min(latest, o.Failure.At+time.Second)
		return true
	}
	whole := func(s spec) spec {
		s.keep = make([]int, len(steps(s.test, s.config)))
		for i := range s.keep {
			s.keep[i] = i + 1
		}
		return s
	}
	best.spec = whole(best.spec)
	// With fewer servers, the same seed gives another run anyway. So other seeds may do as well.
	for s, i := best.spec, 0; i < 6 && best.config.Servers > leastServers; i++ {
		s.config.Servers = leastServers
		try(whole(s))
		s.config.Seed++
	}
	for size := len(best.keep) / 2; size > 0; size = min(size, len(best.keep)) / 2 {
		for end := len(best.keep); end > 0; end -= size {
			s := best.spec
			s.keep = slices.Concat(s.keep[:max(end-size, 0)], s.keep[end:])
			try(s)
		}
	}
	return best, err
}
