package lab

import (
	"errors"
	"slices"
	"time"

	"raftarium/cmd/raftarium/failure"
	"raftarium/netsim/cluster"
	"raftarium/netsim/cluster/check"
	"raftarium/netsim/cluster/script"
	"raftarium/raft"
)

// details is the report of a failure without its commands. A worker sends it to its supervisor.
type details struct {
	failure.Report
	// Passages has the last turns of the machine that the facts are about.
	Passages []passage
}

// with returns the report with some of the passages below its facts.
func (d *details) with(passages []passage) failure.Report {
	report := d.Report
	report.Facts = slices.Concat(report.Facts, slices.Concat(passages...))
	return report
}

// description is the message of a failure for the run that the student gets to see. Unlike Result.Reason, it
// describes the reduced run, because the servers of its sentence must be those of the logs.
type description struct {
	text, hint string
	// place has the time of the failure, and the entry that the text names. For a violation, it is that violation.
	place check.Violation
	// repeats means that a replay gives the run that the text describes.
	repeats bool
}

// markUnapplied gives the stall of one server a place, unless it has one: the first committed entry that this
// server has not applied.
func (r *Run) markUnapplied(v *check.Violation) {
	if v.Index != 0 || v.Server == raft.None {
		return
	}
	next := r.Server(v.Server).KV.Applied + 1
	if next <= r.Server(r.Leader()).Raft.Commit {
		v.Index = next
	}
}

// violationOf returns the violation in an error, or nil.
func violationOf(err error) *violation {
	if f, ok := errors.AsType[*courseFailure](err); ok && len(f.Violations) > 0 {
		return &violation{Violation: f.Violations[0]}
	}
	v, _ := errors.AsType[*violation](err)
	return v
}

// repeat makes r the run of a scenario up to a time. It returns the first violation that counts.
func (r *Run) repeat(sc *script.Scenario, until time.Duration) error {
	s, err := cluster.Open(r.Code, sc, r.options())
	if err != nil {
		return err
	}
	r.continueIn(s)
	if err := r.Wait(until); err != nil {
		return err
	}
	return r.End()
}
