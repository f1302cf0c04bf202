package cli

import (
	"fmt"

	"raftarium/cmd/raftarium/internal/postmortem"
	"raftarium/netsim/cluster/check"
	"raftarium/netsim/cluster/hunt"
)

// unjudgedRuns describes the long runs of a hunt that have passed, but whose progress was not judged. The short runs
// do not count, because most of them end before any result is due.
type unjudgedRuns struct {
	Runs   uint64 `json:"runs"`
	Seed   uint64 `json:"seed"`             // the lowest one
	Reason string `json:"reason,omitempty"` // the delay in the run of Seed, if one is known
}

// unjudgedRunOf describes the long run of a seed. It returns nil if the seed has failed, if its progress was judged, or
// if the code is not checked for progress at all.
func unjudgedRunOf(r *hunt.Trial) *unjudgedRuns {
	v := &r.Verdict
	if r.Failed() || v.Progress != check.Unknown || !v.Judges(check.Progress) {
		return nil
	}
	return &unjudgedRuns{Runs: 1, Seed: r.Seed, Reason: v.Stall}
}

// addUnjudged counts the runs of a seed or of a shard. more may be nil.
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

// unjudgedCount returns the end of the summary's line, or "" if all runs were judged.
func (sum *huntSummary) unjudgedCount() string {
	u := sum.Unjudged
	if u == nil {
		return ""
	}
	return fmt.Sprintf("; progress not judged in %s, first in seed %d", count(u.Runs, "long run"), u.Seed)
}

// unjudgedReason returns a line that says why the first of these runs was not judged, or "". A hunt with a failure
// omits it, because the report of the failure needs the screen.
func (sum *huntSummary) unjudgedReason() string {
	u := sum.Unjudged
	if u == nil || u.Reason == "" || len(sum.Failed) > 0 {
		return ""
	}
	return postmortem.Safe(fmt.Sprintf("seed %d, progress not judged: %s\n", u.Seed, u.Reason))
}
