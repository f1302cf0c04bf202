package hunt

import (
	"cmp"
	"fmt"
	"slices"
	"strings"
	"time"

	"raftarium/cmd/raftarium/internal/cli"
	"raftarium/internal/conformance"
	"raftarium/internal/failure"
	"raftarium/internal/words"
	"raftarium/netsim/cluster/check"
	"raftarium/netsim/cluster/hunt"
)

// huntSummary holds a hunt's totals, and is its last line of JSON output. Each seed yields one long run and several
// short ones.
type huntSummary struct {
	Summary     bool         `json:"summary"` // always true, to tell this line from seed lines
	Hunt        string       `json:"hunt"`    // the command line, without the seed range
	From        uint64       `json:"from"`
	Seeds       uint64       `json:"seeds"` // total across all shards
	Shard       string       `json:"shard"`
	Tried       uint64       `json:"tried"`
	Undecided   uint64       `json:"undecided"` // seeds whose linearizability is unknown
	Failed      []uint64     `json:"failed"`
	Events      uint64       `json:"events"`
	ShortRuns   uint64       `json:"short_runs"`
	WallSeconds float64      `json:"wall_seconds"`
	Status      int          `json:"status"`
	Failure     *huntFailure `json:"failure,omitempty"`
	// Leaderless counts the seeds whose long run passed without electing a leader, which can only happen if progress
	// isn't checked.
	Leaderless uint64 `json:"leaderless,omitempty"`
	// Unjudged is nil unless a seed passed without a verdict on progress.
	Unjudged *unjudgedRuns `json:"unjudged,omitempty"`
	// Unchecked and Ignored combine the lists of all the seeds; see hunt.Trial.
	Unchecked []check.Omission `json:"unchecked,omitempty"`
	Ignored   []check.Ignored  `json:"ignored,omitempty"`
	// Untried lists the features that the hunt left out.
	Untried []untriedFeature `json:"untried,omitempty"`
	// Tests holds the results of the conformance tests, if the hunt ran them.
	Tests []testResult `json:"tests,omitempty"`
	// OldTermCommits is nil unless a leader committed an earlier term's entry by counting replicas.
	OldTermCommits *oldTermSeeds `json:"old_term_commits,omitempty"`
	// UntriedBelow counts the seeds below Failure.Seed that are missing from a merge.
	UntriedBelow uint64 `json:"untried_below,omitempty"`
}

// electedNoLeader reports whether every seed passed vacuously, without electing a leader.
func (sum *huntSummary) electedNoLeader() bool { return sum.Tried > 0 && sum.Leaderless == sum.Tried }

// testFailures returns the exit status of each failed conformance test. An old-term commit counts as one, because the
// seeds do the work of TestOldTermCommits.
func (sum *huntSummary) testFailures() (statuses []int) {
	for _, r := range sum.Tests {
		if r.Outcome == conformance.Failed {
			statuses = append(statuses, cmp.Or(r.Status, cli.StatusUnsafe)) // a stored shard may lack the field
		}
	}
	if sum.OldTermCommits != nil {
		statuses = append(statuses, cli.StatusUnsafe)
	}
	return statuses
}

// finalizeStatus sets the exit status, which so far is the lowest failed seed's. As in a single run, the gravest failure
// decides, and that has the lowest status.
func (sum *huntSummary) finalizeStatus() {
	failures := sum.testFailures()
	if sum.Status != cli.StatusOK {
		failures = append(failures, sum.Status)
	}
	switch {
	case len(failures) > 0:
		sum.Status = slices.Min(failures)
	case sum.electedNoLeader():
		sum.Status = cli.StatusNoProgress
	case sum.Undecided > 0:
		sum.Status = cli.StatusLinearUnsure
	}
}

// inRange reports whether seed is in the hunt's range.
func (sum *huntSummary) inRange(seed uint64) bool {
	return seed >= sum.From && seed-sum.From < sum.Seeds
}

// outcome describes a shard's result for an error message.
func (sum *huntSummary) outcome() string {
	if len(sum.Failed) == 0 {
		return fmt.Sprintf("none failed and %d are undecided", sum.Undecided)
	}
	return fmt.Sprintf("%v failed and %d are undecided", sum.Failed, sum.Undecided)
}

