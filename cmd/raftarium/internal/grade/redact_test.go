package grade

import (
	"path/filepath"
	"testing"

	"raftarium/internal/testutil/testdir"
)

func TestAPathWithADriveIsPrivate(t *testing.T) {
	clean := newRedactor("alice", nil).compile()
	for text, want := range map[string]string{
		"open C:/exams: denied":    "open …: denied",
		"at d:/exams/a/node.go:31": "at node.go:31",
	} {
		for _, text := range []string{text, filepath.FromSlash(text)} {
			if got := clean(text); got != want {
				t.Errorf("%q: got %q, want %q", text, got, want)
			}
		}
	}
}

func TestTheTargetOfALinkIsPrivate(t *testing.T) {
	target := filepath.Join(files(t, "second chance/node.go"), "second chance")
	link := filepath.Join(t.TempDir(), "alice")
	testdir.Link(t, target, link)
	if got := newRedactor(link, nil).compile()(filepath.Join(target, "node.go")); got != "node.go" {
		t.Errorf("got %q, want node.go", got)
	}
}
