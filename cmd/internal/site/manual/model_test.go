package manual

import (
	"regexp"
	"slices"
	"strings"
	"testing"

	"raftarium/cmd/internal/article"
)

func sampleModel(name string) (article.Model, error) {
	table := func() ([]byte, error) { return []byte("table of " + name), nil }
	return article.Model{WrongRule: "Guess", RaftRule: "Count", Wide: "<svg>wide</svg>", Sentence: "It holds.", Table: table}, nil
}

func TestAModelHasItsChallengeAndItsTable(t *testing.T) {
	const table = "lesson-6.model.js"
	producers, err := Files(withChapter("<!-- model: some -->\n\nIs `a<b`?\n"), Options{Model: sampleModel})
	if err != nil {
		t.Fatalf("reading a chapter with a model: %v", err)
	}
	files := map[string][]byte{}
	for _, name := range []string{"lesson-6.html", table} {
		if files[name], err = producers[name](); err != nil {
			t.Fatalf("rendering %s: %v", name, err)
		}
	}
	wantInOrder(t, files, "lesson-6.html", `data-model="some"`, table+"?", "<code>a&lt;b</code>?", "Guess", "Count", "<svg>wide", "It holds.")
	wantInOrder(t, files, table, "table of some")
	if !slices.Contains(DrawnFiles(), table) {
		t.Errorf("DrawnFiles() = %q, want the model's table %s among them", DrawnFiles(), table)
	}
}

func TestASecondModelOrOneWithoutAChallengeIsAnError(t *testing.T) {
	for name, text := range map[string]string{"a model without a challenge": "<!-- model: a -->\n", "two models": strings.Repeat("<!-- model: a -->\n\nCan you?\n\n", 2)} {
		if _, err := Files(withChapter(text), Options{}); err == nil || !strings.Contains(err.Error(), "one model") {
			t.Errorf("a chapter with %s (%q) gives the error %v, want \"one model\" in it", name, text, err)
		}
	}
}

func TestEachModelOfTheBookHasItsAnswer(t *testing.T) {
	page := buildOne(t, Options{Model: sampleModel}, wholeBookPage)[wholeBookPage]
	answers := regexp.MustCompile(`</figure>\s*<details class="answer" open>`).FindAll(page, -1)
	if models := strings.Count(string(page), "data-model="); models == 0 {
		t.Error("the book has no data-model attribute, want at least one model")
	} else if len(answers) != models {
		t.Errorf("the book has %d answers directly below a model, want one for each of its %d models", len(answers), models)
	}
}
