package mitlab

import (
	"context"
	"slices"
	"sync"

	"raftarium/cmd/raftarium/internal/mitlab/job"
	"raftarium/cmd/raftarium/internal/mitlab/judge"
	"raftarium/netsim/cluster/script"
)

// inference caches the field mappings inferred from trial runs.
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

// run executes the run that s describes. The first time a run has unreadable replies, or a missing field with a single
// candidate, it infers the mappings and repeats the run with them.
func (r *runner) run(ctx context.Context, s runSpec) (*outcome, error) {
	var done bool
	s.inferred, done = r.inference.result()
	o, err := r.runWithinMemory(ctx, s)
	if err != nil || done || !o.worthRepeating() || !needsInference(o) {
		return o, err
	}
	if s.inferred, err = r.infer(ctx); err != nil || s.inferred == nil {
		return o, err
	}
	return r.runWithinMemory(ctx, s)
}

// needsInference reports whether infer might make more of o readable.
func needsInference(o *outcome) bool {
	return len(soleCandidates(o)) > 0 || slices.ContainsFunc(o.events, judge.UnreadReply)
}

// infer computes the mappings once. It always uses the same trial runs, so that a replay reads the fields just as the
// original search did.
func (r *runner) infer(ctx context.Context) ([]job.Mapping, error) {
	i := &r.inference
	i.Lock()
	defer i.Unlock()
	if i.done || r.Race { // the probe reads no state under the race detector
		return i.fields, nil
	}

	// Infer the state fields first, because interpreting a reply requires a readable log.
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

// inferFields returns the sole candidates for missing fields that a trial run confirms.
func (r *runner) inferFields(ctx context.Context) (fields []job.Mapping, err error) {
	tests := []string{"backup"}
	if r.Tree.Snapshots() { // only a snapshot shows that lastIncludedIndex is missing
		tests = append(tests, snapshotTest)
	}
	for len(tests) > 0 {
		o, err := r.runWithinMemory(ctx, runSpec{test: tests[0], config: script.DefaultConfig(), inferred: fields})
		if err != nil || !o.worthRepeating() {
			return fields, err
		}
		if !canConfirmFields(o) {
			tests = tests[1:]
			continue
		}

		untried := slices.DeleteFunc(soleCandidates(o), func(m job.Mapping) bool { return slices.Contains(fields, m) })
		confirmed, err := r.confirmedCandidates(ctx, missingField{candidates: untried, run: o.runSpec, unread: o.Unread})
		if err != nil {
			return nil, err
		}
		if len(confirmed) == 0 {
			tests = tests[1:]
			continue
		}
		// One field can be the sole candidate for two meanings, so accept one mapping and rerun the test.
		fields = append(fields, confirmed[0])
	}
	return fields, nil
}

// confirmedCandidates repeats the run with each candidate, and keeps those for which the messages confirm the log, the
// missing field, and more fields than before. A name alone proves nothing: votedFor.Term looks as much like a vote as
// votedFor.CandidateId.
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

// inferResults finds the reply fields that mean voteGranted or success, given the fields inferred so far.
func (r *runner) inferResults(ctx context.Context, fields []job.Mapping) ([]job.Mapping, error) {
	replies := judge.Replies{}
	for _, test := range []string{"election", "backup", "partitions"} {
		o, err := r.runWithinMemory(ctx, runSpec{test: test, config: script.DefaultConfig(), inferred: fields})
		if err != nil {
			return nil, err
		}
		replies.Add(o.events)
		if !o.worthRepeating() {
			break
		}
	}
	return replies.Infer(), nil
}
