package build

import (
	"go/token"
	"os"
	"path/filepath"
	"testing"

	"raftarium/internal/testutil/expect"
)

func TestOnlyATesterThatNeverCallsCondInstallSnapshotSkipsIt(t *testing.T) {
	const (
		reads = "package raft\nfunc apply(m ApplyMsg) { if m.SnapshotValid {} } // no rf.CondInstallSnapshot\n"
		calls = "package raft\nfunc apply(m ApplyMsg) { if m.SnapshotValid && rf.CondInstallSnapshot(1, 1, nil) {} }\n"
	)
	for name, c := range map[string]struct {
		files map[string]string
		skips bool
	}{
		"no tester":                      {map[string]string{"raft.go": reads}, false},
		"a config.go that isn't one":     {map[string]string{"config.go": "package raft\nconst timeout = 300\n"}, false},
		"a tester that calls it":         {map[string]string{"config.go": calls}, false},
		"a tester that doesn't":          {map[string]string{"config.go": reads}, true},
		"the tester since 2025":          {map[string]string{"server.go": reads}, true},
		"a call only in the Raft's code": {map[string]string{"config.go": reads, "raft.go": calls}, true},
	} {
		t.Run(name, func(t *testing.T) {
			tree := &Tree{Root: t.TempDir(), Raft: "raft1", fset: token.NewFileSet(), packages: map[string][]*file{}}
			dir := filepath.Join(tree.Root, tree.Raft)
			if err := os.Mkdir(dir, 0o777); err != nil {
				t.Fatal(err)
			}
			for name, text := range c.files {
				if err := os.WriteFile(filepath.Join(dir, name), []byte(text), 0o666); err != nil {
					t.Fatal(err)
				}
			}

			expect.Equal(t, "SkipsCondInstall", tree.SkipsCondInstall(), c.skips)
		})
	}
}
