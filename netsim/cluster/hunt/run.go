package hunt

import (
	"cmp"
	"slices"

	"raftarium/netsim"
	"raftarium/netsim/cluster"
	"raftarium/netsim/cluster/check"
	"raftarium/netsim/cluster/script"
)

// Result is the outcome of a run.
type Result struct {
	Seed     uint64
	Verdict  check.Verdict
	Events   uint64
	Messages uint64
	Digest   uint64 // see cluster.World.Digest
	Leaders  int    // number of terms with a leader
	// OldTermCommits is as in [cluster.World.OldTermCommits].
	OldTermCommits []cluster.OldTermCommit
}

// Failed reports whether a property was violated. Undecided linearizability is not a failure.
func (r *Result) Failed() bool { return !r.Verdict.OK() }

// First returns the failure that a hunt reports, which is the first by [check.ByPriority]. ok is false if there is none.
func (r *Result) First() (v check.Violation, ok bool) {
	if len(r.Verdict.Violations) == 0 {
		return v, false
	}
	return check.ByPriority(r.Verdict.Violations)[0], true
}

// Properties returns the violated properties, beginning with the one that [Result.First] violates.
func (r *Result) Properties() []check.Property {
	var list []check.Property
	for _, v := range check.ByPriority(r.Verdict.Violations) {
		if !slices.Contains(list, v.Property) {
			list = append(list, v.Property)
		}
	}
	return list
}

// Run runs a scenario to its end and checks it, as `raftarium run` does. It returns an error if the scenario or the
// code is invalid.
func Run(code cluster.Code, sc *script.Scenario) (Result, error) {
	result, _, err := runWithin(code, sc, 0)
	return result, err
}

// unlimited is more events than any run has.
const unlimited = 1 << 62

// runWithin is like Run, but stops after the given number of events; 0 means no limit. It also returns the
// finished session.
func runWithin(code cluster.Code, sc *script.Scenario, events uint64) (Result, *cluster.Session, error) {
	s, err := cluster.Open(code, sc, cluster.Options{Trace: -1})
	if err != nil {
		return Result{}, nil, err
	}

	end := netsim.Time(sc.Config.For)
	last := netsim.EventID(cmp.Or(events, unlimited))
	for s.Events() < last {
		if s.AdvanceWithin(end, last-s.Events()) { // it also stops at each violation
			break
		}
	}
	return Result{
		Seed: sc.Config.Seed, Verdict: s.Final(), Events: uint64(s.Events()),
		Messages: s.Stats().Messages, Digest: s.Digest(), Leaders: s.Judge().Leaders(),
		OldTermCommits: s.OldTermCommits(),
	}, s, nil
}
