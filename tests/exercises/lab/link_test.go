package lab

import (
	"cmp"
	"path/filepath"
	"strings"
	"testing"
	"time"

	"raftarium/netsim/cluster/script"
	"raftarium/tests/builtin"
)

func TestAViolationOpensInTheProgramOfTheStudent(t *testing.T) {
	e := Exercise{Name: "logs", Judged: Logs, Partly: true, Tests: []Test{{
		Name: "one-leader", Points: 1,
		Config: func(c *script.Config) { c.Without = []string{"majority-to-win", "pre-vote"} },
		Play:   func(r *Run) error { return cmp.Or(r.Do("timeout s1 s2"), r.Wait(time.Second)) },
	}}}
	code := builtin.Code()
	results, dir := e.Run(code, Options{}, nil, nil), filepath.Join(t.TempDir(), "my runs")
	if err := Keep(dir, func(file string) string { return "try 'a b' logs '" + file + "'" }, results); err != nil {
		t.Fatal(err)
	}
	var b strings.Builder
	Print(&b, &results[0])
	for _, want := range []string{".raft' --at violation\n", "`try 'a b' logs web` runs: http", "&about=violation:1&", "logs run '" + dir} {
		if !strings.Contains(b.String(), want) {
			t.Errorf("%q is missing in\n%s", want, &b)
		}
	}
}

// The whole run has other servers in its violation than the reduced run, which the logs show.
func TestReportDescribesTheReducedRun(t *testing.T) {
	e := Exercise{Name: "logs", Judged: Logs, Tests: []Test{{
		Name: "votes", Points: 1, Config: Settings("servers 4", "without majority-to-win pre-vote"),
		Play: func(r *Run) error {
			return cmp.Or(r.Do("crash s1"), r.Wait(Millis(20)), r.Do("timeout s4"), r.Wait(time.Second))
		},
	}}}
	res := e.Run(builtin.Code(), Options{}, nil, nil)[0]
	var b strings.Builder
	PrintReport(&b, &res)
	_, sentence, _ := strings.Cut(res.Small, ": ")
	if sentence == "" || !strings.Contains(b.String(), "s: election safety is violated: "+sentence+"\n") || !strings.Contains(b.String(), "leader, term 1") {
		t.Errorf("the reduced run has %q, but the report is%s", res.Small, &b)
	}
}

func TestReportHasTheHintsInTheirOwnRow(t *testing.T) {
	e := Exercise{Name: "wait", Tests: []Test{{Name: "never", Points: 1, Play: func(r *Run) error {
		return Hint(Hint(r.Until(Millis(10), "it should happen", func() bool { return false }), "Why?"), "Look.")
	}}}}
	res := e.Run(builtin.Code(), Options{}, nil, nil)[0]
	var b strings.Builder
	PrintReport(&b, &res)
	const want = `
FAIL never, seed 1, at 0.010s: it should happen; 10ms later, that is still not so

     S1  empty log   follower, term 0
     S2  empty log   follower, term 0
     S3  empty log   follower, term 0

  hint     Why? Look.
`
	if b.String() != want || !strings.HasSuffix(res.Reason, "follows nobody in term 0. Why? Look.") {
		t.Errorf("the reason is %q, and the report%s", res.Reason, &b)
	}
}
