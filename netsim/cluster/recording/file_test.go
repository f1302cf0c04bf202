package recording

import (
	"os"
	"strings"
	"testing"
)

func TestRecordingSurvivesMailAndChat(t *testing.T) {
	file, err := os.ReadFile("testdata/version1.rec.txt")
	if err != nil {
		t.Fatal(err)
	}
	text := string(file)
	want, err := Read(text, "")
	if err != nil {
		t.Fatal(err)
	}
	for name, sent := range map[string]string{
		"trailing spaces": strings.ReplaceAll(text, "\n", " \t\n"),
		"CR":              strings.ReplaceAll(text, "\n", "\r"),
		"UTF-16":          "\xff\xfe" + strings.Join(strings.Split(text, ""), "\x00") + "\x00",
		"blank line":      "\n" + text,
		"code fence":      "It fails:\n```text\n" + text + "```\nAny idea?\n",
		"reply":           "Kim wrote:\r\n> " + strings.ReplaceAll(text, "\n", "\r\n> ") + "\r\nThanks",
	} {
		if got, err := Read(sent, ""); !Is(sent) || err != nil || got.End != want.End {
			t.Errorf("%s: recognized %v, error %v", name, Is(sent), err)
		}
		if _, err := Read(sent[:400]+sent[408:], ""); err == nil {
			t.Errorf("%s: a damaged recording is read", name)
		}
	}
	if Is("# raftarium recording 1 as a scenario\nservers 3\n") {
		t.Error("a comment makes a scenario a recording")
	}
}
