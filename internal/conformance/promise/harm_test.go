package promise

import (
	"fmt"
	"math/rand/v2"
	"strings"
	"testing"

	"raftarium/internal/testutil/expect"
	"raftarium/internal/testutil/slow"
	"raftarium/raft"
)

// flaws has a switch of [node] for each promise, and a run that shows the harm. Further switches select a safe design
// that the run needs.
var flaws = []struct {
	promise *promise
	level   Level // the first one that checks the promise
	flaw    string
	harm    string
	run     run
}{
	{keepsTerm, Elections, "adopts an earlier term", twoLeaders, randomRun(73)},
	{refusesOldCandidates, Elections, "grants old requests", twoLeaders, randomRun(579)},
	{votesOnce, Elections, "votes again", twoLeaders, randomRun(15)},
	{leadsWithMajority, Elections, "counts old votes", twoLeaders, randomRun(522)},
	{refusesOldLeaders, Logs, "acknowledges duplicates first", divergence, scripted(lateMessages)},
	{acknowledgesOnlyMatches, Logs, "acknowledges each heartbeat, pipelines", divergence, scripted(lostEntry)},
	{keepsEntries, Logs, "cuts its log behind each request", divergence, randomRun(13)},
	{holdsOneLog, Logs, "keeps the entries behind a conflict", divergence, randomRun(4313)},
	{votesForCompleteLogs, Logs, "votes for any log", divergence, randomRun(3)},
	{claimsOwnLog, Logs, "claims its present term", divergence, randomRun(3)},
	{sendsOwnLog, Logs, "sends the term before PrevIndex", divergence, randomRun(13)},
	{followsCommits, Logs, "commits its whole log, sends one entry at a time, begins with its first entry", divergence, scripted(oldTail)},
	{commitsWithMajority, Logs, "counts old acknowledgements", divergence, scripted(lateMessages)},
	{savesVotes, Disks, "saves no vote", twoLeaders, randomRun(97)},
	{leadsWhenSaved, Disks, "counts its unsaved vote, asks while it writes", twoLeaders, scripted(crashedCandidate)},
	{claimsSavedLog, Disks, "claims unsaved entries, asks while it writes", divergence, scripted(lateVotes)},
	{savesEntries, Disks, "acknowledges while it writes", divergence, randomRun(1759)},
	{labelsSnapshots, Snapshots, "gives a snapshot its present term", divergence, randomRun(1498)},
	{keepsState, Snapshots, "installs older snapshots", rollback, randomRun(7262)},
}

// run plays a cluster, and returns its first harm or "".
type run func(raft.Implementation) string

func randomRun(seed uint64) run {
	const rounds = 40
	return func(code raft.Implementation) string {
		random := rand.New(rand.NewPCG(seed, 0))
		c := newCluster(code, 1, 2, 3)
		for i := 0; i < rounds && c.harm == ""; i++ {
			c.actAtRandom(random)
			c.flowAtRandom(random)
		}
		return c.harm
	}
}

// scripted returns a run of five servers that begins with S1 as the leader of term 1, whose no-op all servers have.
func scripted(script func(*testCluster)) run {
	return func(code raft.Implementation) string {
		c := newCluster(code, 1, 2, 3, 4, 5)
		c.elect(c.ids...)
		c.replicate(c.ids...)
		script(c)
		return c.harm
	}
}

// lateMessages makes S1 believe that S2 has its entry 4 of term 3, although S2 has that of term 1.
func lateMessages(c *testCluster) {
	for range 3 {
		c.write(1, 2)
	}
	c.elect(3, 4, 5)
	c.replicate(3, 1)
	c.elect(1, 2, 4, 5)
	c.write(1, 4)
	c.repeat(1, 1, 2)
	c.replicate(3, 2) // S3 learns that its term is over
	c.elect(3, 2, 5)
	c.write(3, 2, 5)
}

// lostEntry follows a lost entry with heartbeats.
func lostEntry(c *testCluster) {
	c.write(1)
	c.replicate(1, 2, 3)
	c.elect(2, 3, 4)
	c.write(2, 3, 4)
}

// oldTail lets a leader that has committed its entry 2 meet a follower with another one.
func oldTail(c *testCluster) {
	c.write(1, 2)
	c.elect(3, 4, 5)
	c.write(3, 4, 5)
	c.replicate(3, 2)
}

