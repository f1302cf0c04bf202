package judge

import (
	"slices"

	"raftarium/cmd/raftarium/internal/mitlab/job"
	"raftarium/netsim/cluster/recording/tape"
)

// Tolerance implements the flag --warn. It turns the failures of some rules into warnings, so that a student can
// look past a known bug and find the next one.
type Tolerance struct {
	// Tolerated has the rules whose findings are only warnings.
	Tolerated []string
	// Warned reports that the run has such a finding.
	Warned bool
}

// Tolerable returns the rules that --warn accepts. These are the rules of all failures, except those that leave a run
// without a verdict, such as a time limit.
func Tolerable() []string {
	return []string{
		OneVote, VoteMajority, LeaderRole, ElectionSafety, Persistence, LogMatching, AppendOnly, Acknowledged, CommitRule,
		LeaderCompleteness, StateMachineSafety, ApplyOrder, Linearizability, ExactlyOnce, MutualExclusion,
		job.Contract, job.LogSize, job.Progress, job.Deadlock, job.EndlessLoop, job.Panic, job.Exit, job.DataRace, job.CourseTest,
	}
}

// tolerate reports whether the rule of a finding is tolerated. If so, the first finding of that rule becomes a warning.
func (v *Verdict) tolerate(f *job.Finding) bool {
	if !slices.Contains(v.Tolerated, f.Rule) {
		return false
	}
	v.Warned = true
	if !hasWarning(v.Warnings, f.Rule) {
		warning := f.Format()
		warning.Warning = true
		v.Warnings = append(v.Warnings, *warning)
	}
	return true
}

// hasWarning reports whether one of some warnings has a rule.
func hasWarning(warnings []tape.Finding, rule string) bool {
	return slices.ContainsFunc(warnings, func(w tape.Finding) bool { return w.Rule == rule })
}
