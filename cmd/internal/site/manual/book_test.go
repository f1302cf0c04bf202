package manual

import (
	"fmt"
	"io/fs"
	"maps"
	"reflect"
	"regexp"
	"slices"
	"strings"
	"testing"
	"testing/fstest"

	"raftarium"
	"raftarium/cmd/internal/article"
	"raftarium/internal/teach/scenarios"
	"raftarium/internal/testutil/expect"
)

// withChapter is the source with another text for chapter 6.
type withChapter string

func (text withChapter) Open(name string) (fs.File, error) {
	if name == "docs/book/lesson-6.md" {
		return fstest.MapFS{name: {Data: []byte("# Safe?\n\n" + text)}}.Open(name)
	}
	return raftarium.Source.Open(name)
}

// figureText returns the Markdown of a figure. Each beat is a row of its table, without the outer bars.
func figureText(label, fragment string, beats ...string) string {
	return "[" + label + "](../scenarios/lesson-6.txt#" + fragment + ")\n\n| at | what happens | marked |\n|---|---|---|\n| " + strings.Join(beats, " |\n| ") + " |\n\n"
}

func TestALinkThatStandsAloneBecomesAFigureOrAQuestion(t *testing.T) {
	text := "A [leader](../reference/glossary.md#leader) leads.\n\n" +
		figureText("Figure", "step=1&view=logs", "1 ms | At first |", "2 ms | Then `v<a` | entry 2") +
		"[Question](../scenarios/lesson-6.txt#step=2)\n\n" +
		figureText("With the rule", "step=3", "1 ms | Shared |", "2 ms | Shared too |", "3 ms | No harm |") +
		figureText("Without it", "step=3&without=-a-rule", "3 ms | The harm |") +
		figureText("Figure", "step=4", "1 ms | A still picture |") +
		"## Try it\n\n[Finish](../scenarios/lesson-6.txt#step=5) it, and read [on](lesson-7.md#the-rule) or [back](#try-it).\n"
	files, err := produceAll(withChapter(text), Options{Article: sampleArticle, URL: "https://example.org/raft/"})
	if err != nil {
		t.Fatalf("building the manual with the sample chapter: %v", err)
	}
	wantInOrder(t, files, "lesson-6.html", "<title>6. Safe?", `og:image" content="https://example.org/raft/manual/lesson-6.png?`,
		"<main", "Chapter 6", `id="title"`, `data-definition="The leader`,
		`data-film="lesson-6.1"`, `aria-label="S1: leader."`, "<svg>", `aria-hidden="true">At first`, `aria-hidden="false">Then <code>v&lt;a</code>`,
		">Play<", ">Back<", ">2 of 2<", ">From the start<", `href="../index.html#open=lesson-6&amp;step=1"`, "</figure>",
		`id="question-2"`, "Who wins?", `class="choice right"><summary>S2`,
		`class="runs"`, "checked><small>Raft</small> With the rule", `class="without"><small>Not Raft</small> Without it`,
		`data-film="lesson-6.2"`, `data-shared="2"`, "Shared", "Shared too", "No harm", `step=3"`,
		`data-film="lesson-6.3"`, `data-shared="2"`, "Shared", "Shared too", "The harm", `href="../index.html#s=`,
		"<figure>", "A still picture",
		`id="your-turn"`, `<p><a href="../index.html#open=lesson-6&amp;step=5">Finish</a>`, `href="lesson-7.html#the-rule"`,
		"Answers", "Right: S2")
	page := string(files["lesson-6.html"])
	expect.Equal(t, "figures in the chapter", strings.Count(page, "<figure"), 4)
	expect.Equal(t, "films that start by themselves", strings.Count(page, "data-autoplay"), 0)
	expect.Equal(t, "tables of beats not turned into figures", strings.Count(page, "<table"), 0)
	wantInOrder(t, files, "lesson-6.3.narrow.js", fmt.Sprintf("form %d, from 0 to 3-a-rule", article.NarrowFilm))
	wantInOrder(t, files, "book.html", "data-autoplay")
	wantInOrder(t, files, wholeBookPage, `id="lesson-6"`, `data-film="lesson-6.1"`, `class="narrow light"`, `id="lesson-6-question-2"`,
		`id="lesson-6-try-it"`, `href="#lesson-7-the-rule"`, `href="#lesson-6-try-it"`, "Answers", `id="lesson-7"`)

	for name := range files {
		isDrawn := strings.HasPrefix(name, "lesson-") || strings.HasPrefix(name, "intro") || strings.HasPrefix(name, "book")
		if isDrawn && !slices.Contains(DrawnFiles(), name) {
			t.Errorf("DrawnFiles lacks %s, want every file of the book listed", name)
		}
	}
}

