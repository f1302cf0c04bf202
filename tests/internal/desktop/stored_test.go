//go:build slow

package desktop

import (
	"os"
	"testing"
)

// The file's name is a hash that includes the program's package, so only the real program can show that it's found.
// Package stored checks the file's contents.
func TestTheWindowFindsTheRunsThatAnEarlierReleaseKept(t *testing.T) {
	t.Parallel()
	canShow(t)
	home := t.TempDir()
	if err := os.CopyFS(home, os.DirFS("../stored/testdata/kept-runs/fc8440f")); err != nil {
		t.Fatalf("copying the sample: %v", err)
	}

	w := launchIn(t, home, home, nil, build(t, command))
	w.press("continue")
	w.until("S2 and S4 are down in the continued run", func(s state) bool { return !s.Servers[1].Up && !s.Servers[3].Up })
}
