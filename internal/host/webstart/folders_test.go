package webstart

import (
	"os"
	"path/filepath"
	"testing"

	"raftarium/internal/testutil/expect"
)

func TestModuleAboveFindsOnlyTheNamedModule(t *testing.T) {
	dir := t.TempDir()
	deep := filepath.Join(dir, "a", "b")
	other := filepath.Join(dir, "other")
	for _, d := range []string{deep, other} {
		if err := os.MkdirAll(d, 0o755); err != nil {
			t.Fatalf("creating the folders to search: %v", err)
		}
	}
	write := func(d, text string) {
		if err := os.WriteFile(filepath.Join(d, "go.mod"), []byte(text), 0o600); err != nil {
			t.Fatalf("writing a go.mod: %v", err)
		}
	}
	write(other, "module somethingelse\n")
	expect.Equal(t, "moduleAbove(raftarium) with only another module's go.mod", moduleAbove("raftarium", deep, other), "")
	write(dir, "// the aquarium\nmodule raftarium // ours\n\ngo 1.26\n")
	expect.Equal(t, "moduleAbove(raftarium) with our go.mod two levels up", moduleAbove("raftarium", "relative", other, deep), dir)
}
