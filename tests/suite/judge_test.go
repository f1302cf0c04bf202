package suite

import (
	"fmt"
	"strings"
	"testing"

	_ "raftarium/cmd/raftarium/failure/pictures"
	"raftarium/internal/testutil/expect"
	"raftarium/tests/builtin"
)

// errorLog collects the errors of a test.
type errorLog struct{ strings.Builder }

func (*errorLog) Helper()                             {}
func (l *errorLog) Errorf(format string, args ...any) { fmt.Fprintf(l, format, args...) }

type namedLog struct{ errorLog }

func (*namedLog) Name() string { return "TestMine/one" }

func TestTheReplayCommandOmitsSeedFlagsThatThePackageLacks(t *testing.T) {
	t.Setenv("TMPDIR", t.TempDir())
	t.Setenv("TMP", t.TempDir()) // for Windows
	test := mustFind(t, "TestBasicAgree")
	test.Without = []string{"majority-to-commit"}
	var log namedLog
	test.Judge(&log, ours, 1)
	expect.Contains(t, "the failure, whose replay command must have no -seed", log.String(), "-run '^TestMine/one$' -v\n")
}

func TestAFailureNamesTheProgramThatOpensIt(t *testing.T) {
	t.Setenv("TMPDIR", t.TempDir())
	t.Setenv("TMP", t.TempDir()) // for Windows
	test := mustFind(t, "TestBasicAgree")
	test.Without = []string{"majority-to-commit"}
	for node, program := range map[string]string{"raftarium": "go run ./cmd/raftarium", "mine": "PROGRAM"} {
		code := builtin.Code()
		code.Raft.Name = node
		var log errorLog
		test.Judge(&log, code, 1)
		for _, want := range []string{"open     " + program, " --at violation\n", "`" + program + " web` runs: http", "&about=violation:1&", "-space-time.svg"} {
			if !strings.Contains(log.String(), want) {
				t.Errorf("Raft %q: want %q in the failure, got:\n%s", node, want, &log)
			}
		}
	}
}
