package lab

import (
	"fmt"
	"strings"
	"time"

	"raftarium/kv"
	"raftarium/netsim"
	"raftarium/netsim/cluster"
	"raftarium/netsim/cluster/check"
	"raftarium/netsim/cluster/script"
	"raftarium/raft"
	"raftarium/tests/exercises/internal/spy"
	"raftarium/tests/internal/driver"
)

// Run is a test in progress, on one seed.
type Run struct {
	*cluster.Session
	Code cluster.Code // the code under test
	Tap  spy.Tap      // lets the test observe the machines' steps

	// A test may switch sessions (see T.Scripted and Hunt). Any state that must be reset at that point belongs in
	// monitor. The other fields last for the whole test.
	monitor monitor

	exercise *Exercise
	ledger   ledger
	messages int          // server-to-server deliveries so far
	view     cluster.View // buffer reused by See

	collectsPrints bool // the run only serves to capture printed output; see Once.Marks
	isFurtherSeed  bool // the test already passed on an earlier seed
}

func newRun(e *Exercise, t *Test, code cluster.Code, seed uint64) (*Run, error) {
	cfg := driver.Config(3, seed)
	if t.Config != nil {
		t.Config(&cfg)
	}
	r := &Run{Code: code, exercise: e}
	if t.Ledger {
		r.Tap.Server = r.ledger.record
	}
	return r, r.startCluster(cfg, rulesOf(e))
}

// startCluster opens a new session whose machines report to r.Tap. On error, r.Session is nil.
func (r *Run) startCluster(cfg script.Config, rules rules) (err error) {
	r.Session = nil // so that the new machines' start-up output is labelled time 0
	r.monitor = monitor{rules: rules}
	code := r.Tap.Around(r.Code, func(err error) { r.monitor.recordFault(r.Wrong("%w", err)) })
	r.Session, err = cluster.Open(code, &script.Scenario{Config: cfg}, sessionOptions(r.observe))
	return err
}

// playScenario switches to a new session and plays sc to the end, bypassing r.Tap.
func (r *Run) playScenario(code cluster.Code, sc *script.Scenario) error {
	session, err := cluster.Open(code, sc, cluster.Options{Trace: -1, Observe: r.observe})
	if err != nil {
		return err
	}
	r.Session = session
	r.monitor = monitor{rules: r.monitor.rules}
	return r.Wait(sc.Config.For)
}

func (r *Run) observe(rec *netsim.Record) {
	r.monitor.observe(rec)
	if rec.Kind == netsim.Delivery && betweenServers(rec) {
		r.messages++
	}
}

// End runs the final checks, and returns an error if a property that the exercise checks was violated.
func (r *Run) End() error { return r.monitor.checkFinal(r.Session) }

// Queries

// See returns a view that is valid until the run advances.
func (r *Run) See() *cluster.View {
	r.View(&r.view)
	return &r.view
}

// Server returns a server's current state. A nonexistent server appears to be down.
func (r *Run) Server(id raft.ID) *cluster.ServerView { return serverIn(r.See(), id) }

// Leader returns the leader with the highest term, or raft.None.
func (r *Run) Leader() raft.ID { return r.See().LeaderID() }

// Others returns all servers except the given ones, in order.
func (r *Run) Others(except ...raft.ID) []raft.ID { return serversExcept(r.See(), except...) }

// Value returns the value of a key on a server.
func (r *Run) Value(id raft.ID, key string) string { return valueOn(r.Server(id), key) }

// Busy returns which of the given clients (by default, all) are waiting for a reply.
func (r *Run) Busy(clients ...kv.ClientID) (busy []kv.ClientID) {
	if len(clients) == 0 {
		clients = clientsIn(r.See())
	}
	return busyAmong(r.Session, clients)
}

// Words returns the number of messages that servers have received from each other.
func (r *Run) Words() int { return r.messages }

// Counts reports whether the exercise checks a property.
func (r *Run) Counts(p check.Property) bool { return r.monitor.rules.counts(p) }

// Owed returns an error if a node's answer to a proposal is overdue or gave the wrong index. It requires [Test.Ledger].
func (r *Run) Owed() error { return r.ledger.overdue() }

