package shell

import (
	"fmt"
	"strings"
	"testing"

	"raftarium/internal/testutil/expect"
	"raftarium/netsim/cluster/story"
)

func TestTheEventLogFoldsRetriesFiltersAndJumpsToAClickedEvent(t *testing.T) {
	r := open(t, wide).lead().details()
	r.mustDo("crash all")
	r.key("L")
	r.goTo(6e9)
	tries := r.client(1).Try
	r.click(r.find("note/", fmt.Sprintf("C1 tried %d times", tries)).ID)
	if r.view.Now != 6e9 {
		t.Errorf("opening a folded line moves the playhead to %v, want it to stay at 6s", r.view.Now)
	}
	r.click(r.find("note/", fmt.Sprintf("try %d", tries-1)).ID)
	r.settle()
	expect.Equal(t, "after a click on the previous try: C1's try", r.client(1).Try, tries-1)
	expect.Equal(t, "after a click on the previous try: the explanation's subject", r.explanation.About(), (story.Subject{Client: 1, Seq: 1}))
	r.click("story/close")
	r.click("feed/filter")
	checkLayout(t, r)
	r.click("filter/kind/elections")
	r.click("dialog/ok")
	n := r.find("note/", "")
	expect.Contains(t, "the newest line about elections", n.Value, "term 1")
	expect.Equal(t, "the newest line about elections is selected", n.Selected, true)
}

func TestOverwrittenEntriesFollowThePlayhead(t *testing.T) {
	r := open(t, wide)
	sc := libraryFile(t, "partition")
	r.Apply(openFromLibrary{Scenario: &sc})
	r.must(r.Seek("6s"))
	s := r.server(1)
	if len(s.Overwritten) == 0 {
		t.Fatal("6s into the partition scenario, S1 has no overwritten entry, want one")
	}
	if s.Overwritten[0].Term != 1 {
		t.Fatalf("the overwritten entry's term: got %v, want 1", s.Overwritten[0].Term)
	}
	if s.Raft.Entry(s.Overwritten[0].Index).Term == 1 {
		t.Fatalf("S1's entry %d still has term 1 after it was overwritten, want a later term", s.Overwritten[0].Index)
	}
	if r.must(r.Seek("1.8s")); len(r.server(1).Overwritten) != 0 {
		t.Errorf("after rewinding to 1.8s, before the network heals, S1 has overwritten %+v, want nothing", r.server(1).Overwritten)
	}
}

func TestTheEventLogDescribesAnAppendsTriesCommitAndResult(t *testing.T) {
	r := open(t, wide).lead()
	r.details()
	r.mustDo("append c1 x A")
	r.goTo(2e9)
	for _, want := range []string{"C1 tried 2 times to append A", "C1 is done: append x A, after 2 tries", "S4 commits entry 2"} {
		r.find("note/", want)
	}
	if times := r.find("note/", "C1 tried").Value; !strings.HasPrefix(times, "1.000 to 1.0") {
		t.Errorf("the folded tries have the time %q, want the range from the first to the last, \"1.000 to 1.0…\"", times)
	}
}
