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
		t.Run("source="+source, func(t *testing.T) {
			files := buildOne(t, Options{Source: source}, "exercises.html")
			wantInOrder(t, files, "exercises.html", `id="begin"`, "a handout of this course, use that one", want, "00-hello next", `id="if-you-are-stuck"`)
			if strings.Contains(string(files["exercises.html"]), "You already have") {
				t.Error(`exercises.html says "You already have", want it to say only how to get the course`)
			}
		})
	}
}

func TestEachStepSaysHowToBegin(t *testing.T) {
	page := string(buildOne(t, Options{}, "02-replication.html")["02-replication.html"])
	steps := regexp.MustCompile(`<h3 id="\d+-`).FindAllString(page, -1)
	doors := regexp.MustCompile(`</h3>\s*<p class="door">[^\n]*\n.*href="exercises.html#begin".*href="#2-log-replication"`).FindAllString(page, -1)
	if len(steps) == 0 {
		t.Fatal("02-replication.html has no numbered <h3> heading, want one for each step")
	}
	if len(doors) != len(steps) {
		t.Errorf(`02-replication.html has %d notes on how to begin (<p class="door">) directly below a heading, want one for each of the %d steps`, len(doors), len(steps))
	}
}
