package webstart

import (
	"os"
	"path/filepath"
	"testing"
)

func TestTheModuleIsFoundFromBelowAndNotTakenForAnother(t *testing.T) {
	dir := t.TempDir()
	deep := filepath.Join(dir, "a", "b")
	other := filepath.Join(dir, "other")
	for _, d := range []string{deep, other} {
		if err := os.MkdirAll(d, 0o755); err != nil {
			t.Fatal(err)
		}
	}
	write := func(d, text string) {
		if err := os.WriteFile(filepath.Join(d, "go.mod"), []byte(text), 0o600); err != nil {
			t.Fatal(err)
		}
	}
	write(other, "module somethingelse\n")
	if got := moduleAbove("raftarium", deep, other); got != "" {
		t.Errorf("found %q, want no folder", got)
	}
	write(dir, "// the aquarium\nmodule raftarium // ours\n\ngo 1.26\n")
	if got := moduleAbove("raftarium", "relative", other, deep); got != dir {
		t.Errorf("found %q, want %q", got, dir)
	}
}
