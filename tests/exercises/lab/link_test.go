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
