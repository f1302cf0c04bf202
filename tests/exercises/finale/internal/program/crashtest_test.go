package program

import (
	"context"
	"errors"
	"io"
	"net"
	"os"
	"strings"
	"testing"

	"raftarium/internal/testutil/slow"
	"raftarium/tests/exercises/finale/internal/driver"
)

// runCrashTest runs the test without the pauses of its phases, and checks that it leaves nothing behind.
// The tests of the handout run it in full, with the reference solution.
func runCrashTest(ctx context.Context, t *testing.T, flaw string, out io.Writer) error {
	slow.Test(t, "starts and kills real servers")
	t.Setenv(flawVariable, flaw)
	test := crashTest{code: codeWith(flaw), out: out}
	err := test.run(ctx)

	if _, err := os.Stat(test.cluster.Folder); err == nil {
		t.Errorf("the data folder %s still exists after the crash test, want it removed", test.cluster.Folder)
	}
	for _, id := range driver.Servers {
		listener, err := net.Listen("tcp", test.cluster.Address(id))
		if err != nil {
			t.Fatalf("the port of %v is in use after the crash test, want the server stopped: %v", id, err)
		}
		listener.Close()
	}
	return err
}

func TestTheCrashTestFindsLostAppends(t *testing.T) {
	wantError(t, "crash test of a node that ignores its disk", runCrashTest(t.Context(), t, "ignores its disk", io.Discard), "confirmed Appends are lost")
}

func TestTheCrashTestFindsRepeatedAppends(t *testing.T) {
	wantError(t, "crash test of a client that renumbers its retries", runCrashTest(t.Context(), t, "numbers each try anew", io.Discard), "taken effect more than once")
}

func TestTheCrashTestShowsThePanicOfAServer(t *testing.T) {
	wantError(t, "crash test of a node that panics", runCrashTest(t.Context(), t, "panics", io.Discard), `(?s)exited unexpectedly.*at program/program_test.go:\d+`)
}

// interrupter is an output that interrupts the crash test when that kills the leader.
type interrupter struct{ interrupt context.CancelFunc }

func (i interrupter) Write(line []byte) (int, error) {
	if strings.Contains(string(line), "Killing") {
		i.interrupt()
	}
	return len(line), nil
}

func TestAnInterruptEndsTheCrashTest(t *testing.T) {
	ctx, interrupt := context.WithCancel(t.Context())
	defer interrupt()
	if err := runCrashTest(ctx, t, "", interrupter{interrupt}); !errors.Is(err, context.Canceled) {
		t.Errorf("when interrupted as it kills the leader, the crash test returns %v, want context.Canceled", err)
	}
}
