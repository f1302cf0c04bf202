package cli

import (
	"cmp"
	"context"
	"encoding/json"
	"fmt"
	"io"
	"strings"
	"time"

	"raftarium/cmd/raftarium/internal/postmortem"
	"raftarium/netsim/cluster/check"
	"raftarium/netsim/cluster/hunt"
	"raftarium/raft"
)

// tracker is a hunt in progress.
type tracker struct {
	o       huntOptions
	h       hunt.Options
	part    shard
	name    string // the name of the program
	command string
	rules   []raft.Rule
	s       Streams
	begun   time.Time
	shown   time.Time // time of the last progress line

	summary huntSummary
	lowest  *hunt.Trial // the lowest seed that failed
	// undecided is the lowest seed whose linearizability is unknown.
	undecided *hunt.Trial
	// interrupted is the reason why the hunt ended before it tried all seeds.
	interrupted error
}

// seedLine is the line of a seed in `hunt --json`.
type seedLine struct {
	Seed         uint64          `json:"seed"`
	Status       int             `json:"status"` // the exit status of `raftarium run` for this seed
	Events       uint64          `json:"events"`
	Messages     uint64          `json:"messages"`
	Digest       string          `json:"digest"`
	Linearizable check.Answer    `json:"linearizable"`
	Short        bool            `json:"short,omitempty"` // the line describes a short run that failed
	Violations   []violationJSON `json:"violations,omitempty"`
	Replay       string          `json:"replay,omitempty"`
}

// huntSummary is the last JSON line of a hunt.
type huntSummary struct {
	Summary     bool         `json:"summary"` // always true: distinguishes the line from others
	Hunt        string       `json:"hunt"`    // the command, without the seeds
	From        uint64       `json:"from"`
	Seeds       uint64       `json:"seeds"` // of all shards
	Shard       string       `json:"shard"`
	Tried       uint64       `json:"tried"`
	Undecided   uint64       `json:"undecided"` // linearizability unknown
	Failed      []uint64     `json:"failed"`
	Events      uint64       `json:"events"`
	ShortRuns   uint64       `json:"short_runs"`
	WallSeconds float64      `json:"wall_seconds"`
	Status      int          `json:"status"`
	Failure     *huntFailure `json:"failure,omitempty"`
	// Leaderless is the number of seeds whose long run passed without any leader. That is possible only
	// if progress is not checked.
	Leaderless uint64 `json:"leaderless,omitempty"`
	// Unjudged is nil unless a seed has passed without a verdict on progress.
	Unjudged *unjudgedRuns `json:"unjudged,omitempty"`
	// UntriedBelow is the number of seeds below that of Failure for which a merge has no line.
	UntriedBelow uint64 `json:"untried_below,omitempty"`
}

// electedNoLeader reports whether the runs have passed only because none of them had a leader.
func (sum *huntSummary) electedNoLeader() bool { return sum.Tried > 0 && sum.Leaderless == sum.Tried }

// settleStatus sets the exit status of a hunt in which no seed failed.
func (sum *huntSummary) settleStatus() {
	switch {
	case sum.Status != StatusOK:
	case sum.electedNoLeader():
		sum.Status = StatusNoProgress
	case sum.Undecided > 0:
		sum.Status = StatusLinearUnsure
	}
}

// size returns the number of seeds in this shard.
func (t *tracker) size() uint64 {
	if t.part.index > t.o.seeds {
		return 0
	}
	return (t.o.seeds-t.part.index)/t.part.of + 1
}

// seed returns the i-th seed of this shard, counted from 0.
func (t *tracker) seed(i uint64) uint64 { return t.o.from + t.part.index - 1 + i*t.part.of }

// hunt tries the seeds in parallel and handles their results in order.
func (t *tracker) hunt(ctx context.Context, p Program) error {
	t.summary = huntSummary{
		Summary: true, Hunt: t.command, From: t.o.from, Seeds: t.o.seeds, Shard: t.part.String(), Failed: []uint64{},
	}
	queue := &seedQueue{end: t.size()}
	outcomes := t.startWorkers(ctx, p, queue)
	watched, done := context.WithCancel(ctx)
	defer done()
	memory := guardMemory(ctx).watch(watched)

	order := outcomeOrder{early: map[uint64]seedOutcome{}}
	var err, full error
	for running := true; running; {
		select {
		case out, ok := <-outcomes:
			running = ok
			if ok {
				err = cmp.Or(err, t.takeInOrder(out, &order, queue))
				t.progress()
			}
		case full = <-memory:
			running = false
		}
	}
	t.clear()

	tried := fmt.Sprintf("%d of %s", t.summary.Tried, count(t.size(), "seed"))
	switch {
	case err != nil:
		return err
	case full != nil:
		// Do not wait for the runs in progress. They end by themselves or with the process.
		queue.endBefore(0)
		go func() {
			for range outcomes {
			}
		}()
		t.interrupted = fmt.Errorf("stopped after %s: %w; or run fewer seeds at a time with --jobs", tried, full)
	case ctx.Err() != nil && !order.stopped && t.summary.Tried < t.size():
		t.interrupted = fmt.Errorf("interrupted after %s", tried)
	}
	return nil
}

