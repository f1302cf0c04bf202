package shell

import (
	"fmt"
	"strings"
	"testing"

	"raftarium/docs/scenarios"
	"raftarium/netsim/cluster/story"
)

func TestTheFeedFoldsFiltersAndTravels(t *testing.T) {
	r := open(t, wide).lead().details()
	r.must(r.Do("crash all"))
	r.key("L")
	r.goTo(6e9)
	tries := r.client(1).Try
	r.click(r.find("note/", fmt.Sprintf("C1 tried %d times", tries)).ID)
	if r.view.Now != 6e9 {
		t.Error("opening a folded line moves the playhead")
	}
	r.click(r.find("note/", fmt.Sprintf("try %d", tries-1)).ID)
	if r.settle(); r.client(1).Try != tries-1 || r.explanation.About() != (story.Subject{Client: 1, Seq: 1}) {
		t.Errorf("at try %d, with the story of %v", r.client(1).Try, r.explanation.About())
	}
	r.click("story/close")
	r.click("feed/filter")
	checkLayout(t, r)
	r.click("filter/kind/elections")
	r.click("dialog/ok")
	if n := r.find("note/", ""); !strings.Contains(n.Value, "term 1") || !n.Selected {
		t.Errorf("the newest line about elections is %+v", n)
	}
}

func TestOverwrittenEntriesFollowThePlayhead(t *testing.T) {
	r := open(t, wide)
	sc, _ := scenarios.Find("partition")
	r.Apply(openFromLibrary{Scenario: &sc})
	r.must(r.Seek("6s"))
	if s := r.server(1); len(s.Overwritten) == 0 || s.Overwritten[0].Term != 1 || s.Raft.Entry(s.Overwritten[0].Index).Term == 1 {
		t.Errorf("the old leader replaced %+v", s.Overwritten)
	}
	if r.must(r.Seek("1.8s")); len(r.server(1).Overwritten) != 0 {
		t.Error("entries are overwritten before the network heals")
	}
}

func TestTheFeedWordsAnAppend(t *testing.T) {
	r := open(t, wide).lead()
	r.details()
	r.must(r.Do("append c1 x A"))
	r.goTo(2e9)
	for _, want := range []string{"C1 tried 2 times to append A", "C1 is done: append x A, after 2 tries", "S4 commits entry 2"} {
		r.find("note/", want)
	}
	if times := r.find("note/", "C1 tried").Value; !strings.HasPrefix(times, "1.000 to 1.0") {
		t.Errorf("the folded tries have the time %q, want those of the first and the last", times)
	}
}
