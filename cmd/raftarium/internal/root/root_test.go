package root

import (
	"context"
	"errors"
	"fmt"
	"io"
	"runtime"
	"strings"
	"testing"
	"time"

	"raftarium/cmd/raftarium/internal/cli"
	"raftarium/cmd/raftarium/internal/cli/clitest"
	"raftarium/internal/testutil/expect"
)

func TestTheWindowGetsItsFileAndFlags(t *testing.T) {
	p := clitest.Program()
	var got cli.Opening
	p.Window = func(_ context.Context, o cli.Opening) error { got = o; return nil }
	clitest.InvokeWith(t.Context(), t, p, "servers 3\nfor 2s\nat 1s heal\n", "-", "--at", "1.5s").WantStatus(cli.StatusOK)
	if got.Scenario == nil {
		t.Fatalf("the window opens %+v, want a scenario", got)
	}
	expect.Equal(t, "servers in the window for the file `servers 3`", got.Scenario.Config.Servers, 3)
	expect.Equal(t, "the window's time for --at 1.5s", got.At, 1500*time.Millisecond)
}

func TestAWindowThatCannotOpenIsAFailureNotMisuse(t *testing.T) {
	p := clitest.Program()
	r := clitest.InvokeWith(t.Context(), t, p, "")
	r.WantStatus(cli.StatusFailed)
	r.WantInStderr("raftarium web")
	p.Window = func(context.Context, cli.Opening) error { return errors.New("no display") }
	r = clitest.InvokeWith(t.Context(), t, p, "")
	r.WantStatus(cli.StatusFailed)
	if strings.Contains(r.Stderr, "--help") {
		t.Errorf("without a display: got %q, want no mention of --help", r.Stderr)
	}
}

func TestWaitingForAScenarioCanBeInterrupted(t *testing.T) {
	ctx, cancel := context.WithCancel(t.Context())
	in, w := io.Pipe() // nothing is written to it
	defer w.Close()
	var stderr strings.Builder
	cancel()
	status := Main(ctx, clitest.Program(), []string{"run", "-"}, cli.Streams{In: in, Out: io.Discard, Err: &stderr})
	expect.Equal(t, "exit status", clitest.NamedStatus(status), cli.StatusFailed)
	expect.Contains(t, "stderr", stderr.String(), "interrupted while reading")
}

func TestAResultThatCannotBeWrittenIsAFailure(t *testing.T) {
	for _, args := range [][]string{{"rules"}, {"rules", "--json"}, {"run", "--for", "10ms"}, {"run", "--for", "10ms", "--json"}} {
		var stderr strings.Builder
		status := Main(t.Context(), clitest.Program(), args, cli.Streams{In: strings.NewReader(""), Out: clitest.FullDisk{}, Err: &stderr})
		expect.Equal(t, fmt.Sprint("with stdout on a full disk, the exit status of ", args), clitest.NamedStatus(status), cli.StatusFailed)
		expect.Contains(t, fmt.Sprint("stderr of ", args), stderr.String(), "no room")
	}
}

func TestAnOpeningIsFormattedAsCommandLineArguments(t *testing.T) {
	quoted := " 'my run.raft'"
	if runtime.GOOS == "windows" {
		quoted = ` "my run.raft"`
	}
	for _, c := range []struct {
		o                cli.Opening
		shown, arguments string
	}{
		{cli.Opening{}, "", ""},
		{cli.Opening{At: 1500 * time.Millisecond}, "", " --at 1.5s"},
		{cli.Opening{Argument: "my run.raft", At: time.Second}, quoted, quoted + " --at 1s"},
		{cli.Opening{Argument: "-", At: time.Second}, "", " --at 1s"},
	} {
		expect.Equal(t, fmt.Sprintf("Shown() for %q at %v", c.o.Argument, c.o.At), c.o.Shown(), c.shown)
		expect.Equal(t, fmt.Sprintf("Arguments() for %q at %v", c.o.Argument, c.o.At), c.o.Arguments(), c.arguments)
	}
}

func TestInvalidFlagValueShowsValidValues(t *testing.T) {
	for _, c := range []struct{ command, flag, want string }{
		{"run", "--json=maybe", `--json: found "maybe", but expected true or false`},
		{"hunt", "--minimise=maybe", `--minimise: found "maybe", but expected true or false`},
		{"hunt", "--jobs=x", `--jobs: found "x", but expected a whole number`},
	} {
		r := clitest.Invoke(t, "", c.command, c.flag)
		r.WantStatus(cli.StatusMisuse)
		r.WantInStderr(c.want)
	}
}
