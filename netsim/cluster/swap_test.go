package cluster_test

import (
	"os"
	"strings"
	"testing"

	"raftarium/netsim/cluster"
	"raftarium/netsim/cluster/check"
	"raftarium/netsim/cluster/script"
	"raftarium/netsim/cluster/story"
	"raftarium/tests/builtin"
)

// playLock plays the sample of format 5. It returns the session at its end, the narration, and the
// story of C1's first operation.
func playLock(t *testing.T, without ...string) (s *cluster.Session, notes, told string) {
	text, err := os.ReadFile("testdata/format5-cas.txt")
	if err != nil {
		t.Fatal(err)
	}
	sc, err := script.Parse(strings.NewReader(string(text)), "sample")
	if err != nil || sc.Format() != 5 {
		t.Fatalf("%+v, %v", sc, err)
	}
	sc.Config.Without = without
	if s, err = cluster.Open(builtin.Code(), sc, cluster.Options{Narrate: true}); err != nil {
		t.Fatal(err)
	}
	start := s.Clone()
	for !s.AdvanceTo(2e9) {
	}
	list, _ := s.Notes(0)
	for _, n := range list {
		notes += n.Text + "\n"
	}
	teller := story.New(start, story.Subject{Client: 1, Seq: 1}, s.Events())
	teller.Work(1 << 20)
	for _, l := range teller.Lines() {
		told += l.String() + ". " + l.Detail + "\n"
	}
	return s, notes, told
}

func wantParts(t *testing.T, text string, parts ...string) {
	t.Helper()
	for _, part := range parts {
		if !strings.Contains(text, part) {
			t.Errorf("%q is missing in:\n%s", part, text)
		}
	}
}

func TestRetriedSwapGetsItsFirstResult(t *testing.T) {
	s, notes, told := playLock(t)
	wantParts(t, notes, `C2 is done: cas lock "" client 2 failed`, `C1 is done: cas lock "" client 1 succeeded, after`)
	wantParts(t, told, `C1 begins: cas lock "" client 1`, "the compare-and-swap succeeded", "repeats its first result")
	if v := s.Final(); len(v.Violations) > 0 || v.Linearizable != check.Yes || !s.Expectations()[0].OK {
		t.Errorf("the verdict is %+v; %+v", v, s.Expectations())
	}
	h := s.Judge().KeyHistory("lock")
	if h.Work(1 << 20); len(h.Order) != 3 || h.ValueAfter(2) != "client 1" || h.ValueAfter(3) != "free" || h.Operation(1).Swapped {
		t.Errorf("the history is %+v", h)
	}
}

func TestSecondComparisonViolatesLinearizabilityAtOnce(t *testing.T) {
	s, _, told := playLock(t, "keep-swap-result")
	wantParts(t, told, "the compare-and-swap failed", "compares again")
	v := s.Judge().Quick().Violations
	if len(v) != 1 || v[0].Property != check.Linearizability {
		t.Fatalf("the violations are %+v", v)
	}
	wantParts(t, v[0].Text, `C1's cas "lock" "" "client 1", which failed`)
	h := s.Judge().KeyHistory("lock")
	h.Work(1 << 20)
	wantParts(t, h.Reason, `C1's compare-and-swap from "" to "client 1" failed`)
}
