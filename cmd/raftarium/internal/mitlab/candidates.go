package mitlab

import (
	"context"
	"fmt"
	"slices"

	"raftarium/cmd/raftarium/internal/mitlab/job"
	"raftarium/cmd/raftarium/internal/mitlab/judge"
	"raftarium/netsim/cluster/recording/tape"
)

// missingField is a field that the probe has not found by its name.
type missingField struct {
	candidates []job.Mapping
	// run is the run that has suffered most from the lack, with the fields that it could not read.
	run    spec
	unread []string
}

// canConfirmFields reports whether a run is fit for a trial of fields: it has applied entries, and is worth repeating.
func canConfirmFields(o *outcome) bool {
	return o.repeatable() && slices.Contains(o.Judged, judge.StateMachineSafety)
}

// soleCandidates returns the fields that are the only ones to fit a meaning that a run has missed.
func soleCandidates(o *outcome) (list []job.Mapping) {
	for _, w := range o.Warnings {
		if w.Rule == job.NotJudged && w.Text != judge.OffsetReason && len(w.Lines) == 1 {
			m, _ := job.ParseMapping(w.Lines[0]) // the probe wrote it
			list = append(list, m)
		}
	}
	return list
}

// noteMissingField records the candidates in a warning about omitted checks, if it has any.
func (s *search) noteMissingField(o *outcome, w tape.Finding) {
	field, known := s.missing[w.Text]
	if !known {
		for _, line := range w.Lines {
			m, _ := job.ParseMapping(line) // the probe wrote it
			field.candidates = append(field.candidates, m)
		}
	}
	if canConfirmFields(o) && len(o.Unread) > len(field.unread) {
		field.run = o.spec
		field.unread = o.Unread
	}
	s.missing[w.Text] = field
}

// adviseFields ends the reason for each missing field with the flag that names it.
func (s *search) adviseFields(ctx context.Context) error {
	for i, reason := range s.report.Reasons {
		field := s.missing[reason]
		if len(field.candidates) == 0 {
			continue
		}
		if s.Total > 0 { // advice must not use up the time of a submission
			field.unread = nil // so there is no trial run
		}
		confirmed, err := s.confirmedCandidates(ctx, field)
		if err != nil {
			return err
		}
		if reason == judge.OffsetReason { // the field may be the right one, so only a trial justifies advice
			if len(confirmed) > 0 {
				s.report.Reasons[i] += fmt.Sprintf("\n  A trial run agrees with another field. Try --field %s", confirmed[0])
			}
			continue
		}

		advice := fmt.Sprintf("If one of them is right, name it: --field %s=NAME", field.candidates[0].Meaning)
		if len(confirmed) == 1 {
			advice = fmt.Sprintf("A trial run could read one of them. Try --field %s", confirmed[0])
		}
		s.report.Reasons[i] += "\n  " + advice
	}
	return nil
}
