package hunt

import (
	"bytes"
	"cmp"
	"context"
	"encoding/json"
	"fmt"
	"io"
	"slices"
	"strings"
	"sync"
	"time"

	"raftarium/cmd/raftarium/internal/cli"
	"raftarium/cmd/raftarium/internal/findings"
	"raftarium/internal/failure"
	"raftarium/internal/words"
	"raftarium/netsim/cluster"
	"raftarium/netsim/cluster/check"
	"raftarium/netsim/cluster/hunt"
	"raftarium/raft"
)

// huntRunner runs a hunt and collects its results. The methods that analyse a failed seed are in failure.go.
type huntRunner struct {
	flags        huntOptions
	options      hunt.Options
	shard        shard
	program      string
	command      string
	rules        []raft.Rule
	streams      cli.Streams
	start        time.Time // when the first seed began
	lastProgress time.Time // when progress was last printed

	tests         []testResult
	summary       huntSummary
	lowestFailure *hunt.Trial
	// undecided is the lowest seed whose linearizability is unknown.
	undecided *hunt.Trial
	// interrupted, if not nil, says why the hunt was cut short.
	interrupted error
}

// seedLine is the line that `hunt --json` prints for each seed.
type seedLine struct {
	Seed         uint64                   `json:"seed"`
	Status       int                      `json:"status"` // the exit status of `raftarium run` for this seed
	Events       uint64                   `json:"events"`
	Messages     uint64                   `json:"messages"`
	Digest       string                   `json:"digest"`
	Linearizable check.Answer             `json:"linearizable"`
	Short        bool                     `json:"short,omitempty"` // the line describes a short run that failed
	Violations   []findings.ViolationJSON `json:"violations,omitempty"`
	Replay       string                   `json:"replay,omitempty"`
}

// seedCount returns the number of seeds in this shard.
func (hr *huntRunner) seedCount() uint64 {
	if hr.shard.index > hr.flags.seeds {
		return 0
	}
	return (hr.flags.seeds-hr.shard.index)/hr.shard.total + 1
}

// seed returns the seed with 0-based index i in this shard.
func (hr *huntRunner) seed(i uint64) uint64 {
	return hr.flags.from + hr.shard.index - 1 + i*hr.shard.total
}

// runTests runs the conformance tests, and prints what they find. Call it before hunt.
func (hr *huntRunner) runTests(ctx context.Context, code cluster.Code) {
	hr.tests = runConformanceTests(ctx, code)
	if !hr.flags.json {
		io.WriteString(hr.streams.Out, formatTests(hr.tests, hr.streams.Style))
	}
}

// hunt tries the seeds in parallel and handles their results in order.
func (hr *huntRunner) hunt(ctx context.Context, p cli.Program) error {
	hr.start = time.Now()
	hr.summary = huntSummary{
		Summary: true, Hunt: hr.command, From: hr.flags.from, Seeds: hr.flags.seeds, Shard: hr.shard.String(), Failed: []uint64{},
		Untried: untriedFeatures(p.Code), Tests: hr.tests,
	}
	queue := &seedQueue{end: hr.seedCount()}
	outcomes := hr.startWorkers(ctx, p, queue)
	watched, done := context.WithCancel(ctx)
	defer done()
	memory := cli.GuardMemory(ctx).Watch(watched)

	order := reorderBuffer{pending: map[uint64]seedOutcome{}}
	var err, memoryErr error
	for running := true; running; {
		select {
		case out, ok := <-outcomes:
			running = ok
			if ok {
				err = cmp.Or(err, hr.recordInOrder(out, &order, queue))
				hr.updateProgress()
			}
		case memoryErr = <-memory:
			running = false
		}
	}
	hr.clearProgress()

	tried := fmt.Sprintf("%d of %s", hr.summary.Tried, words.Count(hr.seedCount(), "seed"))
	switch {
	case err != nil:
		return err
	case memoryErr != nil:
		// Don't wait for runs in progress. They'll finish on their own or die with the process.
		queue.truncate(0)
		go func() {
			for range outcomes {
			}
		}()
		hr.interrupted = fmt.Errorf("stopped after %s: %w; or run fewer seeds at a time with --jobs", tried, memoryErr)
	case ctx.Err() != nil && !order.stopped && hr.summary.Tried < hr.seedCount():
		hr.interrupted = fmt.Errorf("interrupted after %s", tried)
	}
	return nil
}

// workerCount returns the number of seeds that run concurrently.
func (hr *huntRunner) workerCount() uint64 { return min(uint64(hr.flags.jobs), hr.seedCount()) }

