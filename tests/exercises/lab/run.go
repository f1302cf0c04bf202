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
	Tap  spy.Tap      // reports the steps of the machines to the test

	// A test may continue in another session: see T.Scripted and Hunt. All state that must then start afresh
	// belongs in the monitor. The other fields last for the whole test.
	monitor monitor

	exercise *Exercise
	ledger   ledger
	messages int          // the number of deliveries between servers
	view     cluster.View // the result of See

	collectsPrints bool // the run is made only for its prints: see Once.Marks
	isFurtherSeed  bool // the test has passed on another seed
}

// newRun creates the run of a test.
func newRun(e *Exercise, t *Test, code cluster.Code, seed uint64) (*Run, error) {
	cfg := driver.Config(3, seed)
	if t.Config != nil {
		t.Config(&cfg)
	}
	if code.Judged == nil { // with a list, the cluster omits the check of the last configuration, which must cost no points
		code.Judged = check.Properties()
	}
	r := &Run{Code: code, exercise: e}
	if t.Ledger {
		r.Tap.Server = r.ledger.record
	}
	return r, r.startCluster(cfg, rulesOf(e))
}

// startCluster gives the run a new session whose machines report to r.Tap. After an error, it has no session.
func (r *Run) startCluster(cfg script.Config, rules rules) (err error) {
	r.Session = nil // prints at the start of the new machines get the time 0
	r.monitor = monitor{rules: rules}
	code := r.Tap.Around(r.Code, func(err error) { r.monitor.recordFault(r.Wrong("%w", err)) })
	r.Session, err = cluster.Open(code, &script.Scenario{Config: cfg}, sessionOptions(r.observe))
	return err
}

// playScenario continues the test in a new session, which plays a scenario to its end without r.Tap.
func (r *Run) playScenario(code cluster.Code, sc *script.Scenario) error {
	session, err := cluster.Open(code, sc, cluster.Options{Trace: -1, Observe: r.observe})
	if err != nil {
		return err
	}
	r.Session = session
	r.monitor = monitor{rules: r.monitor.rules}
	return r.Wait(sc.Config.For)
}

// observe receives each event of the session.
func (r *Run) observe(rec *netsim.Record) {
	r.monitor.observe(rec)
	if rec.Kind == netsim.Delivery && betweenServers(rec) {
		r.messages++
	}
}

// End computes the final verdict and returns an error for a violation of a property that the
// exercise checks.
func (r *Run) End() error { return r.monitor.checkFinal(r.Session) }

// Queries

// See returns a view of the run. It is valid until the run continues.
func (r *Run) See() *cluster.View {
	r.View(&r.view)
	return &r.view
}

// Server returns the present state of a server. A server that does not exist is returned as a
// crashed one.
func (r *Run) Server(id raft.ID) *cluster.ServerView { return serverIn(r.See(), id) }

// Leader returns the leader with the highest term, or raft.None.
func (r *Run) Leader() raft.ID { return leaderIn(r.See()) }

// Others returns all servers except the given ones, in order.
func (r *Run) Others(but ...raft.ID) []raft.ID { return serversExcept(r.See(), but...) }

// Value returns the value of a key on a server.
func (r *Run) Value(id raft.ID, key string) string { return valueOn(r.Server(id), key) }

// Busy returns the clients that wait for a reply. Without arguments it checks all clients.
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

// Owed returns an error if a node has not answered a proposal that it should have answered by now.
// The test must have a [Test.Ledger].
func (r *Run) Owed() error { return r.ledger.overdue() }

// Draw returns a pseudo-random number below n. It depends only on the seed of the run and on what,
// which identifies its purpose.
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
		return r.Wrong("`%s` cannot be done: %w", line, err)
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

// Timeout fires the election timers of servers. Servers that are up and are not leaders must have
// one.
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

// Until advances the run until ok returns true, but at most for d, unless progress extends the wait (see
// [Listed]). what describes the expected state: "a leader should be elected".
func (r *Run) Until(d time.Duration, what string, ok func() bool) error {
	return r.withRoles(r.Wants(d, what, described(ok)))
}

// Wants is like Until, but instead describes the actual state. It returns "" if the condition is
// true.
func (r *Run) Wants(d time.Duration, what string, instead func() string) error {
	return r.waiter().await(d, what, instead)
}

// Always advances the run by d and checks the condition all the time. It adds the time to the error
// of ok.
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

// reach is like Wants, but its failure can be reduced to a smaller run.
func (r *Run) reach(d time.Duration, g *goal) error {
	see := r.See
	err := r.Wants(d, g.what, func() string { return g.instead(r.Session, see) })
	// A run that makes progress up to the limit of a wait is too long for a reduction.
	if l, ok := err.(*late); ok && !r.monitor.makesProgress(r.Now()) {
		l.goal = g
	}
	return err
}

