//go:build unix

package mitlab

import (
	"os"
	"testing"

	"github.com/spf13/pflag"

	"raftarium/cmd/raftarium/internal/mitlab/build"
	"raftarium/internal/testutil/expect"
	"raftarium/internal/testutil/testdir"
	exercise "raftarium/tests/exercises/lab"
)

func TestOnlyTheDefaultOutputFolderIsMadePrivate(t *testing.T) {
	t.Setenv("TMPDIR", t.TempDir())
	tree := &build.Tree{Root: "src"}
	folder := exercise.Scratch("raftarium-lab", tree.Root)
	if err := os.Mkdir(folder, 0o700); err != nil {
		t.Fatalf("creating the folder: %v", err)
	}
	testdir.Chmod(t, folder, 0o755) // as earlier releases left it
	prepare := func(out string) string {
		o := flags{Options: Options{Tree: tree, Out: out}}
		if err := o.prepareOutput(new(pflag.FlagSet)); err != nil {
			t.Fatalf("preparing --out %q: %v", out, err)
		}
		return o.Out
	}

	expect.Equal(t, "the permissions of a folder that --out names", testdir.Permissions(t, prepare(folder)), 0o755)
	expect.Equal(t, "the default folder", prepare(""), folder)
	expect.Equal(t, "its permissions", testdir.Permissions(t, folder), 0o700)
}