// startWorkers starts the workers and returns a channel of their outcomes, which is closed once they have all exited.
func (hr *huntRunner) startWorkers(ctx context.Context, p cli.Program, queue *seedQueue) <-chan seedOutcome {
	outcomes := make(chan seedOutcome)
	var workers sync.WaitGroup
	for range hr.workerCount() {
		workers.Go(func() { hr.work(ctx, p, queue, outcomes) })
	}
	go func() {
		workers.Wait()
		close(outcomes)
	}()
	return outcomes
}

// work tries seeds until the queue is empty or ctx is cancelled.
func (hr *huntRunner) work(ctx context.Context, p cli.Program, queue *seedQueue, outcomes chan<- seedOutcome) {
	for ctx.Err() == nil {
		index, ok := queue.take()
		if !ok {
			return
		}
		trial, err := cli.Await(ctx, func() (hunt.Trial, error) { return hunt.Try(p.Code, hr.options, hr.seed(index)) })
		if err == cli.ErrInterrupted {
			return
		}

		failed := err != nil || trial.Failed()
		if failed && !hr.flags.keepGoing {
			queue.truncate(index + 1) // earlier seeds are still needed, because one of them may fail too
		}
		outcomes <- seedOutcome{index, trial, err}
	}
}

// recordInOrder buffers arrived, then records every outcome that is now next in seed order.
func (hr *huntRunner) recordInOrder(arrived seedOutcome, order *reorderBuffer, queue *seedQueue) (err error) {
	order.pending[arrived.index] = arrived
	for !order.stopped {
		out, ok := order.pending[order.next]
		if !ok {
			return nil
		}
		delete(order.pending, order.next)
		order.next++

		err = out.err
		if err == nil {
			err = hr.record(&out.trial)
		}
		endsHunt := out.trial.Failed() && !hr.flags.keepGoing
		if err != nil || endsHunt {
			order.stopped = true
			queue.truncate(order.next)
		}
	}
	return err
}

// record adds a seed's result to the summary and prints any output for it.
func (hr *huntRunner) record(r *hunt.Trial) error {
	line := seedLine{
		Seed: r.Seed, Status: findings.StatusForVerdict(&r.Verdict), Events: r.Events, Messages: r.Messages,
		Digest: fmt.Sprintf("%016x", r.Digest), Linearizable: r.Verdict.Linearizable, Short: r.Short,
	}
	hr.summary.Tried++
	hr.summary.ShortRuns += uint64(r.ShortRuns)
	hr.summary.Events += r.AllEvents
	hr.summary.addUnjudged(unjudgedRunOf(r))
	hr.summary.addCaveats(r.Unchecked, r.Ignored)
	hr.recordOldTermCommit(r)
	switch {
	case r.Failed():
		hr.summary.Failed = append(hr.summary.Failed, r.Seed)
		if hr.lowestFailure == nil {
			hr.lowestFailure = r
			hr.summary.Status = line.Status
		}
		line.Violations = findings.ViolationsToJSON(r.Verdict.Violations)
		line.Replay = seedCommand(hr.command, r.Seed)
		if !hr.flags.json && hr.flags.keepGoing {
			hr.clearProgress()
			fmt.Fprintf(hr.streams.Out, "seed %d violates %s\n", r.Seed, propertyList(&r.Result))
		}
	case r.Verdict.Linearizable == check.Unknown && r.Verdict.Judges(check.Linearizability):
		hr.summary.Undecided++
		hr.undecided = cmp.Or(hr.undecided, r)
		line.Replay = seedCommand(hr.command, r.Seed)
		if !hr.flags.json {
			hr.clearProgress()
			io.WriteString(hr.streams.Out, undecidedLine(r.Seed, line.Replay))
		}
	case r.Leaders == 0:
		hr.summary.Leaderless++
	}
	if hr.flags.json {
		return hr.printJSONLine(line)
	}
	return nil
}

// recordOldTermCommit counts a seed with an old-term commit. It prints the first at once, because the hunt may take
// much longer to find the damage.
func (hr *huntRunner) recordOldTermCommit(r *hunt.Trial) {
	found := oldTermSeedOf(r, hr.command)
	if found != nil && hr.summary.OldTermCommits == nil && !hr.flags.json {
		hr.clearProgress()
		io.WriteString(hr.streams.Out, found.format(hr.streams.Style))
	}
	hr.summary.OldTermCommits = hr.summary.OldTermCommits.plus(found)
}

