package cli

import (
	"context"
	"fmt"
	"strings"
	"testing"
)

// invocation is a command that has finished. A failed check shows its arguments, its input and its output.
type invocation struct {
	t                     *testing.T
	args                  []string
	status                int
	stdin, stdout, stderr string
}

// invoke runs the default program in this process, without a terminal.
func invoke(t *testing.T, stdin string, args ...string) invocation {
	return invokeWith(t.Context(), t, program(), stdin, args...)
}

func invokeWith(ctx context.Context, t *testing.T, p Program, stdin string, args ...string) invocation {
	r := invocation{t: t, args: args, stdin: stdin}
	r.status, r.stdout, r.stderr = command(ctx, p, stdin, false, args...)
	return r
}

func (r invocation) String() string {
	return fmt.Sprintf("arguments: %q\nstdin: %q\nstdout:\n%s\nstderr:\n%s", r.args, r.stdin, r.stdout, r.stderr)
}

func (r invocation) wantStatus(want int) {
	r.t.Helper()
	if r.status != want {
		r.t.Errorf("got exit status %v, want %v\n%v", namedStatus(r.status), namedStatus(want), r)
	}
}

func (r invocation) wantInStdout(parts ...string) {
	r.t.Helper()
	r.wantIn("stdout", r.stdout, parts)
}

func (r invocation) wantInStderr(parts ...string) {
	r.t.Helper()
	r.wantIn("stderr", r.stderr, parts)
}

func (r invocation) wantInOutput(parts ...string) {
	r.t.Helper()
	r.wantIn("stdout or stderr", r.stdout+r.stderr, parts)
}

func (r invocation) wantIn(stream, text string, parts []string) {
	r.t.Helper()
	for _, part := range parts {
		if !strings.Contains(text, part) {
			r.t.Errorf("want %q in %s\n%v", part, stream, r)
		}
	}
}

func (r invocation) wantNotInStdout(parts ...string) {
	r.t.Helper()
	for _, part := range parts {
		if strings.Contains(r.stdout, part) {
			r.t.Errorf("want no %q in stdout\n%v", part, r)
		}
	}
}

// namedStatus is an exit status that prints with its meaning.
type namedStatus int

func (s namedStatus) String() string {
	names := map[namedStatus]string{
		StatusOK: "ok", StatusFailed: "failed", StatusMisuse: "misuse", StatusUnsafe: "unsafe",
		StatusNotLinear: "not linearizable", StatusNoProgress: "no progress", StatusLinearUnsure: "undecided",
		StatusExpectation: "failed expectation",
	}
	return fmt.Sprintf("%d (%s)", int(s), names[s])
}
