package grade

import (
	"strings"
	"testing"

	"raftarium/internal/host/gotool"
	"raftarium/internal/testutil/slow"
)

func TestOnlyAllowedImportsAreRewrittenToOurModulePath(t *testing.T) {
	own := gotool.Module()
	for from, to := range map[string]string{
		"raftarium/raft":                               own + "/raft",
		"example.org/you/Raftarium/kv":                 own + "/kv",
		"example.org/raftarium/tests/exercises/course": own + "/tests/exercises/course",
		"example.org/raftarium/v2/raft":                own + "/raft",
		"example.org/raftarium/raft/core":              "example.org/raftarium/raft/core",
		"example.org/other/raft":                       "example.org/other/raft",
	} {
		file := func(path string) string {
			return "package main\nimport (\n\tx \"" + path + "\"\n\t\"fmt\"\n)\nvar s = \"" + from + "\"\n"
		}
		if got := string(withOwnImports([]byte(file(from)))); got != file(to) {
			t.Errorf("rewriting the import %s: got\n%swant\n%s", from, got, file(to))
		}
	}
}

func TestASubmissionMayUseThePathOfATaggedRelease(t *testing.T) {
	slow.Test(t, "builds submissions")
	tagged := func(_, text string) string {
		return strings.ReplaceAll(text, `"`+gotool.Module()+`/`, `"example.org/you/raftarium/`)
	}
	all := grade(t, Options{Exercises: []string{hello}, Dirs: []string{
		submitHello(t, "alice", tagged),
		submitHello(t, "bob", func(file, text string) string { return tagged(file, text) + "\nvar _ = missing\n" }),
	}})
	expectFullMarks(t, "a correct solution that imports example.org/you/raftarium", all[0])
	why := all[1].Exercises[0].Reason
	if want := "it does not compile: "; !strings.HasPrefix(why, want) {
		t.Errorf("a solution with an undefined name: got the reason %q, want the prefix %q", why, want)
	}
	expectParts(t, "the compiler's error, which must not name the folder", why, nil, []string{hello})
}
