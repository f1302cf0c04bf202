package remote

import (
	"cmp"
	"context"
	"errors"
	"fmt"
	"strings"

	"raftarium/kv"
	"raftarium/kv/live/internal/wire"
	"raftarium/raft"
)

// Error is the failure of a request.
type Error struct {
	Status kv.Status // the refusal, or Lost if the client gave up
	Maybe  bool      // the operation may have taken effect
	Cause  error
}

// Error states the cause, and whether the operation may have taken effect.
func (e *Error) Error() string {
	if e.Maybe {
		return fmt.Sprintf("%v; %v", e.Cause, kv.ErrMaybe)
	}
	return fmt.Sprintf("%v; the operation had no effect", e.Cause)
}

// Unwrap returns the cause.
func (e *Error) Unwrap() error { return e.Cause }

// Is matches kv.ErrMaybe if the operation may have taken effect.
func (e *Error) Is(target error) bool { return e.Maybe && target == kv.ErrMaybe }

// endedContext is the error of a context, with the text of its cause.
type endedContext struct{ cause, err error }

// Error returns the text of the cause.
func (e endedContext) Error() string { return e.cause.Error() }

// Unwrap lets errors.Is find both errors.
func (e endedContext) Unwrap() []error { return []error{e.cause, e.err} }

func contextError(ctx context.Context) error { return endedContext{context.Cause(ctx), ctx.Err()} }

// giveUp returns the error of a call whose context has ended, with the most useful detail. It also
// lets later calls begin at the next endpoint.
func (k *call) giveUp(cause error) error {
	switch unreachable := k.unreachableLeader(); {
	case unreachable != nil:
		cause = fmt.Errorf("%w (%v)", cause, unreachable)
	case k.lastRefusal != nil:
		cause = fmt.Errorf("%w (%v)", cause, k.lastRefusal)
	case k.lastFailure != nil && k.inDoubt == 0:
		cause = fmt.Errorf("%w (%v)", cause, k.lastFailure)
	case k.target != nil:
		cause = fmt.Errorf("%w (no reply from %s%s)", cause, k.target.address, k.target.origin())
	}
	if k.target != nil {
		// Otherwise calls with short deadlines would all wait for the same silent server.
		next := int(k.target.number)%k.schedule.known + 1 // numbers count from 1
		k.client.leader.CompareAndSwap(uint32(k.target.number), uint32(next))
	}
	return k.fail(kv.Lost, cause)
}

// unreachableLeader returns an error if the last response named a leader at an address that the user hasn't given,
// and the client has no connection there. This happens behind a forwarded port, because servers know only their own network.
func (k *call) unreachableLeader() error {
	if k.redirect.leader == raft.None {
		return nil
	}
	k.client.mu.Lock()
	defer k.client.mu.Unlock()
	leader := k.client.endpoints[k.redirect.leader-1]
	if leader.given || leader.conn != nil {
		return nil
	}
	failure := cmp.Or(leader.failure, errors.New("it does not reply"))
	return fmt.Errorf("%s says that the leader is at %s, which can't be reached from here: %w. "+
		"If you use a forwarded port, forward one to each server, and list them all in --cluster",
		k.redirect.from.address, leader.address, failure)
}

func (k *call) fail(status kv.Status, cause error) error {
	harmless := k.request.Kind == kv.Get || k.request.Kind == kv.Register
	return &Error{Status: status, Cause: cause, Maybe: k.inDoubt > 0 && !harmless}
}

// explain returns the reason of a final refusal.
func (k *call) explain(from *endpoint, r *wire.Response) error {
	reason := string(r.Value)
	if !strings.HasSuffix(reason, wire.UnknownKind) {
		return errors.New(reason)
	}
	unknown := k.request.Kind.String()
	if k.request.Condition != "" {
		unknown = "conditional writes"
	}
	return fmt.Errorf("the leader at %s does not know %s: it needs a newer version of raftarium", from.address, unknown)
}