// Elected waits for a leader that a majority of the servers follow in its term, and returns it.
func (r *Run) Elected(within time.Duration) (leader raft.ID, err error) {
	if err := r.reach(within, leaderElected()); err != nil {
		return raft.None, withElectionHint(r.withRoles(err), r.See(), r.monitor.rules)
	}
	return followedLeader(&r.view), nil // the view that has met the goal
}

// Another waits for a leader other than before.
func (r *Run) Another(within time.Duration, before raft.ID) (leader raft.ID, err error) {
	err = r.Until(within, fmt.Sprintf("another server than %v should lead", before), func() bool {
		leader = r.Leader()
		return leader != raft.None && leader != before
	})
	return leader, err
}

// Answered waits until the given clients, or all, have their replies.
func (r *Run) Answered(within time.Duration, clients ...kv.ClientID) error {
	return r.Stands(r.reach(within, clientsAnswered(clients)))
}

// Everywhere waits until the given servers, or all, have the given value for a key.
func (r *Run) Everywhere(within time.Duration, key, value string, servers ...raft.ID) error {
	if len(servers) == 0 {
		servers = r.Others()
	}
	return r.Stands(r.reach(within, valueStored(key, value, servers)))
}

// Alike waits until all servers have applied the same entries and have the same keys, and until no
// request is waiting.
func (r *Run) Alike(within time.Duration) error {
	return r.Stands(r.reach(within, statesEqual()))
}

// Sequences of actions and waits

// Ask performs an operation of a client and waits for the reply. verb and rest are the parts of the
// action line before and after the client: "append", "x 1".
func (r *Run) Ask(c kv.ClientID, within time.Duration, verb, rest string) error {
	if err := r.Do("%s %v %s", verb, c, rest); err != nil {
		return err
	}
	return r.Answered(within, c)
}

// Appends makes client 1 append n numbers to x, starting with from. Each append must complete
// within the given time.
func (r *Run) Appends(within time.Duration, from, n int) error {
	for i := range n {
		if err := r.Ask(1, within, "append", fmt.Sprintf("x %d.", from+i)); err != nil {
			return fmt.Errorf("append number %d: %w", from+i+1, err)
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

// OlderTerm makes servers leader that have an uncommitted entry of an earlier term. In the first
// case only the leader has the entry, in the second its followers have it too. The leader must not
// commit the entry by counting replicas (§5.4.2). It must commit it soon without a new request,
// however. The client is idle before and after.
func (r *Run) OlderTerm(client kv.ClientID) error {
	return Steps(func(t *T) {
		for _, replicated := range []bool{false, true} {
			test := olderTermTest{T: t, client: client, replicated: replicated}
			test.play()
		}
	})(r)
}

// LeadAgain makes one of five servers leader a second time. Another server had its entries and has
// replaced them in the meantime. The leader must therefore not use its former match index for that
// server. With late set, the replies of that server arrive only in the second term. All clients are
// idle before and after.
func (r *Run) LeadAgain(late bool) error {
	return Steps(func(t *T) {
		test := leadAgainTest{T: t, lateReplies: late, key: fmt.Sprintf("again%t", late)}
		test.play()
	})(r)
}

// Errors and their explanations

// Wrong returns an error that describes a fault at the present time.
func (r *Run) Wrong(format string, args ...any) error {
	return &timedError{at: r.Now().Duration(), err: fmt.Errorf(format, args...), format: format}
}

// withRoles adds the role, the term and the leader of each server to the error of a condition that did
// not become true in time.
func (r *Run) withRoles(err error) error {
	if l, ok := err.(*late); ok {
		l.more += describeRoles(r.See())
	}
	return err
}

// Stands adds the present state of the log to the error of a condition that did not become true in
// time.
func (r *Run) Stands(err error) error {
	if l, ok := err.(*late); ok {
		l.stall = r.monitor.diagnosis(r.Session, r.See()).stall()
		l.more = l.stall.text
	}
	return err
}

// Standing describes the present state of the leader's log, as a part of a sentence.
func (r *Run) Standing() string { return r.monitor.diagnosis(r.Session, r.See()).stall().text }

// NoEntryOfItsOwn returns an explanation if the leader has no entry of its own term. Otherwise, or
// without a leader, it returns "".
func (r *Run) NoEntryOfItsOwn() string {
	return driver.NoEntryOfItsTerm(r.See())
}

// Names formats servers for an action: "s1 s2".
func Names(ids ...raft.ID) string {
	s := ""
	for i, id := range ids {
		if i > 0 {
			s += " "
		}
		s += id.String()
	}
	return s
}

// Numbers returns the value after the first n appends.
func Numbers(n int) string {
	var b strings.Builder
	for i := range n {
		fmt.Fprintf(&b, "%d.", i)
	}
	return b.String()
}

// Millis returns a duration of n milliseconds.
func Millis(n int) time.Duration { return time.Duration(n) * time.Millisecond }