func TestChaptersOneToNineHaveAPuzzleAfterTheirRule(t *testing.T) {
	files := buildOnce(t)
	for i, number := range []int{3, 4, 5, 8, 6, 12, 7, 1, 2} {
		name := fmt.Sprintf("lesson-%d.html", i+1)
		address := fmt.Sprintf("../index.html#open=puzzle-%d&amp;step=", number)
		wantInOrder(t, files, name, `id="the-rule"`, `<h2 id="your-turn"`, `data-address="`+address, "embed=1&amp;play=0",
			`class="poster" href="`+address, "A puzzle. Break it.", "<svg>", "<dialog", `id="in-the-code"`)
		expect.Equal(t, name+": iframes before a click on the puzzle", strings.Count(string(files[name]), "<iframe"), 0)
		expect.Equal(t, name+": your-turn anchors", strings.Count(string(files[name]), `id="your-turn"`), 1)
	}
	wantInOrder(t, buildOne(t, Options{}, "lesson-8.html"), "lesson-8.html", `<a href="../index.html#open=puzzle-1&amp;step=3">Play the puzzle</a>`)
}

func TestTheBookOffersEachPuzzleOnce(t *testing.T) {
	page := string(buildOne(t, Options{}, wholeBookPage)[wholeBookPage])
	offers := map[string]int{}
	for _, match := range regexp.MustCompile(`href="[^"]*#open=(puzzle-\d+)`).FindAllStringSubmatch(page, -1) {
		offers[match[1]]++
	}
	for _, s := range scenarios.Library() {
		if s.Topic() == scenarios.Puzzles && offers[s.Name] != 1 {
			t.Errorf("the book has %d links to %s, want 1", offers[s.Name], s.Name)
		}
	}
}

func TestTheIntroductionOpensWithAModel(t *testing.T) {
	page := string(buildOne(t, Options{Article: sampleArticle, Model: sampleModel}, "intro.html")["intro.html"])
	if !regexp.MustCompile(`</h1>\s*<figure id="model"`).MatchString(page) {
		t.Error("the title of the introduction has no model directly below it, want <figure id=\"model\"> after </h1>")
	}
	if strings.Contains(page, "data-autoplay") {
		t.Error("a film of the introduction starts by itself, want it to wait for the reader's choice")
	}
}

func TestATeachersFileDoesNotReplaceThePuzzleOfAChapter(t *testing.T) {
	for own, want := range map[string]string{"Puzzle-1": "#s=", "other": "#open=puzzle-1"} {
		t.Run("the teacher's file is "+own, func(t *testing.T) {
			files := buildOne(t, Options{Article: sampleArticle, Course: []scenarios.Scenario{scenarios.New(own, "")}}, "lesson-8.html")
			wantInOrder(t, files, "lesson-8.html", `data-address="../index.html`+want)
		})
	}
}

