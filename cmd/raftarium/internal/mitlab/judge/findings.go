package judge

import (
	"slices"

	"raftarium/cmd/raftarium/internal/mitlab/job"
	"raftarium/internal/sliceutil"
	"raftarium/netsim/cluster/recording/tape"
)

// violation returns the finding for a broken rule. section is where the paper states the rule.
func violation(rule, section, text string, evidence ...job.Line) *job.Finding {
	return violationAt(0, rule, section, text, evidence...)
}

// violationAt is like violation, but also marks the entry at index in the faulty server's log.
func violationAt(index int, rule, section, text string, evidence ...job.Line) *job.Finding {
	return &job.Finding{Rule: rule, Section: section, Text: text, Lines: evidence, Index: index}
}

// NewWarning returns a finding for risky behaviour that broke no rule in this run.
func NewWarning(rule, text string, evidence ...job.Line) *tape.Finding {
	return &tape.Finding{Rule: rule, Text: text, Lines: job.Texts(evidence), Warning: true}
}

// notJudged returns a warning about skipped checks. reason is worded to follow "not judged:", and mappings lists
// --field values that may help.
func notJudged(reason string, mappings ...string) tape.Finding {
	return tape.Finding{Rule: job.NotJudged, Text: reason, Lines: mappings, Warning: true}
}

func hasWarning(warnings []tape.Finding, rule string) bool {
	return slices.ContainsFunc(warnings, func(w tape.Finding) bool { return w.Rule == rule })
}

// findings selects which of Check's findings the student sees: the first violation that isn't tolerated, and the first
// warning for each rule.
type findings struct {
	verdict  *Verdict     // receives tolerated findings and a reported failure's cause
	failure  *job.Finding // the first violation at the current event, or nil
	endsRun  bool         // failure came from the probe, so the run ended even if it's tolerated
	warnings []tape.Finding
}

// fail records check results for the current event, in order, ignoring nils.
func (f *findings) fail(violations ...*job.Finding) {
	for _, next := range violations {
		if next == nil {
			continue
		}
		f.downgradeIfTolerated() // a tolerated finding must not hide another one at the same event
		if f.failure == nil {
			f.failure = next
		}
	}
}

// adoptReported adopts the failure that the probe found. serviceCause is a value for Verdict.Cause, or "".
func (f *findings) adoptReported(reported *job.Finding, serviceCause string) {
	f.failure = reported
	f.endsRun = true
	if serviceCause != "" {
		f.verdict.Cause = serviceCause
		f.verdict.Layer = ServiceLayer
	}
}

// downgradeIfTolerated turns the failure into a warning if its rule is tolerated.
func (f *findings) downgradeIfTolerated() {
	if f.failure == nil {
		return
	}
	warning := *f.failure
	if f.endsRun {
		warning.Text += " The run ends there."
	}
	if f.verdict.Tolerate(&warning) {
		f.failure = nil
		f.endsRun = false
	}
}

// warn records each warning, unless it's nil or its rule already has one.
func (f *findings) warn(warnings ...*tape.Finding) {
	for _, warning := range warnings {
		if warning != nil && !hasWarning(f.warnings, warning.Rule) {
			f.warnings = append(f.warnings, *warning)
		}
	}
}

// finalWarnings returns the warnings for the verdict. After a failure they're dropped, because its evidence already
// covers the relevant ones. The exceptions are a falling commitIndex and the missteps, which no evidence mentions, and
// an unused majority if a course test has failed, because that test may have waited for the leader.
func (f *findings) finalWarnings() []tape.Finding {
	return sliceutil.Filter(f.warnings, func(w tape.Finding) bool {
		_, isMisstep := consequences[w.Rule]
		if f.failure == nil || w.Rule == FallingCommit || isMisstep {
			return true
		}
		return w.Rule == UnusedMajority && f.failure.Rule == job.CourseTest
	})
}
