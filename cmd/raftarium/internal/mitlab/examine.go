package mitlab

import (
	"context"
	"fmt"
	"time"

	"raftarium/cmd/raftarium/internal/cli"
	"raftarium/cmd/raftarium/internal/mitlab/job"
	"raftarium/cmd/raftarium/internal/mitlab/judge"
	"raftarium/cmd/raftarium/internal/postmortem"
	"raftarium/netsim/cluster/recording/tape"
	"raftarium/netsim/cluster/script/plain"
)

// Failure describes the first failing run of a test, after its reduction.
type Failure struct {
	tape.Finding
	Layer     string        `json:"layer,omitempty"`
	Cause     string        `json:"cause,omitempty"`
	Test      string        `json:"test"`
	Seed      uint64        `json:"seed"`
	At        time.Duration `json:"at_ns"`
	Reduced   string        `json:"reduced,omitempty"`
	Replays   int           `json:"replays"`
	Failed    int           `json:"replays_failed"`
	Replay    string        `json:"replay"`
	Recording string        `json:"recording,omitempty"`
	Open      string        `json:"open,omitempty"`
	// Warn is the command that repeats the search with this finding as a warning.
	Warn string `json:"warn,omitempty"`
	// CourseTest is the result of the course's own test, if the run has one.
	CourseTest string `json:"course_test,omitempty"`
	// Prints has the student's last lines before the failure.
	Prints []string `json:"prints,omitempty"`
	// Redirect is the source position at which the student's code sends its log elsewhere.
	Redirect string `json:"log_redirect,omitempty"`
	// Tester has the messages of a course test, if the finding is another one.
	Tester []string `json:"tester,omitempty"`
	Output string   `json:"output,omitempty"`
	Pages  []string `json:"pages,omitempty"`
	// AddedLatency is the longest delay that we have added to a client's request, if only the
	// course's test has failed.
	AddedLatency time.Duration `json:"added_latency_ns,omitempty"`
	// Shorter is a shorter run that fails like this run of a course test.
	Shorter *Failure `json:"shorter,omitempty"`

	facts                      []postmortem.Event // the first Lines
	outdatedStates             []string           // lines on servers whose shown state is older than the failure
	index                      int                // the log index that the report marks, or 0
	namesServer                bool               // the finding has a name like S1, which needs a legend
	endsRun                    bool               // the process ends at the finding, so the text does not offer Warn
	onlyRaft                   bool               // the run has no service, so the text omits Layer and Cause
	courseText                 string             // a sentence about CourseTest
	timedPrints, untimedPrints int                // see prints
}

// replays is the number of times that a failed run is repeated, to show whether it fails reliably.
const replays = 3

// repeatable reports whether a run is worth repeating. One that has ended at a limit would take too long.
func (o *outcome) repeatable() bool {
	return status(o.rule()) != statusNotJudged && o.rule() != job.EndlessLoop
}

// examine returns the report on a failed run. If that is a whole run of one of our tests, it reduces the run first.
func (r *runner) examine(ctx context.Context, found *outcome) (*Failure, error) {
	alreadyReduced := found.keep != nil
	if !found.repeatable() || found.course || alreadyReduced {
		return r.describe(ctx, found)
	}
	reduced, err := r.reduce(ctx, found)
	if err != nil {
		return nil, err
	}
	f, err := r.describe(ctx, reduced)
	if err != nil || reduced == found {
		return f, err
	}

	// The command in f.Warn repeats the whole run. So it matters whether that one can continue, not the reduced one.
	f.endsRun = found.endsAt(found.rule())
	f.Reduced = fmt.Sprintf("from %s to %s", found.size(), reduced.size())
	if f.Seed != found.config.Seed {
		f.Reduced += fmt.Sprintf("; the first failure had seed %d", found.config.Seed)
	}
	return f, nil
}

// size describes a failed run like "1.1s, 5 servers and 70 steps".
func (o *outcome) size() string {
	return fmt.Sprintf("%.1fs, %s and %s", o.Failure.At.Seconds(),
		plain.Plural(o.config.Servers, "server", "servers"), plain.Plural(len(o.plannedSteps()), "step", "steps"))
}

// describe returns the report on a failed run as it is. It repeats the run, and saves its output and its recording.
func (r *runner) describe(ctx context.Context, o *outcome) (f *Failure, err error) {
	f = r.newFailure(o)
	if o.repeatable() {
		f.Replays = replays
	}
	for range f.Replays {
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
	f.Recording, err = r.save(o)
	if f.Recording != "" {
		f.Open = fmt.Sprintf("%s %s --at violation", r.Program, cli.Quote(f.Recording))
	}
	return f, err
}

// newFailure returns those parts of the report that need no further run and no file.
func (r *runner) newFailure(o *outcome) *Failure {
	f := &Failure{
		Test: o.test, Seed: o.config.Seed, At: o.Failure.At,
		Layer: r.failedLayer(o), Cause: o.Cause, onlyRaft: r.runsOnlyRaft(o.spec),
		Replay: r.replayCommand(o.spec, o.rule(), r.Warn), Warn: r.warnCommand(o.rule()), endsRun: o.endsAt(o.rule()),
	}
	if o.course {
		f.CourseTest, f.courseText = o.courseResult()
	}
	if o.rule() == job.CourseTest { // the test's message does not show whether it has missed a deadline
		f.AddedLatency = o.addedLatency
	}

	shown := *o.Failure.Finding
	if f.Layer == judge.ServiceLayer {
		shown.Lines = r.withoutIdleRaft(shown.Lines)
	}
	f.index = shown.Index
	f.namesServer = shown.UsesNames()

	// A student may pass the report on, so its texts must not have the paths or the account of their computer.
	clean := r.scrubber()
	f.Finding = *clean.finding(shown.Format())
	f.facts = factsOf(&shown, clean)
	f.outdatedStates = clean.finding(&tape.Finding{Lines: job.Texts(o.Failure.OutdatedStates)}).Lines
	return f
}
