package judge

import (
	"slices"

	"raftarium/cmd/raftarium/internal/mitlab/job"
	"raftarium/netsim/cluster/recording/tape"
)

// Tolerance lets a student look past some findings.
type Tolerance struct {
	// Tolerated has the rules whose findings are only warnings.
	Tolerated []string
	// Warned reports that the run has such a finding.
	Warned bool
}

// Tolerable returns the rules of all failures, except those of runs that are not judged.
func Tolerable() []string {
	return []string{
		OneVote, VoteMajority, LeaderRole, ElectionSafety, Persistence, LogMatching, AppendOnly, Acknowledged, CommitRule,
		LeaderCompleteness, StateMachineSafety, ApplyOrder, Linearizability, ExactlyOnce, MutualExclusion,
		job.Contract, job.LogSize, job.Progress, job.Deadlock, job.EndlessLoop, job.Panic, job.Exit, job.DataRace, job.CourseTest,
	}
}

// tolerate reports whether the rule of a finding is tolerated. The first such finding of each rule
// becomes a warning.
func (v *Verdict) tolerate(f *job.Finding) bool {
	if !slices.Contains(v.Tolerated, f.Rule) {
		return false
	}
	v.Warned = true
	if !slices.ContainsFunc(v.Warnings, func(w tape.Finding) bool { return w.Rule == f.Rule }) {
		w := f.Format()
		w.Warning = true
		v.Warnings = append(v.Warnings, *w)
	}
	return true
}
