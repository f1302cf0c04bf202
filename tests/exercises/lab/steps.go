package lab

import (
	"fmt"
	"slices"
	"time"

	"raftarium/kv"
	"raftarium/raft"
	"raftarium/tests/exercises/internal/spy"
	"raftarium/tests/internal/driver"
)

// T wraps a [Run] with methods that abort the test on error, so that a test reads like a script:
//
//	leader := r.Elected(time.Second)
//	r.Do("isolate %v", leader)
//	r.Hint("A follower that hears no leader starts an election").Another(time.Second, leader)
type T struct {
	*Run
	explain func(error) error
}

// Steps adapts a function written against [T] for use as [Test.Play].
func Steps(scenario func(*T)) func(*Run) error {
	return func(r *Run) error {
		return driver.Catch(func() { scenario(&T{r, func(err error) error { return err }}) })
	}
}

// Explain returns a T for the same run that passes its errors through f.
func (t *T) Explain(f func(error) error) *T {
	return &T{t.Run, func(err error) error { return t.explain(f(err)) }}
}

// Prefix returns a T that prefixes its errors with the formatted text, such as "round 2: ".
func (t *T) Prefix(format string, args ...any) *T {
	return t.Explain(func(err error) error { return fmt.Errorf("%s%w", fmt.Sprintf(format, args...), err) })
}

// Hint returns a T that applies [Hint] to its errors.
func (t *T) Hint(format string, args ...any) *T {
	return t.Explain(func(err error) error { return Hint(err, format, args...) })
}

// Rule returns a T that appends the rule being tested to all its errors, including violations.
func (t *T) Rule(rule string) *T {
	return t.Explain(func(err error) error { return &hintedError{err, rule} })
}

// AtEntry returns a T that applies [AtEntry] to its errors.
func (t *T) AtEntry(server raft.ID, index raft.Index) *T {
	return t.Explain(func(err error) error { return AtEntry(server, index, err) })
}

// Seedless runs part, which must not depend on the seed, on the test's first seed only.
func (t *T) Seedless(part func()) {
	if !t.isFurtherSeed {
		part()
	}
}

func (t *T) must(err error) {
	if err != nil {
		driver.Must(t.explain(err))
	}
}

func (t *T) mustID(id raft.ID, err error) raft.ID {
	t.must(err)
	return id
}

// Fatalf aborts the test with an error stamped with the current virtual time.
func (t *T) Fatalf(format string, args ...any) { t.must(t.Wrong(format, args...)) }

// Do performs an action line. See [Run.Do].
func (t *T) Do(format string, args ...any) { t.must(t.Run.Do(format, args...)) }

// DoAll performs several action lines. See [Run.DoAll].
func (t *T) DoAll(lines ...string) { t.must(t.Run.DoAll(lines...)) }

// Timeout fires election timers. See [Run.Timeout].
func (t *T) Timeout(ids ...raft.ID) { t.must(t.Run.Timeout(ids...)) }

// Wait lets time pass. See [Run.Wait].
func (t *T) Wait(d time.Duration) { t.must(t.Run.Wait(d)) }

// Until waits for a condition. See [Run.Until].
func (t *T) Until(d time.Duration, what string, ok func() bool) { t.must(t.Run.Until(d, what, ok)) }

// Within is like Until, but progress never extends its limit. Use it to test speed, or a rule that says "at once".
func (t *T) Within(d time.Duration, what string, ok func() bool) {
	t.must(t.withRoles(t.waiter().within(d, what, describeUnmet(ok))))
}

// Wants waits for a condition that describes the actual state. See [Run.Wants].
func (t *T) Wants(d time.Duration, what string, instead func() string) {
	t.must(t.Run.Wants(d, what, instead))
}

// Always checks that a condition holds throughout d. See [Run.Always].
func (t *T) Always(d time.Duration, ok func() error) { t.must(t.Run.Always(d, ok)) }

// Elected waits for a leader with a majority. See [Run.Elected].
func (t *T) Elected(within time.Duration) raft.ID { return t.mustID(t.Run.Elected(within)) }

// Another waits for a new leader. See [Run.Another].
func (t *T) Another(within time.Duration, before raft.ID) raft.ID {
	return t.mustID(t.Run.Another(within, before))
}

// Ask performs an operation. See [Run.Ask].
func (t *T) Ask(c kv.ClientID, within time.Duration, verb, rest string) {
	t.must(t.Run.Ask(c, within, verb, rest))
}

// Appends appends numbers to x. See [Run.Appends].
func (t *T) Appends(within time.Duration, from, n int) { t.must(t.Run.Appends(within, from, n)) }

// Answered waits for clients to get their replies. See [Run.Answered].
func (t *T) Answered(within time.Duration, clients ...kv.ClientID) {
	t.must(t.Run.Answered(within, clients...))
}