// seedCommand returns the command line that reruns one seed of a hunt.
func seedCommand(hunt string, seed uint64) string {
	return fmt.Sprintf("%s --from %d --seeds 1", hunt, seed)
}

// undecidedLine formats the message for a seed whose linearizability is unknown.
func undecidedLine(seed uint64, replay string) string {
	return fmt.Sprintf("seed %d leaves linearizability undecided: %s\n", seed, replay)
}

// saveUndecided saves the lowest undecided seed's scenario, because the Histories view can often settle it.
func (hr *huntRunner) saveUndecided() error {
	var text bytes.Buffer
	if _, err := hr.undecided.Scenario.WriteTo(&text); err != nil {
		return err
	}
	file, err := saveScenario(hr.flags.out, hr.undecided.Seed, text.Bytes(), hr.streams.Err)
	if err != nil || hr.flags.json {
		return err
	}
	_, err = fmt.Fprintf(hr.streams.Out, "look at seed %d in the Histories view: %s %s --at %v\n", hr.undecided.Seed, hr.program, cli.Quote(file), hr.undecided.Scenario.Config.For)
	return err
}

// finish prints the failure, if any, and the summary.
func (hr *huntRunner) finish() error {
	sum := &hr.summary
	sum.WallSeconds = time.Since(hr.start).Seconds()
	sum.finalizeStatus()
	if hr.flags.json {
		return hr.printJSONLine(sum)
	}
	var b strings.Builder
	sum.Failure.print(&b, hr.disabledRules(), hr.streams.Style)
	sum.print(&b, hr.options.For)
	_, err := io.WriteString(hr.streams.Out, b.String())
	return err
}

// disabledRules describes each disabled rule and the property it defends.
func (hr *huntRunner) disabledRules() (list []string) {
	for _, name := range hr.options.Without {
		if i := slices.IndexFunc(hr.rules, func(r raft.Rule) bool { return r.Name == name }); i >= 0 {
			name += ", which defends " + hr.rules[i].Defends
		}
		list = append(list, name)
	}
	return list
}

func (hr *huntRunner) printJSONLine(v any) error {
	text, err := json.Marshal(v)
	if err != nil {
		return fmt.Errorf("writing JSON: %w", err)
	}
	_, err = fmt.Fprintln(hr.streams.Out, failure.Sanitize(string(text)))
	return err
}

// How often progress is printed to a terminal and to a log.
const (
	terminalProgressInterval = 100 * time.Millisecond
	logProgressInterval      = 10 * time.Second
)

func (hr *huntRunner) updateProgress() {
	now := time.Now()
	done, failed := hr.summary.Tried, "none"
	if n := len(hr.summary.Failed); n > 0 {
		failed = fmt.Sprint(n)
	}
	text := fmt.Sprintf("%d of %s, %s failed%s", done, words.Count(hr.seedCount(), "seed"), failed, formatRate(done, now.Sub(hr.start)))
	hr.showProgress(now, text)
}

// formatRate formats a hunt's speed, with a leading comma. It returns "" until the first seed is done.
func formatRate(done uint64, elapsed time.Duration) string {
	perSecond := float64(done) / max(elapsed.Seconds(), 1e-3)
	switch {
	case done == 0:
		return ""
	case perSecond < 0.95:
		return fmt.Sprintf(", %.1f seconds per seed", 1/perSecond)
	}
	return fmt.Sprintf(", %s per second", words.Count(uint64(perSecond+0.5), "seed"))
}

// showProgress prints text as the progress line, unless the last update was too recent.
func (hr *huntRunner) showProgress(now time.Time, text string) {
	since := hr.lastProgress
	if since.IsZero() {
		since = hr.start
	}
	switch {
	case hr.streams.Terminal && now.Sub(since) > terminalProgressInterval:
		cli.ShowProgress(hr.streams.Err, text)
	case !hr.streams.Terminal && now.Sub(since) > logProgressInterval:
		fmt.Fprintln(hr.streams.Err, text)
	default:
		return
	}
	hr.lastProgress = now
}

// clearProgress removes the progress line if there is one.
func (hr *huntRunner) clearProgress() {
	if hr.streams.Terminal && !hr.lastProgress.IsZero() {
		cli.ClearProgress(hr.streams.Err)
	}
}

// propertyList formats the properties that r violates, beginning with the failure that the hunt reports.
func propertyList(r *hunt.Result) string {
	var words []string
	for _, p := range r.Properties() {
		words = append(words, string(p))
	}
	return strings.Join(words, ", ")
}
