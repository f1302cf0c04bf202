package clitest

import (
	"bytes"
	"context"
	"fmt"
	"strings"
	"testing"

	"raftarium/cmd/raftarium/internal/cli"
	"raftarium/tests/builtin"
)

// Invocation is a command that has finished. A failed check shows its arguments, its input and its output.
type Invocation struct {
	T                     *testing.T
	Args                  []string
	Status                int
	stdin, Stdout, Stderr string
}

// Invoke runs the default program in this process, without a terminal.
func Invoke(t *testing.T, stdin string, args ...string) Invocation {
	return InvokeWith(t.Context(), t, Program(), stdin, args...)
}

// InvokeWith is like [Invoke], but takes the context and the program.
func InvokeWith(ctx context.Context, t *testing.T, p cli.Program, stdin string, args ...string) Invocation {
	r := Invocation{T: t, Args: args, stdin: stdin}
	r.Status, r.Stdout, r.Stderr = Execute(ctx, p, stdin, false, args...)
	return r
}

// String describes the command and its output for a failed check.
func (r Invocation) String() string {
	return fmt.Sprintf("arguments: %q\nstdin: %q\nstdout:\n%s\nstderr:\n%s", r.Args, r.stdin, r.Stdout, r.Stderr)
}

// WantStatus checks the exit status.
func (r Invocation) WantStatus(want int) {
	r.T.Helper()
	if r.Status != want {
		r.T.Errorf("got exit status %v, want %v\n%v", NamedStatus(r.Status), NamedStatus(want), r)
	}
}

// WantInStdout checks that standard output contains each part.
func (r Invocation) WantInStdout(parts ...string) {
	r.T.Helper()
	r.wantIn("stdout", r.Stdout, parts)
}

// WantInStderr checks that standard error contains each part.
func (r Invocation) WantInStderr(parts ...string) {
	r.T.Helper()
	r.wantIn("stderr", r.Stderr, parts)
}

// WantInOutput checks that each part is in standard output or standard error.
func (r Invocation) WantInOutput(parts ...string) {
	r.T.Helper()
	r.wantIn("stdout or stderr", r.Stdout+r.Stderr, parts)
}

func (r Invocation) wantIn(stream, text string, parts []string) {
	r.T.Helper()
	for _, part := range parts {
		if !strings.Contains(text, part) {
			r.T.Errorf("want %q in %s\n%v", part, stream, r)
		}
	}
}

// WantNotInStdout checks that standard output contains none of the parts.
func (r Invocation) WantNotInStdout(parts ...string) {
	r.T.Helper()
	for _, part := range parts {
		if strings.Contains(r.Stdout, part) {
			r.T.Errorf("want no %q in stdout\n%v", part, r)
		}
	}
}

// NamedStatus is an exit status that prints with its meaning.
type NamedStatus int

// String returns a text like "2 (misuse)".
func (s NamedStatus) String() string {
	names := map[NamedStatus]string{
		cli.StatusOK: "ok", cli.StatusFailed: "failed", cli.StatusMisuse: "misuse", cli.StatusUnsafe: "unsafe",
		cli.StatusNotLinear: "not linearizable", cli.StatusNoProgress: "no progress", cli.StatusLinearUnsure: "undecided",
		cli.StatusExpectation: "failed expectation",
	}
	return fmt.Sprintf("%d (%s)", int(s), names[s])
}

// Program returns a program with our Raft and service, but no window or graphics.
func Program() cli.Program {
	return cli.Program{Code: builtin.Code()}
}

// Execute runs the command in this process.
func Execute(ctx context.Context, p cli.Program, stdin string, terminal bool, args ...string) (status int, stdout, stderr string) {
	var out, diag bytes.Buffer
	status = Main(ctx, p, args, cli.Streams{In: strings.NewReader(stdin), Out: &out, Err: &diag, Terminal: terminal})
	return status, out.String(), diag.String()
}

// UseTemporaryFolder moves the saved runs into a folder of the test, and returns its name.
func UseTemporaryFolder(t *testing.T) string {
	dir := t.TempDir()
	t.Setenv("TMPDIR", dir)
	t.Setenv("TMP", dir) // for Windows
	return dir
}