// Everywhere waits until servers have a value. See [Run.Everywhere].
func (t *T) Everywhere(within time.Duration, key, value string, servers ...raft.ID) {
	t.must(t.Run.Everywhere(within, key, value, servers...))
}

// Alike waits until all servers have the same state. See [Run.Alike].
func (t *T) Alike(within time.Duration) { t.must(t.Run.Alike(within)) }

// Settle ends all faults. See [Run.Settle].
func (t *T) Settle(within time.Duration) { t.must(t.Run.Settle(within)) }

// OlderTerm tests how entries from earlier terms are committed. See [Run.OlderTerm].
func (t *T) OlderTerm(client kv.ClientID) { t.must(t.Run.OlderTerm(client)) }

// LeadAgain tests a re-elected leader. See [Run.LeadAgain].
func (t *T) LeadAgain(late bool) { t.must(t.Run.LeadAgain(late)) }

// Campaign fires a server's election timer, and fails the test unless its term increases.
func (t *T) Campaign(id raft.ID) {
	term := t.Server(id).Raft.Term
	t.Timeout(id)
	t.Wait(time.Millisecond) // the timer fires as a separate event
	if t.Server(id).Raft.Term <= term {
		t.Fatalf("the test could not finish its setup: it fired %v's election timer, but %v stayed in term %d. When TimerElection fires, a server must increment its term at once (exercise 1)", id, id, term)
	}
}

// Scripted ends the current run and switches to a new cluster, for tests that need an exact order of events. Messages
// take 5 ms, and for the first two seconds only the test starts elections. settings are extra scenario header lines.
// Only safety is checked, because unusual code may deviate from the script.
func (t *T) Scripted(settings ...string) {
	t.must(t.End())
	cfg := driver.Config(3, t.Config().Seed)
	Settings("latency 5ms", "election 2s..3s")(&cfg)
	Settings(settings...)(&cfg)
	t.Tap = spy.Tap{Journal: t.Tap.Journal}
	t.must(t.startCluster(cfg, t.monitor.rules.safetyOnly()))
}

// scriptedPause is long enough for an election, or for two heartbeats with their replies.
const scriptedPause = 120 * time.Millisecond

// Try performs action lines in a [T.Scripted] run, then gives the cluster time to react. It skips impossible actions,
// which just mean that the run has deviated from the script.
func (t *T) Try(lines ...string) {
	for _, line := range lines {
		_, _ = t.Session.Do(line)
	}
	t.Wait(scriptedPause)
}

// setLinks applies verb ("cut" or "mend") to the links between id and others.
func (t *T) setLinks(verb string, id raft.ID, others []raft.ID) {
	for _, other := range others {
		t.Do("%s %v %v", verb, id, other)
	}
}

// awaitEntry waits until leader's log reaches index. requests says what it should accept, for the error message.
func (t *T) awaitEntry(leader raft.ID, index raft.Index, requests string) {
	expectation := fmt.Sprintf("%v should still consider itself the leader, so it should accept %s", leader, requests)
	t.Until(stallTimeout, expectation, func() bool { return t.Server(leader).Raft.Last() >= index })
}

// awaitCommittedLogs waits until servers have stored and committed the leader's entire log.
func (t *T) awaitCommittedLogs(servers []raft.ID) {
	expectation := fmt.Sprintf("%s should store and commit the leader's whole log", Names(servers...))
	t.Explain(t.explainUncommitted).Until(CatchUp, expectation, func() bool {
		leader := followedLeader(t.See())
		if leader == raft.None {
			return false
		}
		lastIndex := t.Server(leader).Raft.Last()
		differs := func(id raft.ID) bool {
			state := &t.Server(id).Raft
			return state.Commit != lastIndex || state.Last() != lastIndex
		}
		return !slices.ContainsFunc(servers, differs)
	})
}

// elect gets server id elected, and waits until it has committed its whole log. The server must have all committed
// entries.
func (t *T) elect(id raft.ID) {
	const maxElections = 8 // another server may be a candidate at the same time
	for range maxElections {
		if followedLeader(t.See()) == id {
			break
		}
		if t.Leader() != id {
			t.Timeout(id)
		}
		t.Wait(Millis(60))
	}
	if t.Leader() != id {
		t.Campaign(id) // unlike Timeout, this reports a server that fails to start an election
	}

	expectation := fmt.Sprintf("%v has all committed entries, so it should win its election and commit its whole log", id)
	t.Explain(t.explainUncommitted).Until(stallTimeout, expectation, func() bool {
		state := &t.Server(id).Raft
		return followedLeader(t.See()) == id && state.Commit == state.Last()
	})
}

// explainUncommitted adds the log's state and a likely cause to a timeout waiting for a commit.
func (t *T) explainUncommitted(err error) error {
	return Hint(t.Stands(err), "%s", t.NoEntryOfItsOwn())
}
