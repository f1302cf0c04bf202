package mitlab

import (
	"context"
	"slices"
	"sync"

	"raftarium/cmd/raftarium/internal/mitlab/job"
	"raftarium/cmd/raftarium/internal/mitlab/judge"
	"raftarium/netsim/cluster/script"
)

// inference has the meanings of fields that were inferred from behaviour.
type inference struct {
	sync.Mutex
	done   bool
	fields []job.Mapping
}

func (i *inference) result() (fields []job.Mapping, done bool) {
	i.Lock()
	defer i.Unlock()
	return i.fields, i.done
}

// run makes a run. If it is the first with unreadable replies, or with a missing field for which only one of the
// student's fits, run infers their meaning and repeats it.
func (r *runner) run(ctx context.Context, s spec) (*outcome, error) {
	var done bool
	s.inferred, done = r.inference.result()
	o, err := r.runWithinMemory(ctx, s)
	if err != nil || done || !o.repeatable() || !needsInference(o) {
		return o, err
	}
	if s.inferred, err = r.infer(ctx); err != nil || s.inferred == nil {
		return o, err
	}
	return r.runWithinMemory(ctx, s)
}

// needsInference reports whether infer may make more of a run readable.
func needsInference(o *outcome) bool {
	return len(soleCandidates(o)) > 0 || slices.ContainsFunc(o.events, judge.UnreadReply)
}

// infer always uses the same runs, so that a replay command reads the fields as its search did.
func (r *runner) infer(ctx context.Context) ([]job.Mapping, error) {
	i := &r.inference
	i.Lock()
	defer i.Unlock()
	if i.done || r.Race { // with the race detector, no states are read
		return i.fields, nil
	}

	// The fields come first, because the meaning of a reply shows only in a readable log.
	fields, err := r.inferFields(ctx)
	if err != nil {
		return nil, err
	}
	results, err := r.inferResults(ctx, fields)
	if err != nil {
		return nil, err
	}
	i.fields = slices.Concat(fields, results)
	i.done = true
	return i.fields, nil
}

// inferFields returns each field that is the only one to fit a missing meaning, and that a trial run confirms.
func (r *runner) inferFields(ctx context.Context) (fields []job.Mapping, err error) {
	tests := []string{"backup"}
	if r.Tree.Snapshots() { // only a snapshot shows that lastIncludedIndex is missing
		tests = append(tests, snapshotTest)
	}
	for len(tests) > 0 {
		o, err := r.runWithinMemory(ctx, spec{test: tests[0], config: script.DefaultConfig(), inferred: fields})
		if err != nil || !o.repeatable() {
			return fields, err
		}
		if !canConfirmFields(o) {
			tests = tests[1:]
			continue
		}

		untried := slices.DeleteFunc(soleCandidates(o), func(m job.Mapping) bool { return slices.Contains(fields, m) })
		confirmed, err := r.confirmedCandidates(ctx, missingField{candidates: untried, run: o.spec, unread: o.Unread})
		if err != nil {
			return nil, err
		}
		if len(confirmed) == 0 {
			tests = tests[1:]
			continue
		}
		// One field can be the only candidate for two meanings, so take one, and look at the same test again.
		fields = append(fields, confirmed[0])
	}
	return fields, nil
}

// confirmedCandidates repeats a run with each candidate. It returns those with which the messages confirm
// the log, the missing field, and more fields than before. A name alone is no evidence: votedFor.Term looks
// as much like a vote as votedFor.CandidateId.
func (r *runner) confirmedCandidates(ctx context.Context, field missingField) (confirmed []job.Mapping, err error) {
	if len(field.unread) == 0 {
		return nil, nil
	}
	for _, m := range field.candidates {
		trial := field.run
		trial.inferred = append(slices.Clip(trial.inferred), m)
		o, err := r.runWithinMemory(ctx, trial)
		if err != nil {
			return nil, err
		}
		readable := !slices.Contains(o.Unread, "log") && !slices.Contains(o.Unread, m.Meaning)
		if readable && len(o.Unread) < len(field.unread) {
			confirmed = append(confirmed, m)
		}
	}
	return confirmed, nil
}

// inferResults returns the fields of replies that mean voteGranted or success. fields has the other inferred meanings.
func (r *runner) inferResults(ctx context.Context, fields []job.Mapping) ([]job.Mapping, error) {
	replies := judge.Replies{}
	for _, test := range []string{"election", "backup", "partitions"} {
		o, err := r.runWithinMemory(ctx, spec{test: test, config: script.DefaultConfig(), inferred: fields})
		if err != nil {
			return nil, err
		}
		replies.Add(o.events)
		if !o.repeatable() {
			break
		}
	}
	return replies.Infer(), nil
}
