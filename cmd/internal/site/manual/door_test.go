package manual

import (
	"regexp"
	"strings"
	"testing"
)

func TestTheExercisesPageStartsWithHowToGetThem(t *testing.T) {
	for source, want := range map[string]string{
		"":                                "the owner of this site",
		"https://example.org/files":       `<a href="https://example.org/files">raftarium's source`,
		"https://example.org/a/blob/main": "git clone https://example.org/a raftarium\ncd raftarium\n",
	} {
		files := buildOne(t, Options{Source: source}, "exercises.html")
		wantInOrder(t, files, "exercises.html", `id="begin"`, "a handout of this course, use that one", want, "00-hello next", `id="if-you-are-stuck"`)
		if strings.Contains(string(files["exercises.html"]), "You already have") {
			t.Errorf("with the source %q, the page says that the reader has the course, want it to say only how to get it", source)
		}
	}
}

func TestEachStepSaysHowToBegin(t *testing.T) {
	page := string(buildOne(t, Options{}, "02-replication.html")["02-replication.html"])
	steps := regexp.MustCompile(`<h3 id="\d+-`).FindAllString(page, -1)
	doors := regexp.MustCompile(`</h3>\s*<p class="door">[^\n]*\n.*href="exercises.html#begin".*href="#2-log-replication"`).FindAllString(page, -1)
	if len(steps) == 0 || len(doors) != len(steps) {
		t.Errorf("got %d notes on how to begin directly below a heading, want one for each of the %d steps", len(doors), len(steps))
	}
}