// take handles the result of the next seed.
func (t *tracker) take(r *hunt.Trial) error {
	line := seedLine{
		Seed: r.Seed, Status: statusOf(&r.Verdict), Events: r.Events, Messages: r.Messages,
		Digest: fmt.Sprintf("%016x", r.Digest), Linearizable: r.Verdict.Linearizable, Short: r.Short,
	}
	t.summary.Tried++
	t.summary.ShortRuns += uint64(r.ShortRuns)
	t.summary.Events += r.AllEvents
	t.summary.addUnjudged(unjudgedRunOf(r))
	switch {
	case r.Failed():
		t.summary.Failed = append(t.summary.Failed, r.Seed)
		if t.lowest == nil {
			t.lowest = r
			t.summary.Status = line.Status
		}
		line.Violations = violationLines(r.Verdict.Violations)
		line.Replay = seedCommand(t.command, r.Seed)
		if !t.o.json && t.o.keepGoing {
			t.clear()
			fmt.Fprintf(t.s.Out, "seed %d violates %s\n", r.Seed, propertyList(&r.Result))
		}
	case r.Verdict.Linearizable == check.Unknown && r.Verdict.Judges(check.Linearizability):
		t.summary.Undecided++
		t.undecided = cmp.Or(t.undecided, r)
		line.Replay = seedCommand(t.command, r.Seed)
		if !t.o.json {
			t.clear()
			io.WriteString(t.s.Out, undecidedLine(r.Seed, line.Replay))
		}
	case r.Leaders == 0:
		t.summary.Leaderless++
	}
	if t.o.json {
		return t.line(line)
	}
	return nil
}

// seedCommand returns the command that tries a seed of a hunt again.
func seedCommand(hunt string, seed uint64) string {
	return fmt.Sprintf("%s --from %d --seeds 1", hunt, seed)
}

// line prints a value as one line of JSON.
func (t *tracker) line(v any) error {
	text, err := json.Marshal(v)
	if err != nil {
		return fmt.Errorf("writing JSON: %w", err)
	}
	_, err = fmt.Fprintln(t.s.Out, postmortem.Safe(string(text)))
	return err
}

// The intervals between progress messages on a terminal and in a log.
const (
	progressPace = 100 * time.Millisecond
	logPace      = 10 * time.Second
)

// progress shows the progress of the hunt.
func (t *tracker) progress() {
	now := time.Now()
	done, failed := t.summary.Tried, "none"
	if n := len(t.summary.Failed); n > 0 {
		failed = fmt.Sprint(n)
	}
	text := fmt.Sprintf("%d of %s, %s failed%s", done, count(t.size(), "seed"), failed, pace(done, now.Sub(t.begun)))
	t.show(now, text)
}

// pace returns the speed of a hunt with a leading comma, or "" if it is still unknown. done is the
// number of tried seeds.
func pace(done uint64, in time.Duration) string {
	perSecond := float64(done) / max(in.Seconds(), 1e-3)
	switch {
	case done == 0:
		return ""
	case perSecond < 0.95:
		return fmt.Sprintf(", %.1f seconds a seed", 1/perSecond)
	}
	return fmt.Sprintf(", %s a second", count(uint64(perSecond+0.5), "seed"))
}

func (t *tracker) show(now time.Time, text string) {
	since := t.shown
	if since.IsZero() {
		since = t.begun
	}
	switch {
	case t.s.Terminal && now.Sub(since) > progressPace:
		ShowProgress(t.s.Err, text)
	case !t.s.Terminal && now.Sub(since) > logPace:
		fmt.Fprintln(t.s.Err, text)
	default:
		return
	}
	t.shown = now
}

// clear removes the progress line if there is one.
func (t *tracker) clear() {
	if t.s.Terminal && !t.shown.IsZero() {
		ClearProgress(t.s.Err)
	}
}

// propertyList returns the properties that a run violates, in order of their violation.
func propertyList(r *hunt.Result) string {
	var words []string
	for _, p := range r.Properties() {
		words = append(words, string(p))
	}
	return strings.Join(words, ", ")
}
