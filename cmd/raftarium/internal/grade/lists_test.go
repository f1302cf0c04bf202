package grade

import (
	"strings"
	"testing"

	"pgregory.net/rapid"

	"raftarium/internal/testutil/expect"
	"raftarium/internal/words"
)

func TestWrappingKeepsEachWordWhole(t *testing.T) {
	word := rapid.OneOf(rapid.StringMatching(`[a-z]{1,9}`), rapid.StringMatching(`(/[a-z王_.-]{8,20}){1,9}`))
	rapid.Check(t, func(t *rapid.T) {
		list := rapid.SliceOfN(word, 1, 30).Draw(t, "words")
		var out strings.Builder
		writeWrapped(&out, indent, strings.Join(list, " "))

		expect.DeepEqual(t, "the printed words", strings.Fields(out.String()), list)
		for line := range strings.SplitSeq(out.String(), "\n") {
			if words.Width(line) > lineWidth && len(strings.Fields(line)) > 1 {
				t.Fatalf("the line %q has several words, want at most %d columns", line, lineWidth)
			}
		}
	})
}

func TestThePathOfAWrittenFileCanBeCopied(t *testing.T) {
	name := strings.Repeat("/Distributed Systems", 6) + "/feedback.zip"
	var out strings.Builder
	say(&out, "wrote 2 feedback pages to %s\x1b", name)
	expect.Equal(t, "the message", out.String(), "wrote 2 feedback pages to "+name+`\x1b`+"\n")
}
