package mitlab

import (
	"context"
	"fmt"
	"slices"

	"raftarium/cmd/raftarium/internal/mitlab/job"
	"raftarium/cmd/raftarium/internal/mitlab/judge"
	"raftarium/netsim/cluster/recording/tape"
)

// missingField is a field that the probe couldn't find by name.
type missingField struct {
	candidates []job.Mapping
	// run is the run with the most unreadable fields, and unread lists them.
	run    runSpec
	unread []string
}

// canConfirmFields reports whether o is suitable for trying out candidate fields: it applied entries and is worth
// repeating.
func canConfirmFields(o *outcome) bool {
	return o.worthRepeating() && slices.Contains(o.Judged, judge.StateMachineSafety)
}

// soleCandidates returns a mapping for each missing field that has exactly one candidate.
func soleCandidates(o *outcome) (list []job.Mapping) {
	for _, w := range o.Warnings {
		if w.Rule == job.NotJudged && w.Text != judge.OffsetReason && len(w.Lines) == 1 {
			m, _ := job.ParseMapping(w.Lines[0]) // the probe wrote it
			list = append(list, m)
		}
	}
	return list
}

// noteMissingField records any candidate fields listed in w, a warning about skipped checks.
func (s *search) noteMissingField(o *outcome, w tape.Finding) {
	field, known := s.missing[w.Text]
	if !known {
		for _, line := range w.Lines {
			m, _ := job.ParseMapping(line) // the probe wrote it
			field.candidates = append(field.candidates, m)
		}
	}
	if canConfirmFields(o) && len(o.Unread) > len(field.unread) {
		field.run = o.runSpec
		field.unread = o.Unread
	}
	s.missing[w.Text] = field
}

// adviseFields appends a --field suggestion to each of the report's reasons that concerns a missing field.
func (s *search) adviseFields(ctx context.Context) error {
	for i, reason := range s.report.Reasons {
		field := s.missing[reason]
		if len(field.candidates) == 0 {
			continue
		}
		if s.Total > 0 { // don't spend a submission's time budget on advice
			field.unread = nil // skips the trial runs
		}
		confirmed, err := s.confirmedCandidates(ctx, field)
		if err != nil {
			return err
		}
		if reason == judge.OffsetReason { // the current field may be right, so only suggest a confirmed alternative
			if len(confirmed) > 0 {
				s.report.Reasons[i] += fmt.Sprintf("\n  In a trial run, a different field matched your messages. Try --field %s", confirmed[0])
			}
			continue
		}

		advice := fmt.Sprintf("If one of these fields is right, name it with --field %s=NAME", field.candidates[0].Meaning)
		if len(confirmed) == 1 {
			advice = fmt.Sprintf("In a trial run, only one of them matched your messages. Try --field %s", confirmed[0])
		}
		s.report.Reasons[i] += "\n  " + advice
	}
	return nil
}
