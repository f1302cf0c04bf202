package run

import (
	"cmp"
	"context"
	"fmt"
	"slices"

	"raftarium/cmd/raftarium/internal/cli"
	"raftarium/cmd/raftarium/internal/findings"
	"raftarium/internal/failure"
	"raftarium/internal/words"
)

// mainViolation returns the index of the violation to explain in the text report: the first unexpected one, or 0 if all
// were expected.
func (r *report) mainViolation() int {
	return max(slices.IndexFunc(r.Verdict.Violations, func(x findings.ViolationJSON) bool { return !x.Expected }), 0)
}

// addFailure fills in the link, commands and evidence for the report's violation, if there is one.
func (r *report) addFailure(ctx context.Context, played *playedRun, o runOptions, s cli.Streams) (err error) {
	if len(r.checked.Violations) == 0 || r.Interrupted {
		return nil
	}
	n := r.mainViolation() + 1
	if o.json {
		n = 1
	}
	violation := r.checked.Violations[n-1]

	if o.json || !s.Style.Terminal { // a link would fill a terminal
		r.Link, err = linkBefore(ctx, played.code, played.scenario, n, violation)
	}
	if err == nil {
		r.Open, r.replay, err = reopenCommands(o, played.scenario, n, r.Link)
	}
	if o.json || err == cli.ErrInterrupted || cli.OutOfMemory(err) {
		return err
	}

	evidence, evidenceErr := findings.GatherEvidence(ctx, s, failure.Subject{Code: played.code, Scenario: played.scenario, Violation: violation})
	r.evidence = evidence
	return cmp.Or(err, evidenceErr)
}

// failure returns the closing section of the text report. The run must have a violation.
func (r *report) failure() failure.Report {
	i := r.mainViolation()
	f := failure.NewReport(&r.checked.Violations[i])
	if r.Verdict.Violations[i].Expected {
		f.Title = "expected " + f.Title
	}
	f.Evidence = r.evidence
	f.Cause = failure.FindLikelyCause(r.oldTermCommits, &r.checked.Violations[i]) // a long run may have no evidence
	if r.Open != "" {
		f.Captured = append(f.Captured, failure.Offer(r.program, r.Link))
	}
	if r.status() != cli.StatusOK {
		f.Captured = append(f.Captured, "run it again: "+r.replay)
	}
	open := failure.Command("open", r.Open)
	if r.Open == openLinkCommand(r.program, r.Link) { // the link is hundreds of characters long, so don't repeat it
		open = failure.Field{Label: "open", Text: "the link above, in a browser or with " + openLinkCommand(r.program, "LINK")}
	}
	f.Fields = []failure.Field{{Label: "also", Text: r.otherFailures()}, open}
	if findings.OmissionMayCause(r.checked.Violations[i].Property, &r.checked, r.Assumed) {
		f.Fields = slices.Insert(f.Fields, 0, findings.OmissionNote)
	}
	if !r.explained {
		f.Fields = append(f.Fields, failure.Command("explain", r.replay+" --explain"))
	}
	return f
}

// otherFailures returns a reminder of any failures printed earlier. They may have scrolled off the screen, but they
// still affect the exit status.
func (r *report) otherFailures() string {
	failed := 0
	for _, e := range r.Expectations {
		if !e.OK {
			failed++
		}
	}
	switch {
	case len(r.OtherViolations) > 0:
		return fmt.Sprintf("future %d has an unexpected violation; see above", r.OtherViolations[0].Future)
	case failed > 0:
		return words.Plural(failed, `"expect" line has`, `"expect" lines have`) + " failed; see above"
	}
	return ""
}
