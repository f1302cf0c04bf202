package manual

import (
	"flag"
	"maps"
	"os"
	"regexp"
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

const releasedAnchors = "testdata/released-anchors.txt"

var release = flag.Bool("release", false, "add the manual's current anchors to "+releasedAnchors)

// linkTarget matches the anchor of a heading, a term, a figure, a question or a moved section.
var linkTarget = regexp.MustCompile(`<(?:h[1-6]|dt|figure|\w+ class="(?:question|moved)")[^>]* id="([^"]+)"`)

// withCurrentAnchors returns the list of released anchors, extended by those in files. It leaves out the whole book,
// whose anchors follow from its chapters'.
func withCurrentAnchors(list string, files map[string][]byte) string {
	lines := map[string][]string{} // by their first word, so the comment stays at the top
	for line := range strings.Lines(list) {
		words := strings.Fields(line)
		lines[words[0]] = words[1:]
	}
	for name, data := range files {
		if !strings.HasSuffix(name, ".html") || name == wholeBookPage {
			continue
		}
		for _, match := range linkTarget.FindAllStringSubmatch(string(data), -1) {
			if !slices.Contains(lines[name], match[1]) {
				lines[name] = append(lines[name], match[1])
			}
		}
	}

	var b strings.Builder
	for _, name := range slices.Sorted(maps.Keys(lines)) {
		b.WriteString(name + " " + strings.Join(lines[name], " ") + "\n")
	}
	return b.String()
}

func TestEveryReleasedAnchorLeadsToASection(t *testing.T) {
	list, err := os.ReadFile(releasedAnchors)
	if err != nil {
		t.Fatalf("reading the released anchors: %v", err)
	}
	played := map[string][]article.Stop{}
	files := build(t, Options{Article: func(s scenarios.Scenario, requests []article.Request) (_ article.Article, err error) {
		if played[s.Name] == nil {
			played[s.Name], err = realQuestions(s)
		}
		return article.Article{Stops: played[s.Name], Figures: make([]article.Figure, len(requests))}, err
	}})

	if *release {
		list = []byte(withCurrentAnchors(string(list), files))
		if err := os.WriteFile(releasedAnchors, list, 0o644); err != nil {
			t.Fatalf("updating the released anchors: %v", err)
		}
	}

	wholeBook := string(files[wholeBookPage])
	for line := range strings.Lines(string(list)) {
		if strings.HasPrefix(line, "#") {
			continue
		}
		name, anchors, _ := strings.Cut(line, " ")
		for anchor := range strings.FieldsSeq(anchors) {
			if !strings.Contains(string(files[name]), ` id="`+anchor+`"`) {
				t.Errorf("%s#%s was released, but no longer exists: add its new address to movedSections", name, anchor)
			}
			if inBook, found := releasedInWholeBook(name, anchor); found && !strings.Contains(wholeBook, ` id="`+inBook+`"`) {
				t.Errorf("%s#%s was released, but no longer exists: add its new address to movedSections", wholeBookPage, inBook)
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
			t.Errorf("movedSections lists %s, but its page has no forwarding link there: remove the entry if the section hasn't moved", former)
		}
		if isForward(address) {
			t.Errorf("%s leads to %s, which has moved too: put the final address in movedSections", former, address)
		}
	}
}