// Draw returns a pseudo-random number in [0, n). It depends only on n, the run's seed and the remaining arguments,
// which identify the draw's purpose.
func (r *Run) Draw(n int, what ...uint64) int {
	u := r.Config().Seed
	for _, w := range what {
		u = netsim.Mix(u, w)
	}
	return int(netsim.Below(netsim.Mix(u, 0x1ab), uint64(n)))
}

// Actions

// Do performs an action line, formatted as by Sprintf.
func (r *Run) Do(format string, args ...any) error {
	line := fmt.Sprintf(format, args...)
	if _, err := r.Session.Do(line); err != nil {
		return r.Wrong("the test could not perform `%s`: %w", line, err)
	}
	return r.monitor.check(r.Session)
}

// DoAll performs several action lines at the same virtual time.
func (r *Run) DoAll(lines ...string) error {
	for _, line := range lines {
		if err := r.Do("%s", line); err != nil {
			return err
		}
	}
	return nil
}

// Timeout fires the given servers' election timers. It fails if one of them is up but has no election timer running.
func (r *Run) Timeout(ids ...raft.ID) error {
	for _, id := range ids {
		if s := r.Server(id); s.Up && !s.Election.Running {
			return r.Wrong("%s", missingTimerHint(s, r.monitor.rules))
		}
	}
	return r.Do("timeout %s", Names(ids...))
}

// Waits

func (r *Run) waiter() waiter { return waiter{r.Session, &r.monitor} }

// Wait advances the run by d.
func (r *Run) Wait(d time.Duration) error { return r.waiter().advance(d) }

// Until advances the run until ok returns true. It times out after d, unless progress extends the wait (see [Listed]).
// what describes the expected state, as in "a leader should be elected".
func (r *Run) Until(d time.Duration, what string, ok func() bool) error {
	return r.withRoles(r.Wants(d, what, describeUnmet(ok)))
}

// Wants is like Until, but its callback describes the actual state, or returns "" once the condition holds.
func (r *Run) Wants(d time.Duration, what string, instead func() string) error {
	return r.waiter().await(d, what, instead)
}

// Always advances the run by d, polling ok throughout. It stops at ok's first error and returns it with a timestamp.
func (r *Run) Always(d time.Duration, ok func() error) error {
	var fault error
	err := r.waiter().poll(d, pollInterval, func() bool {
		fault = ok()
		return fault != nil
	})
	if fault != nil {
		return r.Wrong("%w", fault)
	}
	return err
}

// awaitGoal is like Wants, but allows a failing run to be reduced.
func (r *Run) awaitGoal(d time.Duration, g *goal) error {
	see := r.See
	err := r.Wants(d, g.what, func() string { return g.unmet(r.Session, see) })
	// A run that was still making progress when the wait expired is too long to reduce.
	if timeout, ok := err.(*timeoutError); ok && !r.monitor.makesProgress(r.Now()) {
		timeout.goal = g
	}
	return err
}

// Elected waits for a leader that a majority of the servers follow in its term, and returns it.
func (r *Run) Elected(within time.Duration) (leader raft.ID, err error) {
	if err := r.awaitGoal(within, leaderElected()); err != nil {
		return raft.None, withElectionHint(r.withRoles(err), r.See(), r.monitor.rules)
	}
	return followedLeader(&r.view), nil // r.view is still the view that met the goal
}

// Another waits for a leader other than before.
func (r *Run) Another(within time.Duration, before raft.ID) (leader raft.ID, err error) {
	err = r.Until(within, fmt.Sprintf("a server other than %v should become leader", before), func() bool {
		leader = r.Leader()
		return leader != raft.None && leader != before
	})
	return leader, err
}

// Answered waits until the given clients (by default, all) have received their replies.
func (r *Run) Answered(within time.Duration, clients ...kv.ClientID) error {
	return r.Stands(r.awaitGoal(within, clientsAnswered(clients)))
}

// Everywhere waits until key holds value on the given servers (by default, all).
func (r *Run) Everywhere(within time.Duration, key, value string, servers ...raft.ID) error {
	if len(servers) == 0 {
		servers = r.Others()
	}
	return r.Stands(r.awaitGoal(within, valueStored(key, value, servers)))
}

// Alike waits until all servers have the same applied index, keys and values.
func (r *Run) Alike(within time.Duration) error {
	return r.Stands(r.awaitGoal(within, statesEqual()))
}

// Sequences of actions and waits