// crashedCandidate lets S2 collect two votes and crash before it has saved its own. It then votes for S5.
func crashedCandidate(c *testCluster) {
	c.step(2, &raft.TimerFired{Key: raft.TimerElection})
	c.flow(enoughMessages, 2, func(p packet) bool { return p.isWithin([]raft.ID{2, 3, 4}) })
	c.restart(2)
	c.step(5, &raft.TimerFired{Key: raft.TimerElection})
	c.flow(enoughMessages, raft.None, func(p packet) bool { return p.isWithin([]raft.ID{1, 2, 5}) })
}

// lateVotes lets S4 earn votes with a committed entry that it then loses in a crash. The votes arrive when it runs for
// the same term again.
func lateVotes(c *testCluster) {
	c.propose(1)
	c.flow(enoughMessages, 4, func(p packet) bool { return p.To != 5 })
	c.step(4, &raft.TimerFired{Key: raft.TimerElection})
	c.flow(enoughMessages, 4, func(p packet) bool { return p.from == 4 })
	c.restart(4)
	c.step(4, &raft.TimerFired{Key: raft.TimerElection})
	c.repeat(2, 2, 3, 4)
	c.write(4, 2, 3, 5)
}

var levelNames = [...]string{Elections: "Elections", Logs: "Logs", Disks: "Disks", Snapshots: "Snapshots"}

// check plays both tables, and returns the report of the first broken promise or nil.
func check(code raft.Implementation, level Level) *Failure {
	if f := Requests(level).First(code, Hooks{}).Failure; f != nil {
		return f
	}
	return Replies(level).First(code, Hooks{}).Failure
}

func TestBreakingAPromiseHarmsACluster(t *testing.T) {
	for _, c := range flaws {
		t.Run(c.flaw, func(t *testing.T) {
			if got := c.run(nodeWith(c.flaw)); got != c.harm {
				t.Errorf("a cluster with this flaw: got the harm %q, want %q", got, c.harm)
			}
			flaw, design, _ := strings.Cut(c.flaw, ", ")
			if got := c.run(nodeWith(design)); got != "" {
				t.Errorf("the same run without the flaw %q: got the harm %q, want none", flaw, got)
			}
		})
	}
}

func TestEachLevelNamesTheBrokenPromise(t *testing.T) {
	for _, c := range flaws {
		lastLevel := Level(slow.Count(int(c.level), int(Snapshots)))
		for level := c.level; level <= lastLevel; level++ {
			t.Run(fmt.Sprintf("node %s, level %s", c.flaw, levelNames[level]), func(t *testing.T) {
				got := check(nodeWith(c.flaw), level)
				if got == nil {
					t.Fatalf("the checks pass, want them to report %q", c.promise.mistake)
				}
				expect.Equal(t, "the reported mistake", got.Mistake, c.promise.mistake)
				expect.Equal(t, "the exercise that the report refers to", got.Exercise, c.promise.exercise)
				expect.Equal(t, "the step that the report refers to", got.Step, c.promise.step)
			})
		}
	}
}

// The simplest failure is shortened by leaving out events, which must not change or lose it.
func TestTheSimplestFailureIsNoLongerThanTheFirst(t *testing.T) {
	for _, c := range slow.OneIn(4, flaws) {
		t.Run(c.flaw, func(t *testing.T) {
			code := nodeWith(c.flaw)
			table := Requests(c.level)
			first := table.First(code, Hooks{}).Failure
			if first == nil {
				table = Replies(c.level)
				first = table.First(code, Hooks{}).Failure
			}

			simplest := table.Simplest(code, Hooks{}).Failure
			if simplest == nil {
				t.Fatalf("Simplest passes, although First reports %q", first.Mistake)
			}
			if simplest.events > first.events {
				t.Errorf("the simplest failure has %d events, want at most the first failure's %d", simplest.events, first.events)
			}
			expect.Contains(t, "the situation's first event", simplest.Situation[1].Text, "Start as S1")
		})
	}
}

func TestAFalseSuccessIsReportedBeforeItsApply(t *testing.T) {
	for level := Logs; level <= Snapshots; level++ {
		t.Run("node trusts a new commit index, level "+levelNames[level], func(t *testing.T) {
			got := check(nodeWith("trusts a new commit index"), level)
			if got == nil {
				t.Fatalf("the checks pass, want them to report %q", acknowledgesOnlyMatches.mistake)
			}
			expect.Equal(t, "the reported mistake", got.Mistake, acknowledgesOnlyMatches.mistake)
			expect.Contains(t, "the report's expectation", got.Expected, "has a log with the terms")
		})
	}
}
