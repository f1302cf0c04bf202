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
		t.Fatalf("reading the sample recording: %v", err)
	}
	text := string(file)
	want, err := Read(text, "")
	if err != nil {
		t.Fatalf("reading the unchanged version1.rec.txt: %v", err)
	}
	for name, sent := range map[string]string{
		"trailing spaces":    strings.ReplaceAll(text, "\n", " \t\n"),
		"CR line endings":    strings.ReplaceAll(text, "\n", "\r"),
		"UTF-16":             "\xff\xfe" + strings.Join(strings.Split(text, ""), "\x00") + "\x00",
		"leading blank line": "\n" + text,
		"code fence":         "It fails:\n```text\n" + text + "```\nAny idea?\n",
		"quoted in a reply":  "Kim wrote:\r\n> " + strings.ReplaceAll(text, "\n", "\r\n> ") + "\r\nThanks",
	} {
		t.Run(name, func(t *testing.T) {
			got, err := Read(sent, "")
			expect.Equal(t, "Is recognizes the text as a recording", Is(sent), true)
			if err != nil {
				t.Fatalf("Read failed: %v", err)
			}
			expect.Equal(t, "the recording's end, compared with the unchanged file's", got.End, want.End)
			if _, err := Read(sent[:400]+sent[408:], ""); err == nil {
				t.Error("Read accepts the recording with 8 bytes missing, want an error")
			}
		})
	}
	if Is("# raftarium recording 1 as a scenario\nservers 3\n") {
		t.Error("Is = true for a scenario whose comment mentions a recording, want false")
	}
}
