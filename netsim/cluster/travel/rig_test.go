package travel

import (
	"strings"
	"testing"
	"time"

	"raftarium/netsim"
	"raftarium/netsim/cluster"
	"raftarium/netsim/cluster/script"
	"raftarium/tests/builtin"
)

const (
	ms     = netsim.Time(time.Millisecond)
	second = netsim.Time(time.Second)
)

func ours() cluster.Code { return builtin.Code() }

func must(t testing.TB, step string, err error) {
	t.Helper()
	if err != nil {
		t.Fatalf("%s: %v", step, err)
	}
}

func equal[T comparable](t testing.TB, what string, got, want T) {
	t.Helper()
	if got != want {
		t.Fatalf("%s: got %+v, want %+v", what, got, want)
	}
}

func parse(t testing.TB, text string) *script.Scenario {
	t.Helper()
	sc, err := script.Parse(strings.NewReader(text), "test")
	if err != nil {
		t.Fatalf("parsing the scenario: %v\n%s", err, text)
	}
	return sc
}

func written(t testing.TB, sc *script.Scenario) string {
	t.Helper()
	var b strings.Builder
	_, err := sc.WriteTo(&b)
	must(t, "writing the scenario", err)
	return b.String()
}

func openWith(t testing.TB, code cluster.Code, text string, o Options) *Run {
	t.Helper()
	r, err := Open(code, parse(t, text), o)
	must(t, "opening the run", err)
	return r
}

func open(t testing.TB, text string) *Run {
	t.Helper()
	return openWith(t, ours(), text, Options{})
}

func action(t testing.TB, line string) script.Action {
	t.Helper()
	a, err := script.ParseAction(line)
	must(t, "parsing `"+line+"`", err)
	return a
}

func act(t testing.TB, r *Run, line string) {
	t.Helper()
	_, err := r.Act(action(t, line))
	must(t, "performing `"+line+"`", err)
}

// goTo seeks a time and returns the digest there.
func goTo(r *Run, at netsim.Time) uint64 {
	r.SeekTime(at)
	r.head.finishSeek()
	return r.Session().Digest()
}

// straight returns the digest of an uninterrupted run at a time.
func straight(t testing.TB, sc *script.Scenario, at netsim.Time) uint64 {
	t.Helper()
	s, err := cluster.Open(ours(), sc, cluster.Options{})
	must(t, "opening the uninterrupted run", err)
	for !s.AdvanceTo(at) {
	}
	return s.Digest()
}
