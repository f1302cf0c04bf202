package docs

import (
	"os"
	"path"
	"strings"
	"testing"
)

// A rewrite for style easily drops a condition without which a sentence about Raft is false.
func TestTeachingTextsKeepTheirConditions(t *testing.T) {
	for _, c := range []struct{ file, statement, condition string }{
		{"reference/glossary.md", "A leader commits", "own term"},
		{"tutorial.md", "The leader **commits**", "own term"},
		{"book/lesson-7.md", "S1 committed the entry", "own term"},
		{"book/lesson-10.md", "never starts an election", "new learner"},
		{"book/lesson-10.md", "replace a voter", "either order"},
		{"scenarios/lesson-10.txt", "use joint consensus", "both lists"},
		{"scenarios/lesson-12.txt", "delete the entries", "snapshot covers"},
	} {
		text, err := os.ReadFile(path.Join(root, "docs", c.file))
		if err != nil {
			t.Fatalf("reading a page: %v", err)
		}
		unwrapped := strings.Join(strings.Fields(string(text)), " ")
		if !strings.Contains(unwrapped, c.statement) {
			t.Errorf("%s no longer says %q: update this test", c.file, c.statement)
		}
		for sentence := range strings.SplitSeq(unwrapped, ". ") {
			if strings.Contains(sentence, c.statement) && !strings.Contains(sentence, c.condition) {
				t.Errorf("docs/%s: this sentence is false without its condition, want %q in it: %q", c.file, c.condition, sentence)
			}
		}
	}
}
