package cli

import (
	"bytes"
	"context"
	"encoding/json"
	"errors"
	"fmt"
	"io"
	"maps"
	"os"
	"path/filepath"
	"runtime"
	"slices"
	"strings"
	"testing"
	"time"

	"raftarium/internal/testutil/expect"
	"raftarium/netsim/cluster/check"
	"raftarium/tests/builtin"
	"raftarium/tests/secondnode"
)

func program() Program {
	return Program{Code: builtin.Code()}
}

// command runs the command in this process.
func command(ctx context.Context, p Program, stdin string, terminal bool, args ...string) (status int, stdout, stderr string) {
	var out, diag bytes.Buffer
	status = Main(ctx, p, args, Streams{In: strings.NewReader(stdin), Out: &out, Err: &diag, Terminal: terminal})
	return status, out.String(), diag.String()
}

func TestJSONIsExactlyOneObjectWithExactlyTheseFields(t *testing.T) {
	for more, args := range map[string][]string{
		"":           {"run", "--json", "--for", "1s"},
		" open link": {"run", "--json", "--for", "1s", "--without", "majority-to-commit", "--explain"},
	} {
		t.Run(strings.Join(args, " "), func(t *testing.T) {
			_, stdout, _ := command(t.Context(), program(), "", false, args...)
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

func TestTheWindowGetsItsFileAndFlags(t *testing.T) {
	p := program()
	var got Opening
	p.Window = func(_ context.Context, o Opening) error { got = o; return nil }
	invokeWith(t.Context(), t, p, "servers 3\nfor 2s\nat 1s heal\n", "-", "--at", "1.5s").wantStatus(StatusOK)
	if got.Scenario == nil {
		t.Fatalf("the window opens %+v, want a scenario", got)
	}
	expect.Equal(t, "servers in the window for the file `servers 3`", got.Scenario.Config.Servers, 3)
	expect.Equal(t, "the window's time for --at 1.5s", got.At, 1500*time.Millisecond)
}

func TestRepeatedWithoutFlagsAddUp(t *testing.T) {
	r := invoke(t, "", "run", "--for", "1s", "--without", "batching", "--without", "fast-backup,leader-hint")
	r.wantInStdout("rules off: batching, fast-backup, leader-hint")
}

func TestFlagOverridesAnInvalidSetting(t *testing.T) {
	for _, c := range [][]string{
		{"at 10ms crash s6\n", "--servers", "7"},
		{"without foo\n", "--without", "none"},
	} {
		args := append([]string{"run", "-", "--for", "20ms"}, c[1:]...)
		invoke(t, c[0], args...).wantStatus(StatusOK)
		r := invoke(t, c[0], "run", "-")
		r.wantStatus(StatusMisuse)
		r.wantInStderr("standard input:1:")
	}
}

func TestAWindowThatCannotOpenIsAFailureNotMisuse(t *testing.T) {
	p := program()
	r := invokeWith(t.Context(), t, p, "")
	r.wantStatus(StatusFailed)
	r.wantInStderr("raftarium web")
	p.Window = func(context.Context, Opening) error { return errors.New("no display") }
	r = invokeWith(t.Context(), t, p, "")
	r.wantStatus(StatusFailed)
	if strings.Contains(r.stderr, "--help") {
		t.Errorf("without a display: got %q, want no mention of --help", r.stderr)
	}
}

func TestARunCanBeInterrupted(t *testing.T) {
	ctx, cancel := context.WithCancel(t.Context())
	cancel()
	status, stdout, stderr := command(ctx, program(), "", true, "run", "--json")
	expect.Equal(t, "exit status", namedStatus(status), StatusFailed)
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
			status := Main(ctx, program(), args, Streams{
				Out: noticing{&stdout, "Violation of", cancel}, Err: noticing{&stderr, "Violation of", cancel},
			})
			expect.Equal(t, "exit status", namedStatus(status), StatusUnsafe)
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
	Main(ctx, program(), []string{"run", "--explain", "--latency", "1us", "--disk", "0", "--clients", "50", "--election", "4ms..8ms", "--heartbeat", "1ms", "--for", "99ms"}, Streams{
		Out: noticing{&stdout, "is done", cancel}, Err: &stderr,
	})
	expect.Contains(t, "stderr", stderr.String(), "interrupted at ")
}

func TestRulesAreListedWithNothingMissing(t *testing.T) {
	_, stdout, _ := command(t.Context(), program(), "", false, "rules", "--json")
	var list []map[string]any
	if err := json.Unmarshal([]byte(stdout), &list); err != nil {
		t.Fatalf("decoding the output of rules --json, %q: %v", stdout, err)
	}
	if len(list) < 20 {
		t.Errorf("rules --json lists %d rules, want at least 20", len(list))
	}
	for _, r := range list {
		for _, field := range []string{"name", "kind", "layer", "defends", "section", "summary"} {
			if text, ok := r[field].(string); !ok || text == "" {
				t.Errorf("rule %v: the field %q is %#v, want a non-empty string", r["name"], field, r[field])
			}
		}
		if n, ok := r["seeds"].(float64); !ok || n < 1 && r["kind"] != "cost" {
			t.Errorf("rule %v: the field seeds is %v, want the number that a hunt needs; regenerate them with go run ./tests/tools/seeds > cmd/raftarium/internal/cli/seeds.txt",
				r["name"], r["seeds"])
		}
	}
}

func TestWaitingForAScenarioCanBeInterrupted(t *testing.T) {
	ctx, cancel := context.WithCancel(t.Context())
	in, w := io.Pipe() // nothing is written to it
	defer w.Close()
	var stderr strings.Builder
	cancel()
	status := Main(ctx, program(), []string{"run", "-"}, Streams{In: in, Out: io.Discard, Err: &stderr})
	expect.Equal(t, "exit status", namedStatus(status), StatusFailed)
	expect.Contains(t, "stderr", stderr.String(), "interrupted while reading")
}

// full is a writer that fails like a full disk.
type full struct{}

func (full) Write([]byte) (int, error) { return 0, errors.New("no room") }

func TestAResultThatCannotBeWrittenIsAFailure(t *testing.T) {
	for _, args := range [][]string{{"rules"}, {"rules", "--json"}, {"run", "--for", "10ms"}, {"run", "--for", "10ms", "--json"}} {
		var stderr strings.Builder
		status := Main(t.Context(), program(), args, Streams{In: strings.NewReader(""), Out: full{}, Err: &stderr})
		expect.Equal(t, fmt.Sprint("with stdout on a full disk, the exit status of ", args), namedStatus(status), StatusFailed)
		expect.Contains(t, fmt.Sprint("stderr of ", args), stderr.String(), "no room")
	}
}

func TestAnOpeningIsFormattedAsCommandLineArguments(t *testing.T) {
	quoted := " 'my run.raft'"
	if runtime.GOOS == "windows" {
		quoted = ` "my run.raft"`
	}
	for _, c := range []struct {
		o                Opening
		shown, arguments string
	}{
		{Opening{}, "", ""},
		{Opening{At: 1500 * time.Millisecond}, "", " --at 1.5s"},
		{Opening{Argument: "my run.raft", At: time.Second}, quoted, quoted + " --at 1s"},
		{Opening{Argument: "-", At: time.Second}, "", " --at 1s"},
	} {
		expect.Equal(t, fmt.Sprintf("Shown() for %q at %v", c.o.Argument, c.o.At), c.o.Shown(), c.shown)
		expect.Equal(t, fmt.Sprintf("Arguments() for %q at %v", c.o.Argument, c.o.At), c.o.Arguments(), c.arguments)
	}
}

// In the first exercises of a course, a Raft without rules is checked for only some of the
// properties.
func TestUnfinishedProgramIsJudgedOnlyByItsProperties(t *testing.T) {
	p := program()
	p.Code.Raft = secondnode.Implementation()
	p.Code.Server.Rules, p.Code.Client.Rules = nil, nil
	p.Code.Judged = []check.Property{check.ElectionSafety}
	r := invokeWith(t.Context(), t, p, "", "hunt", "--seeds", "3", "--for", "5s")
	r.wantStatus(StatusOK)
	r.wantInStdout("none failed")
	r = invokeWith(t.Context(), t, p, "", "run", "--for", "2s")
	r.wantStatus(StatusOK)
	r.wantInStdout("judged here   election safety")
	r.wantNotInStdout("linearizable")
	r = invokeWith(t.Context(), t, p, "", "run", "--for", "2s", "--json")
	r.wantStatus(StatusOK)
	r.wantInStdout(`"judged": [`, `"linearizable": "unknown"`)
}

func TestInvalidFlagValueShowsValidValues(t *testing.T) {
	for _, c := range []struct{ command, flag, want string }{
		{"run", "--json=maybe", `--json: found "maybe", but expected true or false`},
		{"hunt", "--minimise=maybe", `--minimise: found "maybe", but expected true or false`},
		{"hunt", "--jobs=x", `--jobs: found "x", but expected a whole number`},
	} {
		r := invoke(t, "", c.command, c.flag)
		r.wantStatus(StatusMisuse)
		r.wantInStderr(c.want)
	}
}

func TestHistoryWriteErrorIsReportedOnce(t *testing.T) {
	if runtime.GOOS != "linux" {
		t.Skip("only Linux has /dev/full")
	}
	if _, _, stderr := command(t.Context(), program(), "", false, "run", "--for", "10ms", "--history", "/dev/full"); strings.Count(stderr, "/dev/full") != 2 {
		t.Errorf("run --history /dev/full: stderr is %q, want /dev/full twice: in the flag and in the system's error", stderr)
	}
}
