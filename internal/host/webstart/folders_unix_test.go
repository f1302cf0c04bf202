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
	cacheDir := func() string {
		dir, err := CacheDir()
		if err != nil {
			t.Fatalf("CacheDir: %v", err)
		}
		return dir
	}
	dir := cacheDir()
	expect.Equal(t, "a new cache's permissions", testdir.Permissions(t, dir), 0o700)

	testdir.Chmod(t, dir, 0o755) // as earlier releases left it
	expect.Equal(t, "the default cache at the second call", cacheDir(), dir)
	expect.Equal(t, "its permissions", testdir.Permissions(t, dir), 0o700)

	t.Setenv("HOME", t.TempDir())
	testdir.Chmod(t, cacheDir(), 0o755)
	expect.Equal(t, "the permissions of a cache in the user's home", testdir.Permissions(t, cacheDir()), 0o755)
}