func TestChaptersExercisesAndLessonsUseTheEssayLayout(t *testing.T) {
	files := maps.Clone(buildOnce(t))
	maps.Copy(files, buildOne(t, Options{Article: sampleArticle, Course: []scenarios.Scenario{scenarios.New("a", ""), scenarios.New("b", "")}}, "course-a.html"))
	for name, next := range map[string]string{"lesson-8.html": "Next chapter", "01-election.html": "Next exercise", "course-a.html": "Next lesson"} {
		wantInOrder(t, files, name, "essay.css", `<body class="essay">`, "<summary>Contents", `id="pages"`, `id="search"`, next, "</header>")
	}
	wantInOrder(t, files, "lesson-8.html", `<a class="find" href="whole-book.html#find">Search`)
	if page := string(files["teaching.html"]); strings.Contains(page, "essay") {
		t.Error("teaching.html contains \"essay\", want the manual's ordinary layout")
	}
}

func TestWrongFiguresAreErrors(t *testing.T) {
	link := func(fragment string) string { return figureText("Figure", fragment, "1 ms | A |") }
	beats := func(rows ...string) string { return figureText("Figure", "step=1", rows...) }
	choice := figureText("A", "step=1", "1 ms | A |")
	const opening = "<!-- experiment: opens at 1 ms with \"Choose.\" -->\n\n"
	for text, want := range map[string]string{
		link("step=99"):            "has 20 stops",
		link("step=-1"):            "has 20 stops",
		link("step=1&view=log"):    `found the view "log"`,
		link("step=1&view=commit"): "add logs to it",
		link("step=1&form=1s"):     `found the key "form"`,
		link("step=1&servers=1"):   `found the server "1"`,
		link("step=1&start=soon"):  `found the time "soon"`,
		link("step=1&start=1ms"):   "want a time before its first beat",

		"[Play the puzzle](../scenarios/lesson-6.txt#step=1)\n": "has no task",
		"[Play the puzzle](../scenarios/puzzle-1.txt#step=4)\n": "want the task at step 3",

		"[Figure](../scenarios/lesson-6.txt#step=1)\n":     "needs a table of beats",
		"[Experiment](../scenarios/lesson-6.txt#step=1)\n": "an experiment needs a table",

		beats("soon | A |"):                                `found the time "soon"`,
		beats("2 ms | A |", "1 ms | B |"):                  "sort the beats by time",
		beats("2 ms | A |", "before 2 ms | B |"):           "sort the beats by time",
		beats("1 ms | A | S1, cell 2"):                     `found the mark "cell 2"`,
		beats(slices.Repeat([]string{"1 ms | A |"}, 9)...): "has 9 beats",
		beats("+ 1 ms | A |", "2 ms | B |"):                "no earlier beat whose address",

		strings.Repeat(choice, 8):                                   "has 8 choices",
		choice + strings.Replace(choice, "lesson-6", "lesson-5", 1): "the same scenario",
		strings.Repeat(link("step=1"), 25):                          "have 25 runs",

		choice + opening:                                              "at least two choices",
		choice + choice + opening:                                     "needs a table | choice | result |",
		choice + choice + opening + resultsText("A", "B"):             `with "A" in row 2 of 2`,
		choice + choice + "<!-- experiment: Choose. -->":              "want a line such as",
		choice + choice + strings.Replace(opening, "at 1 ms ", "", 1): "want a line such as",
		choice + choice + strings.Replace(opening, "1 ms", "once", 1): `found the time "once"`,

		clicksText("at 1 ms", "S2", "S2"):  `a click on "S2" chooses "B"`,
		clicksText("at 1 ms", "S1 S2", ""): `a click on "S1 S2" chooses "A"`,
	} {
		files, err := Files(withChapter(text), Options{Article: sampleArticle})
		if err == nil {
			_, err = files["lesson-6.html"]()
		}
		expect.Contains(t, fmt.Sprintf("the error for %q", text), fmt.Sprint(err), want, "lesson-6.md")
	}
}

