package lab

import (
	"slices"

	"raftarium/cmd/raftarium/failure"
	"raftarium/netsim/cluster/check"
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
