package manual

import (
	"cmp"
	"fmt"
	"slices"
	"strings"

	"github.com/yuin/goldmark/ast"

	"raftarium/cmd/internal/article"
)

// A section that moves keeps its address: its former page gets a hidden link with the former anchor, which
// page.js follows. testdata/released-anchors.txt lists the addresses that must keep working.

// splitPages lists the pages that got sections of another page, under the same anchors.
var splitPages = map[string][]string{
	"reference.html": {"scenarios.html", "commands.html", "json.html", "page.html"},
}

// movedSections has the present address of each other section that was moved, renamed or joined with another.
var movedSections = map[string]string{
	"design.html#packages":                       "design.html#the-layers",
	"design.html#tasks-in-turns":                 "design.html#time-travel",
	"design.html#the-films-of-the-book":          "design.html#the-interface",
	"design.html#the-views":                      "design.html#the-interface",
	"design.html#the-world":                      "design.html#the-way-of-an-append",
	"limits.html#steps-of-a-repair":              "hunting.html#when-a-follower-advances",
	"00-hello.html#hints":                        "00-hello.html#run-it",
	"00-hello.html#what-to-do":                   "00-hello.html#run-it",
	"hunting.html#limits-of-liveness":            "limits.html#limits-of-liveness",
	"serve.html#from-030":                        "serve.html#upgrade",
	"serve.html#from-040-or-050":                 "serve.html#upgrade",
	"contributing.html#a-chapter-of-the-book":    "chapters.html#a-chapter-of-the-book",
	"testing.html#publishing":                    "publishing.html#publishing",
	"teaching.html#could-not-be-graded":          "grading.html#could-not-be-graded",
	"teaching.html#gradescope":                   "grading.html#gradescope",
	"teaching.html#grading":                      "grading.html#grading",
	"teaching.html#marks-for-the-seeded-bugs":    "grading.html#marks-for-the-seeded-bugs",
	"teaching.html#one-week":                     "teaching.html#four-weeks",
	"teaching.html#pictures-and-handouts":        "teaching.html#pictures-and-worksheets",
	"teaching.html#submissions":                  "grading.html#submissions",
	"teaching.html#submissions-for-the-mit-labs": "grading.html#submissions-for-the-mit-labs",
}

// stepsAnchor is the anchor of the section that has the steps of an exercise.
const stepsAnchor = "the-steps"

// movedInExercises has the present anchor for each former one of the exercises with steps.
var movedInExercises = map[string]string{
	"begin":         stepsAnchor,
	"what-to-write": stepsAnchor,
	"hints":         stepsAnchor,
	"run-it":        "your-points",
}

// forward leads from an anchor that a page no longer has to the present address of its section.
type forward struct {
	Anchor, Address string
}

// forwardsOf returns the forwards of a page. pages has all pages of the manual.
func forwardsOf(p *page, pages []*page) (forwards []forward) {
	taken := map[string]bool{}
	for _, s := range p.Sections {
		taken[s.Anchor] = true
	}
	add := func(anchor, address string) {
		if !taken[anchor] {
			taken[anchor] = true
			forwards = append(forwards, forward{anchor, address})
		}
	}

	for former, address := range movedSections {
		if anchor, isHere := strings.CutPrefix(former, p.Name+"#"); isHere {
			add(anchor, address)
		}
	}
	if taken[stepsAnchor] {
		for former, anchor := range movedInExercises {
			add(former, p.Name+"#"+anchor)
		}
	}
	for _, other := range pages {
		if slices.Contains(splitPages[p.Name], other.Name) {
			for _, s := range other.Sections {
				add(s.Anchor, other.Name+"#"+s.Anchor)
			}
		}
	}
	slices.SortFunc(forwards, func(a, b forward) int { return cmp.Compare(a.Anchor, b.Anchor) })
	return forwards
}

// questionAnchor returns the anchor of the question at a step. It has the question's number in the lesson,
// even if the chapter leaves out an earlier one.
func questionAnchor(stops []article.Stop, step int) string {
	number := 0
	for _, s := range stops[:step] {
		if s.Choices != nil {
			number++
		}
	}
	return fmt.Sprintf("question-%d", number)
}

// addForwards gives a chapter the anchors of the lesson's page that it has replaced. A question that the
// chapter leaves out opens in the visualizer.
func (c *chapter) addForwards(document ast.Node) error {
	if c.lesson.Name == "" || c.whole || c.Article == nil {
		return nil
	}
	lesson, err := c.Article(c.lesson, nil)
	if err != nil {
		return err
	}

	stops := lesson.Stops
	forwards := []forward{{"questions", "#title"}, {"answers", "#title"}}
	start := c.builtIn(c.lesson)
	for i, s := range stops {
		start.Step = i + 1
		if s.Choices != nil && !slices.Contains(c.asked, start.Step) {
			forwards = append(forwards, forward{questionAnchor(stops, start.Step), visualizer(start)})
		}
	}
	html, err := c.render("forwards", forwards)
	document.AppendChild(document, rawHTML(html))
	return err
}