// print writes the summary as text. length is the duration of each long run.
func (sum *huntSummary) print(b *strings.Builder, length time.Duration) {
	b.WriteString(sum.unjudgedReason())
	fmt.Fprintf(b, "%s tried (%s each), %s in %s: ", words.Count(sum.Tried, "seed"), length, words.Count(sum.Events, "event"),
		(time.Duration(sum.WallSeconds * float64(time.Second))).Round(time.Millisecond))
	switch n := len(sum.Failed); {
	case n > 0:
		fmt.Fprintf(b, "%d failed", n)
	case len(sum.testFailures()) > 0:
		b.WriteString(sum.failedTestCount())
	case sum.electedNoLeader():
		b.WriteString("no leader was elected, so there was nothing to check")
	default:
		b.WriteString("none failed")
	}
	if sum.Undecided > 0 {
		fmt.Fprintf(b, ", %d with linearizability undecided", sum.Undecided)
	}
	b.WriteString(sum.unjudgedCount() + "\n")
	b.WriteString(sum.caveats())
}

// addCaveats merges in a seed's or shard's lists. It sorts them, so that their order doesn't depend on the shards.
func (sum *huntSummary) addCaveats(unchecked []check.Omission, ignored []check.Ignored) {
	sum.Unchecked = append(sum.Unchecked, unchecked...)
	slices.SortFunc(sum.Unchecked, func(a, b check.Omission) int { return strings.Compare(a.Field, b.Field) })
	sum.Unchecked = slices.Compact(sum.Unchecked)

	sum.Ignored = append(sum.Ignored, ignored...)
	slices.SortFunc(sum.Ignored, func(a, b check.Ignored) int { return strings.Compare(a.Request, b.Request) })
	sum.Ignored = slices.Compact(sum.Ignored)
}

// failedTestCount returns the result of a hunt in which only conformance tests failed.
func (sum *huntSummary) failedTestCount() string {
	return words.Count(len(sum.testFailures()), "conformance test") + " failed (see above), although no run showed the damage"
}

// caveats returns the lines that say what the hunt didn't cover. It returns "" if a seed failed, to leave the screen to
// the failure report.
func (sum *huntSummary) caveats() string {
	if len(sum.Failed) > 0 {
		return ""
	}
	var b strings.Builder
	v := check.Verdict{Unchecked: sum.Unchecked, Ignored: sum.Ignored}
	for _, line := range v.Caveats() {
		b.WriteString(line + "\n")
	}
	if len(sum.Untried) > 0 {
		b.WriteString("not tried; if your code has one of these features, ask for it as shown (see docs/own-raft.md):\n")
	}
	for _, f := range sum.Untried {
		fmt.Fprintf(&b, "  %-16s  %s\n", f.Feature, f.Remedy)
	}
	return failure.Sanitize(b.String())
}

// unjudgedRuns describes the long runs that passed but whose progress was not judged. Short runs don't count, because
// most of them end before any result is due.
type unjudgedRuns struct {
	Runs   uint64 `json:"runs"`
	Seed   uint64 `json:"seed"`             // the lowest such seed
	Reason string `json:"reason,omitempty"` // what delayed that seed's run, if known
}

// unjudgedRunOf returns the record for r's long run. It returns nil if the seed failed, if its progress was judged, or
// if progress isn't checked at all.
func unjudgedRunOf(r *hunt.Trial) *unjudgedRuns {
	v := &r.Verdict
	if r.Failed() || v.Progress != check.Unknown || !v.Judges(check.Progress) {
		return nil
	}
	return &unjudgedRuns{Runs: 1, Seed: r.Seed, Reason: v.Stall}
}

// addUnjudged merges in a seed's or shard's unjudged runs. more may be nil.
func (sum *huntSummary) addUnjudged(more *unjudgedRuns) {
	if more == nil {
		return
	}
	if sum.Unjudged == nil {
		sum.Unjudged = new(*more)
		return
	}

	all := sum.Unjudged
	all.Runs += more.Runs
	if more.Seed < all.Seed {
		all.Seed = more.Seed
		all.Reason = more.Reason
	}
}

// unjudgedCount returns a suffix for the summary line, or "" if all runs were judged.
func (sum *huntSummary) unjudgedCount() string {
	u := sum.Unjudged
	if u == nil {
		return ""
	}
	return fmt.Sprintf("; progress not judged in %s, first in seed %d", words.Count(u.Runs, "long run"), u.Seed)
}

// unjudgedReason returns a line explaining the first unjudged run, if the reason is known. It returns "" if a seed
// failed, to leave the screen to the failure report.
func (sum *huntSummary) unjudgedReason() string {
	u := sum.Unjudged
	if u == nil || u.Reason == "" || len(sum.Failed) > 0 {
		return ""
	}
	return failure.Sanitize(fmt.Sprintf("seed %d, progress not judged: %s\n", u.Seed, u.Reason))
}
