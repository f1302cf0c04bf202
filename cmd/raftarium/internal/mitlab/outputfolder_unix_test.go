//go:build unix

package mitlab

import (
	"path/filepath"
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
	prepare := func(out string) Options {
		o := flags{Options: Options{Tree: tree, Out: out}}
		if err := o.prepareOutput(new(pflag.FlagSet)); err != nil {
			t.Fatalf("preparing --out %q: %v", out, err)
		}
		return o.Options
	}

	o := prepare("")
	out := outputFolder{dir: o.Out, isPrivate: o.PrivateOut}
	if err := out.write(filepath.Join(o.Out, "a.txt"), nil, nil); err != nil {
		t.Fatalf("writing into the default folder: %v", err)
	}
	expect.Equal(t, "a new default folder's permissions", testdir.Permissions(t, folder), 0o700)

	testdir.Chmod(t, folder, 0o755) // as earlier releases left it
	expect.Equal(t, "a folder that --out names is private", prepare(folder).PrivateOut, false)
	expect.Equal(t, "its permissions", testdir.Permissions(t, folder), 0o755)

	expect.Equal(t, "the default folder", prepare("").Out, folder)
	expect.Equal(t, "its permissions", testdir.Permissions(t, folder), 0o700)
}
