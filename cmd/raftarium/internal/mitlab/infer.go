package mitlab

import (
	"context"
	"slices"
	"sync"

	"raftarium/cmd/raftarium/internal/mitlab/job"
	"raftarium/cmd/raftarium/internal/mitlab/judge"
	"raftarium/netsim/cluster/script"
)

// inference has the meanings of reply fields that were inferred from behaviour.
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

// run makes a run. If it is the first with unreadable replies, run infers their meaning and repeats it.
func (r *runner) run(ctx context.Context, s spec) (*outcome, error) {
	var done bool
	s.inferred, done = r.inference.result()
	o, err := r.runWithinMemory(ctx, s)
	if err != nil || done || !o.repeatable() || !slices.ContainsFunc(o.events, judge.UnreadReply) {
		return o, err
	}
	if s.inferred, err = r.infer(ctx); err != nil || s.inferred == nil {
		return o, err
	}
	return r.runWithinMemory(ctx, s)
}

// infer always uses the same runs, so that a replay command reads the replies as its search did.
func (r *runner) infer(ctx context.Context) ([]job.Mapping, error) {
	i := &r.inference
	i.Lock()
	defer i.Unlock()
	if i.done || r.Race { // with the race detector, no states are read
		return i.fields, nil
	}
	replies := judge.Replies{}
	for _, test := range []string{"election", "backup", "partitions"} {
		o, err := r.runWithinMemory(ctx, spec{test: test, config: script.DefaultConfig()})
		if err != nil {
			return nil, err
		}
		replies.Add(o.events)
		if !o.repeatable() {
			break
		}
	}
	i.fields, i.done = replies.Infer(), true
	return i.fields, nil
}
