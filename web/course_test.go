package web

import (
	"bytes"
	"encoding/json"
	"html"
	"regexp"
	"slices"
	"testing"
)

func TestACourseIsPartOfThePageAndOfItsBuild(t *testing.T) {
	plain := testSite(t, "program")
	course := []Scenario{{"wahl ü", "# \"></script> &amp; data-start=\"\"\nseed 1"}, {"b", "seed 2"}}
	site, err := plain.WithCourse(course)
	if err != nil {
		t.Fatal(err)
	}
	value := regexp.MustCompile(`data-course="([^"<>]*)"`).FindSubmatch(site.Find(indexName).Data)[1]
	var got []Scenario
	if err := json.Unmarshal([]byte(html.UnescapeString(string(value))), &got); err != nil || !slices.Equal(got, course) {
		t.Errorf("the page has %v, %v", got, err)
	}
	if site.Build == plain.Build || !bytes.Contains(site.Find(workerName).Data, []byte(site.Build)) {
		t.Error("a browser would keep its offline copy of another course")
	}
}

func TestThePageHasAPlaceForTheNameOfACourse(t *testing.T) {
	site, err := assemble(parts{}, Fastest.compress)
	if err != nil {
		t.Fatal(err)
	}
	if _, err := site.WithCourseName("week-1"); err != nil {
		t.Error(err)
	}
}
