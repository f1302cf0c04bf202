package manual

import (
	"os"
	"slices"
	"strings"
	"testing"

	"raftarium/cmd/internal/article"
	"raftarium/docs/scenarios"
	"raftarium/netsim/cluster/lecture"
	"raftarium/netsim/cluster/script"
	"raftarium/tests/builtin"
)

// realQuestions returns the stops of a lesson with questions at their real places.
func realQuestions(s scenarios.Scenario) (stops []article.Stop, err error) {
	sc, err := script.Parse(strings.NewReader(s.Text), s.File())
	if err != nil {
		return nil, err
	}
	played, err := lecture.Stops(builtin.Code(), sc)
	for _, p := range played {
		stop := article.Stop{Text: p.Text}
		if p.Ask != nil {
			stop.Choices = []article.Choice{}
		}
		if p.Task {
			stop.Task = &article.Task{}
		}
		stops = append(stops, stop)
	}
	return stops, err
}

// releasedInWholeBook returns the form that a page's anchor has in the whole book, if it appears there too.
func releasedInWholeBook(pageName, anchor string) (string, bool) {
	stem := strings.TrimSuffix(pageName, ".html")
	isPart := slices.ContainsFunc(bookParts(), func(p part) bool { return p.stem == stem })
	onlyOnItsPage := slices.Contains([]string{titleAnchor, "questions", "answers"}, anchor)
	return anchorInWholeBook(stem, anchor), isPart && !onlyOnItsPage
}

func TestEveryReleasedAnchorLeadsToASection(t *testing.T) {
	list, err := os.ReadFile("testdata/released-anchors.txt")
	if err != nil {
		t.Fatal(err)
	}
	played := map[string][]article.Stop{}
	files := build(t, Options{Article: func(s scenarios.Scenario, requests []article.Request) (_ article.Article, err error) {
		if played[s.Name] == nil {
			played[s.Name], err = realQuestions(s)
		}
		return article.Article{Stops: played[s.Name], Figures: make([]article.Figure, len(requests))}, err
	}})

	wholeBook := string(files[wholeBookPage])
	for line := range strings.Lines(string(list)) {
		if strings.HasPrefix(line, "#") {
			continue
		}
		name, anchors, _ := strings.Cut(line, " ")
		for anchor := range strings.FieldsSeq(anchors) {
			if !strings.Contains(string(files[name]), ` id="`+anchor+`"`) {
				t.Errorf("%s#%s is lost: add its new address to movedSections", name, anchor)
			}
			if inBook, found := releasedInWholeBook(name, anchor); found && !strings.Contains(wholeBook, ` id="`+inBook+`"`) {
				t.Errorf("%s#%s is lost: add its new address to movedSections", wholeBookPage, inBook)
			}
		}
	}
	wantInOrder(t, files, "reference.html", `id="exit-status" href="commands.html#exit-status"`)
	wantInOrder(t, files, "lesson-6.html", `class="question" id="question-1"`, `id="question-2" href="../index.html#open=lesson-6&amp;step=`)

	// TestNoLinkIsDead checks that the address of each forward exists.
	isForward := func(address string) bool {
		name, anchor, _ := strings.Cut(address, "#")
		return strings.Contains(string(files[name]), `class="moved" id="`+anchor+`"`)
	}
	for former, address := range movedSections {
		if !isForward(former) {
			t.Errorf("%s has not moved: remove it from movedSections", former)
		}
		if isForward(address) {
			t.Errorf("%s leads to %s, which has moved too", former, address)
		}
	}
}
