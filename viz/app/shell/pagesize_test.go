package shell

import (
	"strings"
	"testing"

	"raftarium/docs/scenarios"
)

func TestALaptopKeepsItsTabsAndLabels(t *testing.T) {
	r := open(t, laptopPage).lead().unfold()
	for _, w := range workloads {
		if !r.drawn(loadName(w)) {
			t.Errorf("the label %q is cut", loadName(w))
		}
	}
	for _, words := range []int{2, 15, 40} {
		r.Apply(Say{strings.Repeat("word ", words)})
		r.tick(1)
		for _, v := range views {
			if !r.node("tab/" + v.name).Rect.Intersect(r.node("toast").Rect).Empty() {
				t.Errorf("a toast of %d words covers the tab %s", words, v.name)
			}
		}
	}
}

func TestThePhoneShowsOperationsWithLogsAndServers(t *testing.T) {
	r := open(t, phonePage).lead()
	before := r.stage.geom.Radius
	r.tapOn("drawer/clients")
	for _, id := range []string{"cell/5/1", "button/fire", "button/lose", "button/get"} {
		r.node(id)
	}
	if r.stage.geom.Radius != before {
		t.Errorf("servers shrink from %v to %v", before, r.stage.geom.Radius)
	}
}

func TestTasksOnAPhoneShowLogsAndNameTouchGestures(t *testing.T) {
	r := open(t, phonePage)
	for _, lesson := range r.library.lessons {
		r.Apply(openListed{&lesson, lastStep})
		r.settle()
		for range lesson.Hints() {
			r.tapOn("stops/hint")
			if lesson.Name == "lesson-9" { // its task is about clients
				r.node("client/2")
			} else {
				r.find("cell/", "")
			}
			for _, n := range r.tree.Nodes {
				if strings.Contains(n.Label, "-click") {
					t.Errorf("%s: %q", lesson.Name, n.Label)
				}
			}
		}
	}
}

func TestANewLessonClosesTheDrawer(t *testing.T) {
	r := open(t, phonePage)
	r.tapOn("drawer/more")
	lesson, _ := scenarios.Find("lesson-6")
	r.Apply(Open{lesson.File(), lesson.Text})
	r.settle()
	r.node("caption")
}

func TestTheLibraryFindsScenariosByKeywords(t *testing.T) {
	l := newLibrary(nil)
	for query, want := range map[string]string{"dedup": "lesson-8", "duplicate": "lesson-8", "idempotent": "lesson-8", "split brain": "lesson-3", "InstallSnapshot": "lagging-snapshot"} {
		if found := l.search(query)[0].list; len(found) == 0 || found[0].Name != want {
			t.Errorf("%q has %d results, and the first is not %s", query, len(found), want)
		}
	}
	for _, sc := range l.all {
		if !strings.Contains(sc.Text, "\n# keywords: ") {
			t.Errorf("%s has no keywords", sc.Name)
		}
	}
}
