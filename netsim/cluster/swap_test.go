package cluster_test

import (
	"os"
	"strings"
	"testing"

	"raftarium/internal/testutil/expect"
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
		t.Fatalf("reading the sample: %v", err)
	}
	sc, err := script.Parse(strings.NewReader(string(text)), "sample")
	if err != nil {
		t.Fatalf("parsing format5-cas.txt: %v", err)
	}
	if sc.Format() != 5 {
		t.Fatalf("the sample's format: got %v, want 5", sc.Format())
	}
	sc.Config.Without = without
	if s, err = cluster.Open(builtin.Code(), sc, cluster.Options{Narrate: true}); err != nil {
		t.Fatalf("opening format5-cas.txt without %q: %v", without, err)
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

func TestRetriedSwapGetsItsFirstResult(t *testing.T) {
	s, notes, told := playLock(t)
	expect.Contains(t, "narration", notes, `C2 is done: cas lock "" client 2 failed`, `C1 is done: cas lock "" client 1 succeeded, after`)
	expect.Contains(t, "explanation", told, `C1 begins: cas lock "" client 1`, "the compare-and-swap succeeded", "repeats its first result")
	v := s.Final()
	if len(v.Violations) > 0 {
		t.Errorf("got the violations %+v, want none", v.Violations)
	}
	expect.Equal(t, "linearizable", v.Linearizable, check.Yes)
	if len(s.Expectations()) == 0 {
		t.Error("no expectation was checked, want the sample's")
	} else if e := s.Expectations()[0]; !e.OK {
		t.Errorf("the sample's line `at %v expect %v` failed: %s", e.At, e.Fact, e.Actual)
	}
	h := s.Judge().KeyHistory("lock")
	h.Work(1 << 20)
	if len(h.Order) != 3 {
		t.Fatalf("got %d operations in the lock's linearization, want 3: %+v", len(h.Order), h.Order)
	}
	expect.Equal(t, "the lock's value after two operations", h.ValueAfter(2), "client 1")
	expect.Equal(t, "the lock's value after three operations", h.ValueAfter(3), "free")
	expect.Equal(t, "the second operation swapped", h.Operation(1).Swapped, false)
}

func TestRetriedSwapThatComparesAgainViolatesLinearizability(t *testing.T) {
	s, _, told := playLock(t, "keep-swap-result")
	expect.Contains(t, "explanation", told, "the compare-and-swap failed", "compares again")
	v := s.Judge().Quick().Violations
	if len(v) != 1 {
		t.Fatalf("without keep-swap-result: got the violations %+v, want one", v)
	}
	expect.Equal(t, "violated property", v[0].Property, check.Linearizability)
	expect.Contains(t, "the violation", v[0].Text, `C1's cas "lock" "" "client 1", which failed`)
	h := s.Judge().KeyHistory("lock")
	h.Work(1 << 20)
	expect.Contains(t, "the proof's reason", h.Reason, `C1's compare-and-swap from "" to "client 1" failed`)
}
