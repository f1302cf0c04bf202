package recording

import (
	"os"
	"strings"
	"testing"

	"raftarium/internal/testutil/expect"
)

func TestRecordingSurvivesMailAndChat(t *testing.T) {
	file, err := os.ReadFile("testdata/version1.rec.txt")
	if err != nil {
		t.Fatal(err)
	}
	text := string(file)
	want, err := Read(text, "")
	if err != nil {
		t.Fatalf("reading the unchanged version1.rec.txt: %v", err)
	}
	for name, sent := range map[string]string{
		"trailing spaces": strings.ReplaceAll(text, "\n", " \t\n"),
		"CR":              strings.ReplaceAll(text, "\n", "\r"),
		"UTF-16":          "\xff\xfe" + strings.Join(strings.Split(text, ""), "\x00") + "\x00",
		"blank line":      "\n" + text,
		"code fence":      "It fails:\n```text\n" + text + "```\nAny idea?\n",
		"reply":           "Kim wrote:\r\n> " + strings.ReplaceAll(text, "\n", "\r\n> ") + "\r\nThanks",
	} {
		got, err := Read(sent, "")
		expect.Equal(t, name+": recognized as a recording", Is(sent), true)
		if err != nil {
			t.Fatalf("%s: Read failed: %v", name, err)
		}
		expect.Equal(t, name+": the recording's end", got.End, want.End)
		if _, err := Read(sent[:400]+sent[408:], ""); err == nil {
			t.Errorf("%s: Read accepts the recording with 8 bytes missing, want an error", name)
		}
	}
	if Is("# raftarium recording 1 as a scenario\nservers 3\n") {
		t.Error("Is = true for a scenario whose comment mentions a recording, want false")
	}
}
