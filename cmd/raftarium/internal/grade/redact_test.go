package grade

import (
	"path/filepath"
	"testing"

	"raftarium/internal/testutil/expect"
	"raftarium/internal/testutil/testdir"
)

func TestAPathWithADriveLetterIsRedacted(t *testing.T) {
	clean := newRedactor("alice", nil).compile()
	for text, want := range map[string]string{
		"open C:/exams: denied":    "open …: denied",
		"at d:/exams/a/node.go:31": "at node.go:31",
	} {
		for _, text := range []string{text, filepath.FromSlash(text)} {
			expect.Equal(t, "redacting "+text, clean(text), want)
		}
	}
}

func TestTheTargetOfALinkedSubmissionIsRedacted(t *testing.T) {
	target := filepath.Join(files(t, "second chance/node.go"), "second chance")
	link := filepath.Join(t.TempDir(), "alice")
	testdir.Link(t, target, link)
	path := filepath.Join(target, "node.go")
	expect.Equal(t, "redacting "+path+", to which the submission links", newRedactor(link, nil).compile()(path), "node.go")
}
