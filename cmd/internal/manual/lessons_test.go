package manual

import (
	"strings"
	"testing"

	"raftarium/cmd/internal/article"
	"raftarium/docs/scenarios"
	"raftarium/internal/slow"
)

// sampleArticle gives the same stops to each lesson, except to one that is called "empty".
func sampleArticle(s scenarios.Scenario, selection article.Selection) ([]article.Stop, error) {
	if s.Name == "empty" {
		return nil, nil
	}
	image := article.Image{Light: "<svg></svg>", Dark: "<svg></svg>"}
	figure := &article.Figure{Description: "S1: leader.", Wide: image, Narrow: image}
	stops := []article.Stop{
		{Text: "At <first>", Figure: figure},
		{Text: "Who wins?", Choices: []article.Choice{{Text: "S1", Reply: "Too old."}, {Text: "S2", Reply: "Up to date.", Right: true}}},
		{Text: "Afterwards", Figure: figure},
		{Text: "Later", Figure: figure},
		{Text: "Suppose", Rewinds: true},
		{Text: "Break it.", Task: &article.Task{Flaw: "Two votes.", Rule: "One vote.", Moves: []string{"Wait"}, Solution: []string{"Crash S1"}}},
	}
	if selection.Step != 0 { // for a chapter, which may name any stop of its real lesson
		stops = append(stops, make([]article.Stop, 20-len(stops))...)
		for i := range stops {
			stops[i].Figure = figure
		}
	}
	return stops, nil
}

func TestALessonHasItsOwnOrderAndFoldsItsAnswers(t *testing.T) {
	files := buildOne(t, Options{Article: sampleArticle, Course: []scenarios.Scenario{scenarios.New("own", "")}}, "course-own.html")
	wantInOrder(t, files, "course-own.html", "<main",
		"At &lt;first&gt;", `href="../index.html#open=own&amp;step=1"`, "<svg>",
		`id="question-1"`, "Who wins?", "<details>", "Wrong: S1", "Too old.", "Right: S2", "Up to date.",
		"Afterwards", `href="../index.html#open=own&amp;step=3"`, "<svg>", "Later", "</details>",
		"Suppose", `id="your-turn"`, "Break it.", "Two votes.", "Wait", "step=6", "<details>", "Crash S1", "One vote.", "</details>")
}

func TestEachLessonOfACourseHasAPageOfItsOwn(t *testing.T) {
	slow.Test(t, "builds a manual of its own")
	o := Options{CourseName: "<mine>", Article: sampleArticle}
	for _, name := range []string{"index", "lesson-1", "Week 1", "week#1", "выборы", "empty"} {
		o.Course = append(o.Course, scenarios.New(name, "# <b>"+name))
	}
	files := build(t, o)

	for name, file := range map[string]string{"index": "index", "lesson-1": "lesson-1", "Week 1": "week-1", "week#1": "week-1-", "выборы": "выборы"} {
		wantInOrder(t, files, "course-"+file+".html", "Course: &lt;mine&gt;", "<h1", "&lt;b&gt;"+name, "index.html#open=")
	}
	wantInOrder(t, files, "lesson-1.html", "Chapter 1", "index.html#s=", "<h1")
	if strings.Contains(string(files["index.html"]), "course-empty") {
		t.Error("the front page lists a file without stops")
	}
}
