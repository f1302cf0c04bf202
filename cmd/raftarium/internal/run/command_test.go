package run

import (
	"bytes"
	"context"
	"encoding/json"
	"errors"
	"io"
	"maps"
	"os"
	"path/filepath"
	"runtime"
	"slices"
	"strings"
	"testing"

	"raftarium/cmd/raftarium/internal/cli"
	"raftarium/cmd/raftarium/internal/cli/clitest"
	"raftarium/internal/testutil/expect"
	"raftarium/netsim/cluster/check"
	"raftarium/netsim/cluster/script"
	"raftarium/tests/secondnode"
)

func TestJSONIsExactlyOneObjectWithExactlyTheseFields(t *testing.T) {
	for more, args := range map[string][]string{
		"":           {"run", "--json", "--for", "1s"},
		" open link": {"run", "--json", "--for", "1s", "--without", "majority-to-commit", "--explain"},
	} {
		t.Run(strings.Join(args, " "), func(t *testing.T) {
			_, stdout, _ := clitest.Execute(t.Context(), clitest.Program(), "", false, args...)
			dec := json.NewDecoder(strings.NewReader(stdout))
			var got map[string]any
			if err := dec.Decode(&got); err != nil {
				t.Fatalf("decoding the report: %v in\n%s", err, stdout)
			}
			if err := dec.Decode(new(any)); !errors.Is(err, io.EOF) {
				t.Errorf("reading past the JSON object gives the error %v, want EOF", err)
			}
			fields := func(what string, value any, names string) map[string]any {
				t.Helper()
				object, _ := value.(map[string]any)
				expect.DeepEqual(t, "the fields of "+what, slices.Sorted(maps.Keys(object)), slices.Sorted(strings.FieldsSeq(names)))
				return object
			}
			fields("the report", got, "seed servers clients virtual_seconds wall_seconds events messages elections ops committed verdict digest"+more)
			fields("ops", got["ops"], "put append get retries duplicates_suppressed answered_from_session expired busy")
			verdict := fields("verdict", got["verdict"], "safety exactly_once linearizable progress violations")
			if _, ok := verdict["violations"].([]any); !ok {
				t.Errorf("verdict.violations is %v, want a list, even if it's empty", verdict["violations"])
			}
		})
	}
}

func TestRepeatedWithoutFlagsAddUp(t *testing.T) {
	r := clitest.Invoke(t, "", "run", "--for", "1s", "--without", "batching", "--without", "fast-backup,leader-hint")
	r.WantInStdout("rules off: batching, fast-backup, leader-hint")
}

func TestFlagOverridesAnInvalidSetting(t *testing.T) {
	for _, c := range [][]string{
		{"at 10ms crash s6\n", "--servers", "7"},
		{"without foo\n", "--without", "none"},
	} {
		args := append([]string{"run", "-", "--for", "20ms"}, c[1:]...)
		clitest.Invoke(t, c[0], args...).WantStatus(cli.StatusOK)
		r := clitest.Invoke(t, c[0], "run", "-")
		r.WantStatus(cli.StatusMisuse)
		r.WantInStderr("standard input:1:")
	}
}

func TestARunCanBeInterrupted(t *testing.T) {
	ctx, cancel := context.WithCancel(t.Context())
	cancel()
	status, stdout, stderr := clitest.Execute(ctx, clitest.Program(), "", true, "run", "--json")
	expect.Equal(t, "exit status", clitest.NamedStatus(status), cli.StatusFailed)
	expect.Contains(t, "stdout", stdout, `"interrupted": true`)
	expect.Contains(t, "stderr", stderr, "interrupted at 0s of 1m0s")
}

// noticing is a writer that calls a function when a word is written.
type noticing struct {
	io.Writer
	word string
	do   func()
}

func (n noticing) Write(b []byte) (int, error) {
	if bytes.Contains(b, []byte(n.word)) {
		n.do()
	}
	return n.Writer.Write(b)
}

func TestInterruptedRunReportsItsFindings(t *testing.T) {
	for _, form := range []string{"words", "json"} {
		t.Run(form, func(t *testing.T) {
			ctx, cancel := context.WithCancel(t.Context())
			history := filepath.Join(t.TempDir(), "history.html")
			args := []string{"run", "--explain", "--without", "majority-to-commit", "--faults", "crash,partition", "--for", "10h", "--history", history}
			if form == "json" {
				args = append(args, "--json")
			}
			var stdout, stderr bytes.Buffer
			status := clitest.Main(ctx, clitest.Program(), args, cli.Streams{
				Out: noticing{&stdout, "Violation of", cancel}, Err: noticing{&stderr, "Violation of", cancel},
			})
			expect.Equal(t, "exit status", clitest.NamedStatus(status), cli.StatusUnsafe)
			expect.Contains(t, "stderr", stderr.String(), "interrupted at ")
			if _, err := os.Stat(history); err != nil {
				t.Errorf("the history wasn't written: %v", err)
			}
			if form == "words" {
				expect.Contains(t, "stdout", stdout.String(), "\ninterrupted: ", "\nviolation of ")
				return
			}
			var got struct {
				Interrupted bool    `json:"interrupted"`
				Seconds     float64 `json:"virtual_seconds"`
				Verdict     struct {
					Safety bool `json:"safety"`
				} `json:"verdict"`
			}
			if err := json.Unmarshal(stdout.Bytes(), &got); err != nil {
				t.Fatalf("decoding the report %q: %v", &stdout, err)
			}
			expect.Equal(t, "the JSON field interrupted", got.Interrupted, true)
			expect.Equal(t, "verdict.safety without majority-to-commit", got.Verdict.Safety, false)
			if got.Seconds <= 0 || got.Seconds > 3600 {
				t.Errorf("the 10h run stopped at %vs, want the interrupt to stop it within its first hour", got.Seconds)
			}
		})
	}
}

