package manual

import (
	"cmp"
	"crypto/sha256"
	"encoding/base64"
	"encoding/json"
	"regexp"
	"slices"
	"strings"
	"testing"

	"raftarium"
	"raftarium/internal/teach/scenarios"
	"raftarium/internal/testutil/slow"
)

// buildOne is a quicker build, which makes only one file.
func buildOne(t *testing.T, o Options, name string) map[string][]byte {
	t.Helper()
	files, err := Files(raftarium.Source, o)
	if err != nil {
		t.Fatalf("listing the manual's files: %v", err)
	}
	if files[name] == nil {
		t.Fatalf("the manual has no file %s, which this test needs", name)
	}
	data, err := files[name]()
	if err != nil {
		t.Fatalf("rendering %s: %v", name, err)
	}
	return map[string][]byte{name: data}
}

func readIndex(t *testing.T, files map[string][]byte) (x index) {
	t.Helper()
	_, text, _ := strings.Cut(string(files[indexName]), " = ")
	if err := json.Unmarshal([]byte(text), &x); err != nil {
		t.Fatalf("decoding the search index: %v", err)
	}
	return x
}

func TestIndexHasStopWordsSynonymsAndQuestions(t *testing.T) {
	x := readIndex(t, buildOne(t, Options{}, indexName))
	if !slices.Contains(x.StopWords, "why") {
		t.Errorf("the stop words are %q, want \"why\" among them", x.StopWords)
	}
	if !slices.ContainsFunc(x.Synonyms, func(group []string) bool { return slices.Contains(group, "split-brain") }) {
		t.Errorf("the synonyms are %q, want \"split-brain\" among them", x.Synonyms)
	}
	for _, q := range scenarios.Questions() {
		i := slices.IndexFunc(x.Sections, func(e indexEntry) bool { return e.File == "questions.html" && e.Heading == q.Text })
		if i < 0 {
			t.Errorf("the search index lacks the question %q, want a section of questions.html for it", q.Text)
		} else if got := x.Sections[i].Keywords; got != q.Keywords() {
			t.Errorf("the indexed keywords of %q are %q, want %q", q.Text, got, q.Keywords())
		}
	}
}

// The manual knows so many words that it could hide the answers about Raft, or answer anything.
func TestManualPagesNeitherOutrankAnswersNorAnswerUnrelatedQueries(t *testing.T) {
	slow.Test(t, "converts the manual and ranks many queries")
	sections, err := Sections(raftarium.Source)
	if err != nil {
		t.Fatalf("listing the manual's sections: %v", err)
	}
	var pages []scenarios.Page
	for _, s := range sections {
		pages = append(pages, scenarios.Page{Heading: cmp.Or(s.Heading, s.Page), Context: s.Page, Text: strings.Join(s.Text, " "), Result: s.Address})
	}
	x := scenarios.NewIndexWithPages(scenarios.Library(), pages)

	for _, q := range scenarios.Questions() {
		if matches := x.Rank(q.Text); len(matches) == 0 {
			t.Errorf("the query %q finds nothing, want its own answer", q.Text)
		} else if best := matches[0]; best.Question == nil || *best.Question != q {
			t.Errorf("the query %q first finds the question %+v or the page %+v, want its own answer", q.Text, best.Question, best.Page)
		}
	}
	for _, query := range []string{
		"How do I bake a chocolate cake?", "How do I change a flat tyre?", "best time to visit Paris", "cheap flights to Rome next week",
		"what time does the train leave", "how to lose weight fast", "how do I write a good essay", "where can I buy a new phone",
	} {
		if matches := x.Rank(query); len(matches) > 0 && !matches[0].Partial {
			t.Errorf("the unrelated query %q has the direct answer %+v, want at most partial matches", query, matches[0].Page)
		}
	}
}

func TestANewIndexGetsANewAddress(t *testing.T) {
	slow.Test(t, "builds the manual three times")
	script := regexp.MustCompile(`src="search\.js\?\w+"`)
	addressWith := func(title string) string {
		course := []scenarios.Scenario{scenarios.New("own", "# "+title)}
		return string(script.Find(buildOne(t, Options{Course: course, Article: sampleArticle}, frontPage)[frontPage]))
	}
	first := addressWith("Elections")
	if again := addressWith("Elections"); again != first {
		t.Errorf("two builds of the same manual load %s and %s, want one address", first, again)
	}
	if second := addressWith("Logs"); second == first {
		t.Errorf("two manuals with different lesson titles both load %q, want different addresses", first)
	}
}

func TestTheContentSecurityPolicyAllowsTheFrontPagesScript(t *testing.T) {
	files := buildOne(t, Options{}, frontPage)
	script := regexp.MustCompile(`<script>(.+)</script>`).FindSubmatch(files[frontPage])
	if script == nil {
		t.Fatal("the front page has no inline script, want one")
	}
	sum := sha256.Sum256(script[1])
	wantInOrder(t, files, frontPage, "'sha256-"+base64.StdEncoding.EncodeToString(sum[:])+"'", "<script>", `rel="stylesheet"`)
}
