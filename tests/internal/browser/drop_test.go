//go:build slow

package browser

import (
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"

	"raftarium/internal/testutil/expect"
)

// drop drops a scenario file, as a file manager does, and then another file. The second one is
// refused, and the run continues.
func drop(t *testing.T, r *rig) {
	r.leader()
	dir := t.TempDir()
	let := func(name, text string) {
		t.Helper()
		path := filepath.Join(dir, name)
		r.ok(os.WriteFile(path, []byte(text), 0o644))
		x, y := r.node("server/3").center()
		r.ok(r.Drop(x, y, path))
	}
	let("three.raft", "servers 3\nclients 1\nseed 99\n\nat 100ms crash s2\n")
	s := r.state("the dropped run, with seed 99", func(s State) bool { return s.Seed == 99 })
	expect.Len(t, "servers after dropping three.raft", s.Servers, 3)
	expect.Len(t, "clients after dropping three.raft", s.Clients, 1)
	r.ok(r.Call("advance", "150ms"))
	r.state("the dropped run crashes S2", func(s State) bool { return !s.Servers[1].Up })

	let("letter.txt", "servers 3\nat noon explode\n")
	r.until("an error with letter.txt:2: for the dropped file's invalid line `at noon explode`", func() bool {
		list, err := r.Nodes()
		r.ok(err)
		return slices.ContainsFunc(list, func(n Node) bool { return strings.Contains(n.Label, "letter.txt:2:") })
	})
	if s, err := r.State(); err != nil || s.Seed != 99 {
		t.Errorf("after dropping an invalid file, the seed is %d (error %v), want 99 as before", s.Seed, err)
	}
}
