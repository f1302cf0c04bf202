package manual

import (
	"crypto/sha256"
	"encoding/base64"
	"encoding/json"
	"regexp"
	"slices"
	"strings"
	"testing"

	"raftarium"
	"raftarium/docs/scenarios"
	"raftarium/internal/slow"
)

// buildOne is a quicker build, which makes only one file.
func buildOne(t *testing.T, o Options, name string) map[string][]byte {
	t.Helper()
	files, err := Files(raftarium.Source, o)
	if err != nil {
		t.Fatal(err)
	}
	data, err := files[name]()
	if err != nil {
		t.Fatal(err)
	}
	return map[string][]byte{name: data}
}

func readIndex(t *testing.T, files map[string][]byte) (x index) {
	t.Helper()
	_, text, _ := strings.Cut(string(files[indexName]), " = ")
	if err := json.Unmarshal([]byte(text), &x); err != nil {
		t.Fatal(err)
	}
	return x
}

func TestTheIndexHasTheWordsOfTheCommandsSearch(t *testing.T) {
	x := readIndex(t, buildOne(t, Options{}, indexName))
	if !slices.Contains(x.StopWords, "why") {
		t.Errorf("the stop words are %q, want why among them", x.StopWords)
	}
	if !slices.ContainsFunc(x.Synonyms, func(group []string) bool { return slices.Contains(group, "split-brain") }) {
		t.Errorf("the synonyms are %q, want split-brain among them", x.Synonyms)
	}
	for _, q := range scenarios.Questions() {
		i := slices.IndexFunc(x.Sections, func(e indexEntry) bool { return e.File == "questions.html" && e.Heading == q.Text })
		if i < 0 || x.Sections[i].Keywords != q.Keywords() {
			t.Errorf("the index lacks the question %q with its keywords %q", q.Text, q.Keywords())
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
		t.Errorf("the same edition has %s and %s, want one address", first, again)
	}
	if second := addressWith("Logs"); second == first {
		t.Errorf("two editions have %q, want different addresses", first)
	}
}

func TestThePolicyAllowsTheScriptOfTheFrontPage(t *testing.T) {
	files := buildOne(t, Options{}, frontPage)
	script := regexp.MustCompile(`<script>(.+)</script>`).FindSubmatch(files[frontPage])
	if script == nil {
		t.Fatal("the front page has no script of its own")
	}
	sum := sha256.Sum256(script[1])
	wantInOrder(t, files, frontPage, "'sha256-"+base64.StdEncoding.EncodeToString(sum[:])+"'", "<script>", `rel="stylesheet"`)
}
