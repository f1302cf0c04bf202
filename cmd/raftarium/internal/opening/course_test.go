//go:build !js && !noweb

package opening

import (
	"fmt"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"raftarium/cmd/raftarium/internal/cli"
	"raftarium/cmd/raftarium/internal/cli/clitest"
	"raftarium/internal/testutil/expect"
	"raftarium/internal/testutil/slow"
	"raftarium/web"
)

func folderWith(t *testing.T, files map[string]string) string {
	t.Helper()
	dir := t.TempDir()
	for name, text := range files {
		if err := os.WriteFile(filepath.Join(dir, name), []byte(text), 0o644); err != nil {
			t.Fatalf("writing a course file: %v", err)
		}
	}
	return dir
}

func TestACourseListsItsFilesInNaturalOrder(t *testing.T) {
	dir := folderWith(t, map[string]string{
		"a-10.txt": "seed 10", "A-2.RAFT": "\ufeff# Wahl\r\nseed 2", "a.txt": "seed 1", "README.txt": "prose", "._a.txt": "\x00", "slides.pdf": "%",
	})
	course, err := readCourse(t.Context(), dir, clitest.Program(), cli.Streams{})
	expect.Equal(t, "readCourse's error", err, nil)
	expect.Equal(t, "the course's files as {name text}", fmt.Sprint(course), "[{a seed 1} {A-2 # Wahl\nseed 2} {a-10 seed 10}]")
}

func TestAFolderWithAMistakeIsRefusedWithTheReason(t *testing.T) {
	many := map[string]string{}
	for i := range web.MaxCourseFiles + 1 {
		many[fmt.Sprint(i, ".txt")] = ""
	}
	for want, files := range map[string]map[string]string{
		"has no scenario files":  nil,
		`b.txt:2:13: found "s9"`: {"a.txt": "wrong", "b.txt": "seed 1\nat 1s crash s9"},
		"the same web address":   {"a.txt": "seed 1", "a.raft": "seed 1"},
		"at most 2 MB":           {"a.txt": strings.Repeat("#", web.MaxCourseSize+1)},
		"at most 200":            many,
	} {
		r := clitest.Invoke(t, "", "web", folderWith(t, files), "--out", t.TempDir())
		r.WantStatus(cli.StatusMisuse)
		r.WantInStderr(want)
	}
}

func TestAFolderWarnsOfAFailedExpectation(t *testing.T) {
	const good = "\"needs raftarium format 3\"\nservers 3\nworkload none\nfor 1s\n" +
		"future 1\nat 0s timeout s1\nat 0.2s expect s1 leads\n"
	dir := folderWith(t, map[string]string{"a.txt": good, "b.txt": good + "future 2 from 1 at 0.1s\nat 1s expect s2 leads"})
	var diag strings.Builder
	course, err := readCourse(t.Context(), dir, clitest.Program(), cli.Streams{Err: &diag})
	expect.Equal(t, "readCourse's error", err, nil)
	expect.Len(t, "files in the course despite the warning", course, 2)
	expect.Equal(t, fmt.Sprintf("only b.txt fails; lines in the warnings %q", &diag), strings.Count(diag.String(), "\n"), 1)
	expect.Contains(t, "the warning", diag.String(), "b.txt: future 2: `at 1s expect s2 leads` fails")
}

func TestAReplacedLineOfATaskIsOnlyAWarning(t *testing.T) {
	const text = "servers 3\nworkload none\nelection 1h..2h\nfor 1s\nat 1s turn 1s\nat 1s turn 200ms\n" +
		"at 1s move timeout\nat 1s goal s2 leads \"Won.\"\nat 1s solution Time out S2\nat 1s note Elect S2.\n"
	const want = "a.txt: Line 6 replaces the `turn` of line 5"
	dir := folderWith(t, map[string]string{"a.txt": text})

	r := clitest.Invoke(t, "", "run", filepath.Join(dir, "a.txt"))
	r.WantStatus(cli.StatusOK)
	r.WantInStderr(want)
	var ofWeb strings.Builder
	_, err := readCourse(t.Context(), dir, clitest.Program(), cli.Streams{Err: &ofWeb})
	expect.Equal(t, "readCourse's error", err, nil)
	expect.Contains(t, "readCourse's warnings", ofWeb.String(), want)
}

