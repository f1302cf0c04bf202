//go:build unix

package webstart

import (
	"testing"

	"raftarium/internal/testutil/expect"
	"raftarium/internal/testutil/testdir"
)

func TestOnlyTheCacheInTheTemporaryFolderIsPrivate(t *testing.T) {
	t.Setenv("TMPDIR", t.TempDir())
	t.Setenv("HOME", "")
	t.Setenv("XDG_CACHE_HOME", "")
	cacheDir := func(named string) string {
		dir, err := CacheDir(named)
		if err != nil {
			t.Fatalf("CacheDir(%q): %v", named, err)
		}
		return dir
	}
	dir := cacheDir("")
	expect.Equal(t, "a new cache's permissions", testdir.Permissions(t, dir), 0o700)

	testdir.Chmod(t, dir, 0o755) // as earlier releases left it
	expect.Equal(t, "a named cache's permissions", testdir.Permissions(t, cacheDir(dir)), 0o755)
	expect.Equal(t, "the default cache at the second call", cacheDir(""), dir)
	expect.Equal(t, "its permissions", testdir.Permissions(t, dir), 0o700)
}
