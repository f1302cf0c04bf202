package web

import (
	"encoding/json"
	"html"
	"regexp"
	"slices"
	"testing"

	"raftarium/internal/testutil/expect"
)

func TestACourseIsPartOfThePageAndOfItsBuild(t *testing.T) {
	plain := testSite(t, "program")
	course := []Scenario{{"wahl ü", "# \"></script> &amp; data-start=\"\"\nseed 1"}, {"b", "seed 2"}}
	site, err := plain.WithCourse(course)
	if err != nil {
		t.Fatalf("adding the course: %v", err)
	}
	m := regexp.MustCompile(`data-course="([^"<>]*)"`).FindSubmatch(site.Find(indexName).Data)
	if m == nil {
		t.Fatalf("want an escaped data-course attribute in the page, got:\n%s", site.Find(indexName).Data)
	}
	var got []Scenario
	if err := json.Unmarshal([]byte(html.UnescapeString(string(m[1]))), &got); err != nil || !slices.Equal(got, course) {
		t.Errorf("the page has the course %q (error %v), want %q", got, err, course)
	}
	if site.Build == plain.Build {
		t.Errorf("after WithCourse, the build's name is still %v, want a new name, so that browsers drop their offline copy", site.Build)
	}
	expect.Contains(t, "the service worker, which must name the new build", string(site.Find(workerName).Data), site.Build)
}

func TestThePageAcceptsACourseName(t *testing.T) {
	site, err := assemble(parts{}, Fastest.compress)
	if err != nil {
		t.Fatalf("assembling an empty site: %v", err)
	}
	if _, err := site.WithCourseName("week-1"); err != nil {
		t.Errorf("WithCourseName(week-1) returned %v, want no error", err)
	}
}
