package manual

import (
	"io/fs"
	"regexp"
	"testing"

	"raftarium"
	"raftarium/internal/teach/scenarios"
)

func TestAFilmsHashChangesWithItsScenarioAndItsSource(t *testing.T) {
	edition := func(source fs.FS, lesson string) string {
		files, err := Files(source, Options{Article: sampleArticle, Course: []scenarios.Scenario{scenarios.New("own", lesson)}})
		if err != nil {
			t.Fatalf("listing the manual's files with the lesson %q: %v", lesson, err)
		}
		page, err := files["course-own.html"]()
		if err != nil {
			t.Fatalf("rendering the lesson %q: %v", lesson, err)
		}
		return string(regexp.MustCompile(`data-edition="\w+"`).Find(page))
	}

	first := edition(raftarium.Source, "at 1s crash s2")
	if first == "" {
		t.Fatal("course-own.html has no data-edition attribute, want one with its films' hash")
	}
	if again := edition(raftarium.Source, "at 1s crash s2"); again != first {
		t.Errorf("two builds of the same site have %s and %s, want the same hash", first, again)
	}
	if edition(raftarium.Source, "at 1s crash s3") == first {
		t.Errorf("after the scenario changes from crashing s2 to crashing s3, the page still has %v, want a new hash", first)
	}
	if edition(withChapter("Other beats."), "at 1s crash s2") == first {
		t.Errorf("after a change to a chapter, the page still has %v, want a new hash", first)
	}
}

func TestEachFileThatAPageLoadsHasAHashInItsAddress(t *testing.T) {
	loaded := regexp.MustCompile(`(?:src|srcset|stylesheet" href)="([^"?]*)"`)
	for name, data := range buildOnce(t) {
		if match := loaded.FindSubmatch(data); match != nil && name != indexName {
			t.Errorf("%s loads %s without a hash, want ?HASH after its name", name, match[1])
		}
	}
}
