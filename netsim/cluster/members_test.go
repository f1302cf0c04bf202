package cluster_test

import (
	"fmt"
	"math/rand/v2"
	"strings"
	"testing"
	"time"

	"raftarium/internal/testutil/expect"
	"raftarium/internal/testutil/slow"
	"raftarium/internal/testutil/subtests"
	"raftarium/netsim/cluster"
	"raftarium/netsim/cluster/script"
)

// threeLedByS1 returns a cluster of three servers with one busy client.
func threeLedByS1(t *testing.T) *cluster.Session {
	t.Helper()
	s := open(t, config(func(c *script.Config) { c.Servers, c.Clients = 3, 1 }), cluster.Options{Narrate: true})
	do(t, s, "timeout s1")
	s.Advance(500 * time.Millisecond)
	return s
}

func TestDemoteMakesAVoterALearnerIfAQuorumRemains(t *testing.T) {
	for _, c := range []struct {
		lines, standings, sentence string
		serves                     bool
		unfinished                 int
	}{
		{"demote s2", "s1 voter, s2 learner, s3 voter", "Demoting S2 is done", true, 0},
		{"demote leader", "s1 learner, s2 voter, s3 voter", "S1 steps down because it is no longer a voter", true, 0},
		{"demote s1 s2", "s1 learner, s2 learner, s3 voter", "Demoting S1 and S2 is done", true, 0},
		{"demote s2 joint|promote s2", "s1 voter, s2 voter, s3 voter", "Promoting S2 is done", true, 0},
		{"crash s3|demote s3", "s1 voter, s2 voter, s3 learner", "Demoting S3 is done", true, 0},
		{"crash s3|demote s2", "s1 voter, s2 voter, s3 voter", "Demoting S2 has to wait: S3 does not reply", true, 1},
		{"isolate s3|demote s2", "s1 voter, s2 voter, s3 voter", "Demoting S2 has to wait: S3 does not reply", true, 1},
		{"crash s3|demote s2|promote s2|restart s3", "s1 voter, s2 voter, s3 voter", "Promoting S2 is done", true, 0},
		// The learner does not count: the judge requires no progress.
		{"crash s3|demote s2 force", "s1 voter, s2 learner, s3 voter", "S1 has not heard from a majority", false, 1},
	} {
		t.Run(c.lines, func(t *testing.T) {
			s := threeLedByS1(t)
			for line := range strings.SplitSeq(c.lines, "|") {
				do(t, s, line)
				s.Advance(time.Second)
			}
			before := s.Stats().Committed
			s.Advance(3 * time.Second)
			expect.Equal(t, "the servers' membership", onStage(s), c.standings)
			expect.Contains(t, "narration", text(s, 0), c.sentence)
			expect.Equal(t, fmt.Sprintf("the cluster still commits (from entry %d to %d in 3 s)", before, s.Stats().Committed), s.Stats().Committed > before, c.serves)
			expect.Len(t, "unfinished changes", s.Unfinished(), c.unfinished)
			if v := s.Final(); !v.OK() {
				t.Errorf("got the violations %+v, want none", v.Violations)
			}
		})
	}
}

func TestDemoteNeedsAVoterAndKeepsOne(t *testing.T) {
	s := threeLedByS1(t)
	do(t, s, "demote s3")
	s.Advance(500 * time.Millisecond)
	for line, want := range map[string]string{
		"demote s3":          "s3 is not a voter: the voters are S1 and S2",
		"demote s9":          "s9 is not a voter: the voters are S1 and S2",
		"demote s1 s2 force": "no voter would remain without S1 and S2",
	} {
		wantRefusal(t, s, line, want)
	}
}

func TestTheJudgeAcceptsDemotionsDuringFaults(t *testing.T) {
	seeds := slow.Count(5, 20)
	demoted := 0
	for seed := range uint64(seeds) {
		t.Run(fmt.Sprint("seed ", seed), func(t *testing.T) {
			random := rand.New(rand.NewPCG(seed, 0))
			s := open(t, config(func(c *script.Config) {
				c.Seed, c.Clients, c.Snapshot = seed, 1, int(seed%2)*500
				c.Faults = []script.Fault{script.FaultCrash, script.FaultPartition, script.FaultPause}
			}), cluster.Options{Narrate: true})
			for range 20 {
				s.Advance(350 * time.Millisecond)
				form := []string{"demote s%d", "demote s%d joint", "demote leader s%d", "promote s%d", "promote s%d joint"}[random.IntN(5)]
				_, _ = s.Do(fmt.Sprintf(form, 1+random.IntN(5))) // many do not fit the configuration
			}
			s.Advance(4 * time.Second)
			if v := s.Final(); !v.OK() {
				t.Errorf("got the violations %+v, want none", v.Violations)
			}
			demoted += strings.Count(onStage(s), "learner")
		})
	}
	if demoted < seeds && !subtests.Filtered() {
		t.Errorf("%d runs end with %d learners in all, want at least %[1]d to show that demotions happen", seeds, demoted)
	}
}