func TestAFolderIsRefusedIfATaskFailsInRun(t *testing.T) {
	const start = "servers 3\nworkload none\nelection 1h..2h\nfor 1s\n"
	const lines = "at 1s move timeout\nat 1s goal s2 leads \"Won.\"\n"
	const note = "at 1s note Elect S2.\n"
	for name, c := range map[string]struct{ text, want string }{
		"winning solution": {start + lines + "at 1s solution Time out S2\n" + note, ""},
		"losing solution":  {start + lines + "at 1s solution Time out S1\n" + note, "a.txt:7: the task fails"},
		"move not offered": {start + lines + "at 1s solution Crash S1\n" + note, "a.txt:7: the task fails"},
		"no solution":      {start + lines + note, "needs a solution"},
		"note too early":   {start + note + lines + "at 1s solution Time out S2\n", "the task fails"},
	} {
		t.Run(name, func(t *testing.T) {
			dir := folderWith(t, map[string]string{"a.txt": c.text})
			status, _, _ := clitest.Execute(t.Context(), clitest.Program(), "", false, "run", filepath.Join(dir, "a.txt"))
			_, err := readCourse(t.Context(), dir, clitest.Program(), cli.Streams{})
			if failsInRun := status == cli.StatusExpectation; failsInRun != (err != nil) {
				t.Errorf("run has the status %v and readCourse the error %v, want both or neither to fail for:\n%s", clitest.NamedStatus(status), err, c.text)
			}
			if c.want == "" && err != nil {
				t.Errorf("readCourse's error is %v, want none for:\n%s", err, c.text)
			}
			expect.Contains(t, "readCourse's error", fmt.Sprint(err), c.want)
		})
	}
}

func TestReadCourseSkipsCheckingAVeryLongTask(t *testing.T) {
	slow.Test(t, "runs until it reaches a limit")
	const task = "at 1s turn 10s\nat 1s move timeout\nat 1s goal s2 leads \"Won.\"\nat 1s solution Time out S1, Time out S3, Time out S4, Time out S2\nat 1s note Elect S2.\n"
	dir := folderWith(t, map[string]string{"a.txt": "servers 15\nworkload none\nheartbeat 1ms\nfor 1s\n" + task})
	var diag strings.Builder
	course, err := readCourse(t.Context(), dir, clitest.Program(), cli.Streams{Err: &diag})
	expect.Equal(t, "readCourse's error", err, nil)
	expect.Len(t, "files in the course despite the warning", course, 1)
	expect.Contains(t, "the warnings", diag.String(), "a.txt: the run is too long to check its tasks here")
}

func TestAWinOnRealRaftAfterASkippedMoveFailsButOpens(t *testing.T) {
	const puzzle = `servers 3
clients 1
election 1h..2h
without leader-noop pre-vote leader-stickiness check-quorum
workload none
for 1s
at 100ms without one-vote-per-term
at 100ms flaw "A server may vote twice." "It votes once."
at 100ms move isolate timeout
at 100ms move "Write" put c1 x a via leader
at 100ms goal leaders 2 and s2 term 2 "Won."
at 100ms solution Cut off S3, Time out S1, Cut off S1, Time out S3, Write at S3, Time out S2
at 100ms note Play.
`
	for name, c := range map[string]struct {
		text  string
		opens bool
		want  string
	}{
		"a move is skipped":  {puzzle, true, `The solution also wins with one-vote-per-term switched on, because the replay on real Raft skips the move "Write at S3"`},
		"no move is skipped": {strings.Replace(puzzle, "Write at S3, ", "", 1), false, "so the goal does not depend on the flaw"},
	} {
		t.Run(name, func(t *testing.T) {
			dir := folderWith(t, map[string]string{"a.txt": c.text})
			r := clitest.Invoke(t, "", "run", filepath.Join(dir, "a.txt"))
			r.WantStatus(cli.StatusExpectation)
			r.WantInOutput(c.want)
			r.WantNotInStdout("the same moves do not win")

			var ofWeb strings.Builder
			_, err := readCourse(t.Context(), dir, clitest.Program(), cli.Streams{Err: &ofWeb})
			if err != nil {
				ofWeb.WriteString(err.Error())
			}
			expect.Equal(t, fmt.Sprintf("readCourse accepts the folder (error: %v)", err), err == nil, c.opens)
			expect.Contains(t, "readCourse's warnings and error", ofWeb.String(), c.want)
		})
	}
}
