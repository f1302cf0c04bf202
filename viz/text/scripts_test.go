package text

import (
	"fmt"
	"strings"
	"testing"
	"unicode"

	"raftarium/internal/testutil/expect"
	"raftarium/viz/draw"
)

func TestTextWithoutSpacesWrapsBetweenCharacters(t *testing.T) {
	for _, s := range []string{"领导者S1提交了条目，（任期4）的日志。Raft是安全的。", "प्रविष्टिसर्वरप्रविष्टिनेतापाँच"} {
		for w := float32(50); w < 200; w += 3 {
			lines := Wrap(draw.Sans, 12, s, w)
			if strings.Join(lines, "") != s {
				t.Fatalf("width %v: got the lines %q, want all of %q", w, lines, s)
			}
			if strings.Contains(strings.Join(lines, "|"), "Raft") != strings.Contains(s, "Raft") {
				t.Fatalf("width %v: got the lines %q, want the word Raft unbroken", w, lines)
			}
			for _, line := range lines {
				r := []rune(line)
				if got := Width(draw.Sans, 12, line); got > w+epsilon {
					t.Errorf("the wrapped line %q is %v points wide, want at most %v", line, got, w)
				}
				if unicode.IsMark(r[0]) || strings.ContainsRune("，。）", r[0]) {
					t.Errorf("width %v: got the lines %q, want no break before %q", w, lines, r[0])
				}
				if last := r[len(r)-1]; strings.ContainsRune("（\u094d", last) {
					t.Errorf("width %v: got the lines %q, want no break after %q", w, lines, last)
				}
			}
		}
	}
	expect.Equal(t, "the first line of mixed Latin and Chinese text at width 60", Wrap(draw.Sans, 10, "S1 是任期的领导者", 60)[0], "S1 是任期的")
}

func TestAllLinesHaveTheDirectionOfTheirParagraph(t *testing.T) {
	for s, rtl := range map[string]bool{"S1 هو القائد في\nAppendEntries.": true, "The value is\nשלום": false, "领导者\nS1": false} {
		var l draw.List
		if h := Paragraph(&l, draw.Rect{W: 300}, s, draw.Sans, 10, 0xff); h != 2*LineHeight(10) {
			t.Errorf("%q has height %v, want %v for two lines", s, h, 2*LineHeight(10))
		}
		expect.Len(t, fmt.Sprintf("the drawn lines of %q", s), l.Cmds, 2)
		for _, c := range l.Cmds {
			expect.Equal(t, fmt.Sprintf("%q of %q runs right to left", c.Text, s), RightToLeft(c.Text), rtl)
			expect.Equal(t, fmt.Sprintf("%q of %q is at the right edge", c.Text, s), c.Align == draw.Right && c.Center.X == 300, rtl)
		}
	}
}

func TestALongParagraphEndsInAnEllipsis(t *testing.T) {
	var l draw.List
	Paragraph(&l, draw.Rect{W: 100, H: 30}, strings.Repeat("领导者", 300), draw.Sans, 10, 0xff)
	if len(l.Cmds) != 2 {
		t.Fatalf("900 characters in a box of 100 x 30 points are drawn as %d lines, want 2", len(l.Cmds))
	}
	if last := l.Cmds[1].Text; !strings.HasSuffix(last, Ellipsis) {
		t.Errorf("the last line is %q, want an ellipsis at its end", last)
	}
}