func TestParseMarkReadsEachKindOfMark(t *testing.T) {
	s := func(id int) article.Node { return article.Node{ID: id} }
	c1 := article.Node{IsClient: true, ID: 1}
	for text, want := range map[string]article.Mark{
		"S1 C1":                            {Nodes: []article.Node{s(1), c1}},
		"crashed S12":                      {Nodes: []article.Node{s(12)}, Role: "crashed"},
		"wrong C1":                         {Wrong: true, Nodes: []article.Node{c1}},
		"wrong disk of S3: no S1":          {Kind: article.MarkPart, Part: article.PartDisk, Wrong: true, Label: "no S1", Nodes: []article.Node{s(3)}},
		"entry 3":                          {Kind: article.MarkColumn, First: 3, Last: 3},
		"copies of entry 3 of S2":          {Kind: article.MarkCopies, Nodes: []article.Node{s(2)}, First: 3, Last: 3},
		"entries 4 to 10 of S7":            {Kind: article.MarkCells, Nodes: []article.Node{s(7)}, First: 4, Last: 10},
		"entry 3 of S1 = S4 S5":            {Kind: article.MarkEqual, Nodes: []article.Node{s(1), s(4), s(5)}, First: 3, Last: 3},
		"entry 3 of S1 ≠ S7":               {Kind: article.MarkDifferent, Nodes: []article.Node{s(1), s(7)}, First: 3, Last: 3},
		"majority S1 S2 of the new voters": {Kind: article.MarkMajority, Part: article.PartNewList, Nodes: []article.Node{s(1), s(2)}},
		"C1 → S2":                          {Kind: article.MarkMessages, Nodes: []article.Node{c1, s(2)}},
	} {
		want.Text = text
		if got, ok := parseMark(text); !ok || !reflect.DeepEqual(got, want) {
			t.Errorf("parseMark(%q):\n got %+v, %v\nwant %+v, true", text, got, ok, want)
		}
	}
}

func TestWithoutGraphicsAFigureIsALink(t *testing.T) {
	wantInOrder(t, buildOne(t, Options{}, "lesson-6.html"), "lesson-6.html", `">Figure</a></p>`, "<table", "what happens")
}

func TestTheOnePageBookHasEveryChapterAndUniqueAnchors(t *testing.T) {
	files := buildOnce(t)
	wantInOrder(t, files, "book.html", "<main", `href="`+wholeBookPage+`"`, `class="neighbours"`)

	_, text, _ := strings.Cut(string(files[wholeBookPage]), "<main")
	text, _, _ = strings.Cut(text, `class="neighbours"`)
	seen := map[string]bool{}
	for _, id := range regexp.MustCompile(` id="([^"]*)"`).FindAllStringSubmatch(text, -1) {
		if seen[id[1]] {
			t.Errorf("the whole book has the anchor %s twice, want it once", id[1])
		}
		seen[id[1]] = true
	}
	for _, p := range bookParts() {
		expect.Equal(t, "the whole book has the anchor #"+p.stem, seen[p.stem], true)
		expect.Equal(t, "links that leave the whole book for "+p.stem+".html", strings.Count(text, `href="`+p.stem+".html"), 0)
	}
}

func TestRenderingAPageDrawsOnlyItsOwnFigures(t *testing.T) {
	drawn := map[string]bool{}
	o := Options{Course: []scenarios.Scenario{scenarios.New("a", ""), scenarios.New("b", "")}}
	o.Article = func(s scenarios.Scenario, requests []article.Request) (article.Article, error) {
		if len(requests) > 0 {
			drawn[s.Name] = true
		}
		return sampleArticle(s, requests)
	}
	files, err := Files(raftarium.Source, o)
	if err != nil {
		t.Fatalf("listing the manual's files: %v", err)
	}
	_, err = files["course-b.html"]()
	expect.Equal(t, "the error of course-b.html", err, nil)
	expect.DeepEqual(t, "the lessons drawn for course-b.html", drawn, map[string]bool{"b": true})
}
