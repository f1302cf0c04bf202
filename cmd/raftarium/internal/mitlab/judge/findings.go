package judge

import (
	"slices"

	"raftarium/cmd/raftarium/internal/mitlab/job"
	"raftarium/netsim/cluster/recording/tape"
)

// violation returns the finding for a broken rule. section is the place of the rule in the paper.
func violation(rule, section, text string, evidence ...job.Line) *job.Finding {
	return violationAt(0, rule, section, text, evidence...)
}

// violationAt is like violation, and also marks the entry at an index in the log of the server at fault.
func violationAt(index int, rule, section, text string, evidence ...job.Line) *job.Finding {
	return &job.Finding{Rule: rule, Section: section, Text: text, Lines: evidence, Index: index}
}

// newWarning returns the finding for a habit that is risky, but has broken no rule in this run.
func newWarning(rule, text string, evidence ...job.Line) *tape.Finding {
	return &tape.Finding{Rule: rule, Text: text, Lines: job.Texts(evidence), Warning: true}
}

// notJudged returns the warning on checks that the judge leaves out. reason continues the words "not judged:", and
// mappings has values of --field that may help.
func notJudged(reason string, mappings ...string) tape.Finding {
	return tape.Finding{Rule: job.NotJudged, Text: reason, Lines: mappings, Warning: true}
}

// hasWarning reports whether one of some warnings has a rule.
func hasWarning(warnings []tape.Finding, rule string) bool {
	return slices.ContainsFunc(warnings, func(w tape.Finding) bool { return w.Rule == rule })
}

// findings chooses the findings of Check that the student sees: the first violation that is not tolerated, and the
// first warning of each rule.
type findings struct {
	verdict  *Verdict     // gets the tolerated findings, and the cause of a reported failure
	failure  *job.Finding // the first violation at the present event, or nil
	endsRun  bool         // failure is the probe's, so the run has ended even if its rule is tolerated
	warnings []tape.Finding
}

// fail takes the results of checks at the present event, in order. It ignores nil.
func (f *findings) fail(violations ...*job.Finding) {
	for _, next := range violations {
		if next == nil {
			continue
		}
		f.dropTolerated() // a tolerated finding must not hide another one at the same event
		if f.failure == nil {
			f.failure = next
		}
	}
}

// adoptReported takes over the failure that the probe has found. serviceCause is a value for Verdict.Cause, or "".
func (f *findings) adoptReported(reported *job.Finding, serviceCause string) {
	f.failure = reported
	f.endsRun = true
	if serviceCause != "" {
		f.verdict.Cause = serviceCause
		f.verdict.Layer = ServiceLayer
	}
}

// dropTolerated turns the failure into a warning, if it has a tolerated rule.
func (f *findings) dropTolerated() {
	if f.failure == nil {
		return
	}
	warning := *f.failure
	if f.endsRun {
		warning.Text += " The run ends there."
	}
	if f.verdict.tolerate(&warning) {
		f.failure = nil
		f.endsRun = false
	}
}

// warn takes a warning, unless it is nil or its rule already has one.
func (f *findings) warn(warning *tape.Finding) {
	if warning != nil && !hasWarning(f.warnings, warning.Rule) {
		f.warnings = append(f.warnings, *warning)
	}
}

// finalWarnings returns the warnings for the verdict. A failure drops them, because its evidence already has those that
// concern it. No evidence mentions a falling commitIndex, so that warning stays.
func (f *findings) finalWarnings() []tape.Finding {
	return filter(f.warnings, func(w tape.Finding) bool { return f.failure == nil || w.Rule == FallingCommit })
}
