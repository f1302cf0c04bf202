package text

import (
	"strings"
	"testing"
	"unicode"

	"raftarium/viz/draw"
)

func TestTextWithoutSpacesWrapsBetweenCharacters(t *testing.T) {
	for _, s := range []string{"领导者S1提交了条目，（任期4）的日志。Raft是安全的。", "प्रविष्टिसर्वरप्रविष्टिनेतापाँच"} {
		for w := float32(50); w < 200; w += 3 {
			lines := Wrap(draw.Sans, 12, s, w)
			if strings.Join(lines, "") != s || strings.Contains(strings.Join(lines, "|"), "Raft") != strings.Contains(s, "Raft") {
				t.Fatalf("at %v: %q", w, lines)
			}
			for _, line := range lines {
				r := []rune(line)
				if Width(draw.Sans, 12, line) > w+epsilon || unicode.IsMark(r[0]) || strings.ContainsRune("，。）", r[0]) || strings.ContainsRune("（\u094d", r[len(r)-1]) {
					t.Errorf("at %v: %q of %q", w, line, lines)
				}
			}
		}
	}
	if lines := Wrap(draw.Sans, 10, "S1 是任期的领导者", 60); lines[0] != "S1 是任期的" {
		t.Errorf("the first line is not full: %q", lines)
	}
}

func TestAllLinesHaveTheDirectionOfTheirParagraph(t *testing.T) {
	for s, rtl := range map[string]bool{"S1 هو القائد في\nAppendEntries.": true, "The value is\nשלום": false, "领导者\nS1": false} {
		var l draw.List
		if h := Paragraph(&l, draw.Rect{W: 300}, s, draw.Sans, 10, 0xff); h != 2*LineHeight(10) {
			t.Errorf("%q has height %v", s, h)
		}
		for _, c := range l.Cmds {
			if RightToLeft(c.Text) != rtl || (c.Align == draw.Right && c.Center.X == 300) != rtl {
				t.Errorf("%q: %+v", s, c)
			}
		}
	}
}

func TestALongParagraphEndsInAnEllipsis(t *testing.T) {
	var l draw.List
	Paragraph(&l, draw.Rect{W: 100, H: 30}, strings.Repeat("领导者", 300), draw.Sans, 10, 0xff)
	if len(l.Cmds) != 2 || !strings.HasSuffix(l.Cmds[1].Text, Ellipsis) {
		t.Errorf("%+v", l.Cmds)
	}
}
