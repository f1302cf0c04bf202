package lab

import (
	"cmp"
	"strings"
	"testing"
	"time"

	"raftarium/internal/testutil/expect"
	"raftarium/tests/builtin"
)

func TestTheHintOnElectionSafetyNamesTheRuleThatWasBroken(t *testing.T) {
	const doubleVote, majority = "must not vote for two candidates", "only the votes of its current term"
	for rule, want := range map[string]string{"one-vote-per-term": doubleVote, "majority-to-win": majority} {
		e := Exercise{Name: "logs", Judged: Logs, Tests: []Test{{
			Name: "votes", Points: 1, Config: Settings("servers 4", "without pre-vote leader-stickiness "+rule),
			Play: func(r *Run) error { return cmp.Or(r.Do("timeout s1 s2"), r.Wait(time.Second)) },
		}}}
		res := e.Run(builtin.Code(), Options{}, nil, nil)[0]
		var b strings.Builder
		PrintReport(&b, &res)
		report := strings.Join(strings.Fields(b.String()), " ")

		for _, hint := range []string{doubleVote, majority} {
			expect.Equal(t, "without "+rule+", the report says “"+hint+"”", strings.Contains(report, hint), hint == want)
		}
	}
}
