package cluster_test

import (
	"fmt"
	"math/rand/v2"
	"slices"
	"strings"
	"testing"
	"time"

	"raftarium/internal/testutil/expect"
	"raftarium/internal/testutil/slow"
	"raftarium/internal/testutil/subtests"
	"raftarium/netsim/cluster"
	"raftarium/netsim/cluster/script"
	"raftarium/raft"
	"raftarium/tests/builtin"
)

// logsOfFiveTerms returns the logs of five servers after leaders that each reached only some of them.
func logsOfFiveTerms(random *rand.Rand) script.Given {
	g := script.Given{Logs: make([][]raft.Term, 5), Terms: map[raft.ID]raft.Term{1: 6, 2: 6, 3: 6, 4: 6, 5: 6}}
	for term := raft.Term(1); term <= 5; term++ {
		leader := slices.Clone(g.Logs[random.IntN(5)])
		old := len(leader)
		leader = append(leader, term, term)
		for i := range g.Logs {
			if random.IntN(3) == 0 {
				g.Logs[i] = leader[:old+1+random.IntN(2)]
			}
		}
	}
	return g
}

// restriction is section 5.4.1 in its own code. It returns the vote and its brief reason.
func restriction(voter, candidate *cluster.ServerView) (bool, string) {
	mine, theirs := voter.Raft.Log, candidate.Raft.Log
	switch {
	case voter == candidate:
		return true, "the candidate"
	case len(mine) == 0:
		return true, "empty log"
	case len(theirs) == 0:
		return false, "it has entries"
	}
	myTerm, theirTerm := mine[len(mine)-1].Term, theirs[len(theirs)-1].Term
	switch {
	case myTerm > theirTerm:
		return false, fmt.Sprintf("last term %d > %d", myTerm, theirTerm)
	case myTerm < theirTerm:
		return true, fmt.Sprintf("last term %d < %d", myTerm, theirTerm)
	case len(mine) > len(theirs):
		return false, "same term, longer"
	case len(mine) < len(theirs):
		return true, "same term, shorter"
	}
	return true, "same term, as long"
}

// allAnswers asks about each server, and about the last entry of each log.
func allAnswers(t *testing.T, s *cluster.Session, v *cluster.View) (answers []cluster.Answer) {
	t.Helper()
	keep := func(a cluster.Answer, err error) {
		if err != nil {
			t.Fatalf("answering question %d at %v: %v", len(answers)+1, s.Now(), err)
		}
		answers = append(answers, a)
	}
	for _, server := range v.Servers {
		keep(s.Answer(script.Fact{Kind: script.FactElectable, Server: server.ID}))
		if e := server.Raft.Entry(server.Raft.Last()); e != nil {
			keep(s.Answer(script.Fact{Kind: script.FactSafe, N: int(e.Index), Term: e.Term}))
			keep(s.Committable(e.Index, e.Term))
		}
	}
	return answers
}

// checkVotes compares the votes of an answer with the logs of a view.
func checkVotes(t *testing.T, a *cluster.Answer, v *cluster.View) {
	t.Helper()
	if len(a.Votes) != len(v.Servers) {
		t.Fatalf("%s: got %d votes, want one from each of %d servers: %+v", a.Question, len(a.Votes), len(v.Servers), a.Votes)
	}
	granted := 0
	for i, vote := range a.Votes {
		voter := &v.Servers[i]
		want, reason := restriction(voter, v.Server(a.Candidate))
		if !voter.Up && a.WhileDown == cluster.Yes {
			want, reason = false, "down"
		}
		expect.Equal(t, fmt.Sprintf("%s S%d's vote for S%d: voter", a.Question, voter.ID, a.Candidate), vote.Server, voter.ID)
		expect.Equal(t, fmt.Sprintf("%s S%d's vote for S%d: granted", a.Question, voter.ID, a.Candidate), vote.Granted, want)
		expect.Equal(t, fmt.Sprintf("%s S%d's vote for S%d: reason", a.Question, voter.ID, a.Candidate), vote.Brief, reason)
		if want {
			granted++
		}
	}
	wins := 2*granted > len(v.Servers)
	if a.Decision == cluster.Yes && !wins {
		t.Fatalf("%s: the decision is yes with %d of %d votes, want yes only with a majority", a.Question, granted, len(a.Votes))
	}
	if a.Decision == cluster.No && wins {
		t.Fatalf("%s: the decision is no with %d of %d votes, want no only without a majority", a.Question, granted, len(a.Votes))
	}
}

func TestVotesForACandidateFollowFromTheCurrentLogs(t *testing.T) {
	random, ballots := rand.New(rand.NewPCG(3, 1)), 0
	allRuns := slow.Count(6, 24)
	for runs := 0; runs < allRuns; {
		sc := &script.Scenario{Config: script.DefaultConfig()}
		sc.Config.Workload = script.NoWorkload
		sc.Config.Given = logsOfFiveTerms(random)
		if sc.Config.Given.Contradiction(5) != nil {
			continue
		}
		runs++
		s, err := cluster.Open(builtin.Code(), sc, cluster.Options{})
		if err != nil {
			t.Fatalf("opening the logs %v: %v", sc.Config.Given.Logs, err)
		}
		// Two of three runs have a crash, or an election with messages in flight.
		line := [...]string{"", "crash s%d", "timeout s%d"}[runs%3]
		if line != "" {
			line = fmt.Sprintf(line, 1+random.IntN(5))
			do(t, s, line)
			s.Advance(time.Duration(random.IntN(40)) * time.Millisecond)
		}
		t.Run(fmt.Sprintf("logs %v after %q", sc.Config.Given.Logs, line), func(t *testing.T) {
			var v cluster.View
			s.View(&v)
			for _, a := range allAnswers(t, s, &v) {
				if a.Candidate != raft.None {
					ballots++
					checkVotes(t, &a, &v)
				}
			}
		})
	}
	if 4*ballots < 25*allRuns && !subtests.Filtered() {
		t.Errorf("%d answers in %d runs name a candidate, want at least %d to check", ballots, allRuns, (25*allRuns+3)/4)
	}
}

func TestAnswerNamesNoCandidateIfItsVotesNeedTheLogsToChange(t *testing.T) {
	// Entry 2 is in the memory of S1 and S2, and on no disk. They vote for S3 only after a crash.
	const text = `servers 3
workload none
election 1h..2h
latency 1ms
without pre-vote leader-stickiness check-quorum
at 1ms timeout s1
at 50ms isolate s3
at 50ms disk 20ms
at 50ms append c1 x a via s1
`
	sc, err := script.Parse(strings.NewReader(text), "unsaved.txt")
	if err != nil {
		t.Fatalf("parsing the scenario: %v", err)
	}
	s, err := cluster.Open(builtin.Code(), sc, cluster.Options{})
	if err != nil {
		t.Fatalf("opening the scenario: %v", err)
	}
	s.Advance(55 * time.Millisecond)
	wantNoSkippedSteps(t, s)
	a, err := s.Answer(script.Fact{Kind: script.FactSafe, N: 2, Term: 1})
	if err != nil {
		t.Fatalf("asking whether entry 2 of term 1 is safe: %v", err)
	}
	if a.Decision != cluster.Yes {
		t.Fatalf("%s: got the decision %v, want %v", a.Question, a.Decision, cluster.Yes)
	}
	if len(a.Votes) == 0 {
		t.Fatalf("%s: the answer lists no votes, want those that S3 could get after a crash", a.Question)
	}
	if a.Candidate != raft.None {
		t.Errorf("got the candidate S%d, want none, because the current logs don't give the votes %v", a.Candidate, a.Votes)
	}
}
