package lab

import (
	"strings"
	"testing"

	"raftarium/internal/testutil/expect"
)

func TestAFailureIsPrintedWithTheCommandsThatShowIt(t *testing.T) {
	var b strings.Builder
	Print(&b, &Result{
		Name: "stays", What: "the leader stays", Of: 3, Reason: "it did not", Seed: 2,
		Replay: "go run ./tests/exercises/01-election /tmp/stays-seed2.raft --at 1.5s", At: "1.5s",
	})
	const want = `FAIL   0/3   stays: the leader stays
      seed 2: it did not
        open     go run ./tests/exercises/01-election /tmp/stays-seed2.raft --at 1.5s
        explain  go run ./tests/exercises/01-election run /tmp/stays-seed2.raft --explain
`
	if b.String() != want {
		t.Errorf("Print wrote\n%s\nwant\n%s", b.String(), want)
	}
}

// On Windows, the temporary folder is below the user's, whose name often has a space, and commands use double quotes.
func TestTheCommandsKeepAQuotedFileWhole(t *testing.T) {
	for _, program := range []string{"go run ./tests/exercises/01-election", `raftarium try 'Ann Lee' 1`, `raftarium try "Ann Lee" 1`} {
		for _, file := range []string{"/tmp/a.raft", `'/home/Ann Lee/a.raft'`, `"C:\Users\Ann Lee\a.raft"`, `"C:\Users\Gerard 't Hooft\a.raft"`} {
			res := Result{Name: "stays", Reason: "it did not", Replay: program + " " + file + " --at 1s", At: "1s"}
			var b strings.Builder
			Print(&b, &res)
			expect.Contains(t, "the explain command derived from `"+res.Replay+"`", b.String(), program+" run "+file+" --explain")
			expect.Equal(t, "Program() of the replay command `"+res.Replay+"`", res.Program(), program)
		}
	}
}