// With a latency of a microsecond, there are many events in a tenth of a second.
func TestAShortRunWithManyEventsCanBeInterrupted(t *testing.T) {
	ctx, cancel := context.WithCancel(t.Context())
	var stdout, stderr bytes.Buffer
	clitest.Main(ctx, clitest.Program(), []string{"run", "--explain", "--latency", "1us", "--disk", "0", "--clients", "50", "--election", "4ms..8ms", "--heartbeat", "1ms", "--for", "99ms"}, cli.Streams{
		Out: noticing{&stdout, "is done", cancel}, Err: &stderr,
	})
	expect.Contains(t, "stderr", stderr.String(), "interrupted at ")
}

// In the first exercises of a course, a Raft without rules is checked for only some of the
// properties.
func TestUnfinishedProgramIsJudgedOnlyByItsProperties(t *testing.T) {
	p := clitest.Program()
	p.Code.Raft = secondnode.Implementation()
	p.Code.Server.Rules, p.Code.Client.Rules = nil, nil
	p.Code.Judged = []check.Property{check.ElectionSafety}
	r := clitest.InvokeWith(t.Context(), t, p, "", "hunt", "--seeds", "3", "--for", "5s")
	r.WantStatus(cli.StatusOK)
	r.WantInStdout("none failed")
	r = clitest.InvokeWith(t.Context(), t, p, "", "run", "--for", "2s")
	r.WantStatus(cli.StatusOK)
	r.WantInStdout("judged here   election safety")
	r.WantNotInStdout("linearizable")
	r = clitest.InvokeWith(t.Context(), t, p, "", "run", "--for", "2s", "--json")
	r.WantStatus(cli.StatusOK)
	r.WantInStdout(`"judged": [`, `"linearizable": "unknown"`)
}

func TestHistoryWriteErrorIsReportedOnce(t *testing.T) {
	if runtime.GOOS != "linux" {
		t.Skip("only Linux has /dev/full")
	}
	if _, _, stderr := clitest.Execute(t.Context(), clitest.Program(), "", false, "run", "--for", "10ms", "--history", "/dev/full"); strings.Count(stderr, "/dev/full") != 2 {
		t.Errorf("run --history /dev/full: stderr is %q, want /dev/full twice: in the flag and in the system's error", stderr)
	}
}

func TestHelpCompletionAndErrorsListTheSameValues(t *testing.T) {
	for flag, values := range map[string][]string{
		"--faults": script.FaultNames, "--reads": script.ReadsNames, "--workload": script.WorkloadNames,
	} {
		_, completed, _ := clitest.Execute(t.Context(), clitest.Program(), "", false, "__complete", "run", flag, "")
		offered, _, _ := strings.Cut(completed, ":") // a directive for the shell follows
		if got := strings.Fields(offered); !slices.Equal(got, values) {
			t.Errorf("shell completion for run %s offers %q, want %q", flag, got, values)
		}

		_, _, refusal := clitest.Execute(t.Context(), clitest.Program(), "", false, "run", flag, "zzz")
		usage := Command(clitest.Program(), cli.Streams{}).Flag(flag[2:]).Usage
		for _, value := range values {
			expect.Contains(t, "the error for "+flag+" zzz", refusal, value)
			expect.Contains(t, "the help of "+flag, usage, value)
			clitest.Invoke(t, "", "run", "--for", "3s", "--clients", "0", flag, value).WantStatus(cli.StatusOK)
		}
	}
}

func TestARunSavedFromFreePlayRuns(t *testing.T) {
	r := clitest.Invoke(t, "servers 3\nfor 0s\nworkload none\nat 1s put c1 x a\n", "run", "-")
	r.WantStatus(cli.StatusOK)
	r.WantInStdout(": 1m0s of virtual time")
	clitest.Invoke(t, "", "run", "--for", "0").WantStatus(cli.StatusMisuse) // only a file may ask for no end
}

func TestStepsThatCouldNotBeDoneAreReported(t *testing.T) {
	text := "servers 3\nclients 1\nfor 3s\n" + strings.Repeat("at 1s restart s1\n", 25)
	_, stdout, _ := clitest.Execute(t.Context(), clitest.Program(), text, false, "run", "-", "--json")
	var got struct {
		NotDone []string `json:"not_done"`
		Count   int      `json:"not_done_count"`
	}
	if err := json.Unmarshal([]byte(stdout), &got); err != nil {
		t.Fatalf("decoding the report %q: %v", stdout, err)
	}
	expect.Equal(t, "not_done_count after 25 restarts of a running server", got.Count, 25)
	if len(got.NotDone) != 10 {
		t.Fatalf("not_done is %q, want only 10 of the 25 steps", got.NotDone)
	}
	if want := "at 1s restart s1: "; !strings.HasPrefix(got.NotDone[0], want) {
		t.Errorf("not_done[0] is %q, want it to begin with %q", got.NotDone[0], want)
	}
	r := clitest.Invoke(t, text, "run", "-")
	if n := strings.Count(r.Stdout, "not done: at 1s restart s1: "); n != 10 {
		t.Errorf("stdout lists %d steps as not done, want 10\n%v", n, r)
	}
	r.WantInStdout("\nnot done: 15 other steps\n")
}
