package viewtext_test

import (
	"strings"
	"testing"

	"raftarium/internal/testutil/expect"
	"raftarium/kv"
	"raftarium/viz/scene/internal/scenetest"
	"raftarium/viz/scene/internal/viewtext"
)

func TestOnlyLongValuesShowThatTheyAreCut(t *testing.T) {
	op := scenetest.AppendOp("x", strings.Repeat("a", 40))
	var w viewtext.Builder
	expect.Equal(t, "ShortOp of an Append of 40 letters (keeps the last 12)", w.Begin().ShortOp(&op).End(), "x+=…"+strings.Repeat("a", 12))
	expect.Equal(t, "Op of an Append of 40 letters (keeps the last 24)", w.Begin().Op(&op).End(), "append x …"+strings.Repeat("a", 24))
	op = kv.Op{Kind: kv.Put, Key: "y", Value: "short"}
	expect.Equal(t, "ShortOp of a short Put", w.Begin().ShortOp(&op).End(), "y=short")
}

// A value that lost its beginning starts with a whole word if possible.
func TestAValueIsCutBeforeAWord(t *testing.T) {
	for _, c := range []struct {
		value string
		from  int
		want  string
	}{
		{"1.137 2.137 2.138", 2, " 2.137 2.138"},
		{"1.137 2.137 2.138", 6, "2.137 2.138"},
		{"1.137 2.137 2.138", 0, "1.137 2.137 2.138"},
		{"a longestword b", 3, "ongestword b"}, // the word is most of the value
		{"abcdef", 2, "cdef"},
	} {
		if got := c.value[viewtext.WordStart([]byte(c.value), c.from):]; got != c.want {
			t.Errorf("cutting at WordStart(%q, %d) leaves %q, want %q", c.value, c.from, got, c.want)
		}
	}
}
