package suite

import (
	"errors"
	"fmt"
	"slices"
	"time"

	"raftarium/kv"
	"raftarium/netsim"
	"raftarium/netsim/cluster"
	"raftarium/netsim/cluster/check"
	"raftarium/netsim/cluster/script"
	"raftarium/raft"
	"raftarium/tests/internal/driver"
)

// The domains of the suite's random numbers, which are separate from those of the simulation.
const (
	domainMix netsim.Domain = netsim.DomainUser + 100 + iota
	domainPartition
	domainChoice
)

// unreliableLoss is the share of requests, and of replies, that are lost.
var unreliableLoss = netsim.Percent(10)

// run is a test in progress. A step that fails ends the test: see failf.
type run struct {
	test  *Test
	s     driver.Run
	users []*user
	draws uint64 // number of random draws for partitions and other choices so far

	atLeastOnce bool // of the code
	puts        puts

	passed []part
	part   string        // the scenario line of the current part
	from   time.Duration // the virtual time at which it began
	before cluster.Stats // the statistics at that time

	// The state that only the tests of Raft need.
	off  [script.MaxServers + 1]bool // servers that are disconnected, by ID
	view cluster.View
	seen traffic
}

// play runs the whole test and checks the final verdict.
func (r *run) play() {
	if r.test.Unreliable {
		r.do(script.Loss{Ratio: unreliableLoss})
	}
	r.test.play(r)
	r.wait(r.test.Least - r.s.Now().Duration())
	v := r.s.Final()
	if r.hasRepeatedWrite() {
		v.Linearizable = check.Yes // the checkers do not judge it in such a run
	}
	driver.Must(verdict(v))
}

// verdict returns an error unless the verdict is good. Progress may be unknown, because there may
// be nothing to judge. All other properties must be known.
func verdict(v check.Verdict) error {
	switch {
	case !v.Safety:
		return errors.New("the checkers found a violation of safety")
	case !v.ExactlyOnce:
		return errors.New("the checkers found an operation that did not take effect exactly once")
	case v.Linearizable != check.Yes:
		return fmt.Errorf("linearizable: %s", v.Linearizable)
	case v.Progress == check.No:
		return errors.New("the checkers found no progress where it was due")
	}
	return nil
}

// failf ends the test with a failure.
func failf(format string, args ...any) { driver.Must(fmt.Errorf(format, args...)) }

// overdue is the error of a result that has not come in time.
type overdue struct{ error }

// failOverdue ends the test because a result has not come in time.
func failOverdue(format string, args ...any) { driver.Must(overdue{fmt.Errorf(format, args...)}) }

// explain adds a likely cause to the error of a test that has failed for lack of progress.
func (r *run) explain(err error) error {
	_, stalled := errors.AsType[overdue](err)
	if vs := r.s.Judge().Violations(); len(vs) > 0 {
		stalled = vs[0].Property == check.Progress
	}
	if cause := driver.NoEntryOfItsTerm(r.look()); stalled && cause != "" {
		return fmt.Errorf("%w. %s", err, cause)
	}
	return err
}

func (r *run) do(a script.Action) {
	if _, err := r.s.Act(a); err != nil {
		failf("%s: %w", a, err)
	}
	driver.Must(r.judged())
}

// judged returns an error if the checkers have found a violation.
func (r *run) judged() error {
	if vs := r.s.Judge().Violations(); len(vs) > 0 {
		return fmt.Errorf("the checkers found a violation of %s", vs[0].Property)
	}
	return nil
}

// wait advances the run by d. The users continue their work.
func (r *run) wait(d time.Duration) { driver.Must(r.s.Until(r.s.Now().Add(d), driver.Never)) }

// returned passes a completed operation to its user.
func (r *run) returned(c *cluster.Completion) {
	u := r.users[c.Client-1]
	u.busy, u.index = false, c.Result.Index
	if c.Op.Kind == kv.Get {
		u.got = c.Result.Value
	}
	if u.next != nil {
		u.next(u)
	}
}

// newUsers adds n new clients.
func (r *run) newUsers(n int) []*user {
	first := len(r.users)
	for i := range n {
		r.users = append(r.users, &user{run: r, id: kv.ClientID(first + i + 1), number: i})
	}
	r.do(script.Clients{N: len(r.users)})
	return r.users[first:]
}

// await waits until the users have no outstanding operation, but at most for d. Clients with long pauses
// get more time.
func (r *run) await(d time.Duration, users ...*user) {
	idle := func() bool { return !slices.ContainsFunc(users, func(u *user) bool { return u.busy }) }
	start := r.s.Now()
	end := func() netsim.Time { return r.s.Postpone(start.Add(d + r.s.PauseAllowance(d))) }
	for !idle() && r.s.Now() < end() {
		driver.Must(r.s.Until(end(), idle))
	}

	for _, u := range users {
		if u.busy {
			failOverdue("%s should have its answer to %q, but still waits for it after %v%s", u.id, u.op, r.s.Now().Sub(start), r.s.ExcessivePause())
		}
	}
}

// leader returns the leader with the highest term.
func (r *run) leader() raft.ID {
	l := r.look().Leader()
	if l == nil {
		failf("nobody leads")
	}
	return l.ID
}