// Ask has client c perform an operation, and waits for the reply. verb and rest go before and after the client in the
// action line, as in "append" and "x 1".
func (r *Run) Ask(c kv.ClientID, within time.Duration, verb, rest string) error {
	if err := r.Do("%s %v %s", verb, c, rest); err != nil {
		return err
	}
	return r.Answered(within, c)
}

// Appends makes client 1 append n consecutive numbers to x; from is the first. Each append must complete within the
// given time.
func (r *Run) Appends(within time.Duration, from, n int) error {
	for i := range n {
		if err := r.Ask(1, within, "append", fmt.Sprintf("x %d.", from+i)); err != nil {
			return fmt.Errorf("during the client's Append number %d: %w", from+i+1, err)
		}
	}
	return nil
}

// Settle ends all faults: it makes the network reliable, heals it, restarts all servers and stops
// the load. All outstanding operations must complete within the given time.
func (r *Run) Settle(within time.Duration) error {
	lines := []string{"loss 0%", "reorder 0%", "duplicate 0%", "latency 1ms..5ms", "load none", "heal"}
	v := r.See()
	for i := range v.Servers {
		if !v.Servers[i].Up {
			lines = append(lines, fmt.Sprintf("restart %v", v.Servers[i].ID))
		}
	}
	if err := r.DoAll(lines...); err != nil {
		return err
	}
	if err := r.Answered(within); err != nil {
		return fmt.Errorf("after the faults ended, %w", err)
	}
	return nil
}

// OlderTerm tests a new leader that holds an uncommitted entry from an earlier term: first as the only copy, then with
// copies on its followers. The leader must not commit the entry by counting replicas (§5.4.2), yet must commit it soon
// without a new request. The client is idle before and after.
func (r *Run) OlderTerm(client kv.ClientID) error {
	return Steps(func(t *T) {
		for _, replicated := range []bool{false, true} {
			test := olderTermTest{T: t, client: client, replicated: replicated}
			test.play()
		}
	})(r)
}

// LeadAgain checks that a re-elected leader doesn't reuse its old match index for a follower whose entries have since
// been overwritten. It needs five servers. If late is set, that follower's replies are delayed until the leader's
// second term. All clients are idle before and after.
func (r *Run) LeadAgain(late bool) error {
	return Steps(func(t *T) {
		test := leadAgainTest{T: t, lateReplies: late, key: fmt.Sprintf("again%t", late)}
		test.play()
	})(r)
}

// Errors and their explanations

// Wrong is like fmt.Errorf, but stamps the error with the current virtual time.
func (r *Run) Wrong(format string, args ...any) error {
	return &timedError{at: r.Now().Duration(), err: fmt.Errorf(format, args...), format: format}
}

// withRoles adds each server's role, term and leader to err if it's a timeout.
func (r *Run) withRoles(err error) error {
	if timeout, ok := err.(*timeoutError); ok {
		timeout.detail += describeRoles(r.See())
	}
	return err
}

// Stands adds [Run.Standing] to err if it comes from a wait that timed out.
func (r *Run) Stands(err error) error {
	if timeout, ok := err.(*timeoutError); ok {
		timeout.stall = r.monitor.diagnosis(r.Session, r.See()).stall()
		timeout.detail = timeout.stall.text
	}
	return err
}

// Standing describes the current state of the leader's log, formatted to continue a sentence.
func (r *Run) Standing() string { return r.monitor.diagnosis(r.Session, r.See()).stall().text }

// NoEntryOfItsOwn returns an explanation if there is a leader with no entry from its own term, and "" otherwise.
func (r *Run) NoEntryOfItsOwn() string {
	return driver.NoEntryOfItsTerm(r.See())
}

// Names formats servers for an action: "s1 s2".
func Names(ids ...raft.ID) string {
	names := make([]string, len(ids))
	for i, id := range ids {
		names[i] = id.String()
	}
	return strings.Join(names, " ")
}

// Numbers returns the value of x after the first n [Run.Appends], such as "0.1.2.".
func Numbers(n int) string {
	var b strings.Builder
	for i := range n {
		fmt.Fprintf(&b, "%d.", i)
	}
	return b.String()
}

// Millis returns a duration of n milliseconds.
func Millis(n int) time.Duration { return time.Duration(n) * time.Millisecond }
