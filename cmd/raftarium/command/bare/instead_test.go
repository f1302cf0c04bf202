//go:build unix

package bare

import (
	"bufio"
	"context"
	"fmt"
	"io"
	"os"
	"os/exec"
	"os/signal"
	"strings"
	"syscall"
	"testing"
	"time"

	"raftarium/tests/builtin"
)

// asCommand is the environment variable that makes this test program run as the command, with its
// arguments.
const asCommand = "RAFTARIUM_TEST_COMMAND"

// deafTo is the environment variable that makes this test program report signals. It ends with the
// number of the first signal that is not in the value. The value noHandler leaves signals to the
// system. The program ends with 0 when its input ends.
const (
	deafTo    = "RAFTARIUM_TEST_DEAF_TO"
	noHandler = "none"
)

func TestMain(m *testing.M) {
	if os.Getenv(asCommand) != "" {
		Main(Program{Code: builtin.Code()})
	}
	names, ok := os.LookupEnv(deafTo)
	if !ok {
		os.Exit(m.Run())
	}
	signals := make(chan os.Signal, 8)
	if names != noHandler {
		signal.Notify(signals, os.Interrupt, syscall.SIGTERM)
	}
	input := make(chan struct{})
	go func() {
		_, _ = io.Copy(io.Discard, os.Stdin)
		close(input)
	}()
	fmt.Println("ready")
	for {
		select {
		case s := <-signals:
			fmt.Println(s)
			if !strings.Contains(names, s.String()) {
				os.Exit(int(s.(syscall.Signal)))
			}
		case <-input:
			os.Exit(0)
		}
	}
}

// A program that is asked to end has enough time for it, but not an unlimited time.
func TestRunChildSignalsTheChildBeforeKillingIt(t *testing.T) {
	for _, c := range []struct {
		name, deaf string
		term       bool // this process received a SIGTERM
		ends       bool // the program ends by itself
		out        int  // number of time limits that expire
		want       string
		said       string
	}{
		{"ends by itself", "", false, true, 0, "<nil>", ""},
		{"was terminated", "", true, false, 0, "the verdict has status 15", "terminated"},
		{"ends by the signal", noHandler, true, false, 0, "the verdict has status 143", ""},
		{"ends after an interrupt", "", false, false, 1, "the verdict has status 2", "interrupt"},
		{"ignores signals", "interrupt terminated", false, false, 2, "signal: killed", "interrupt"},
		{"ignores signals and was terminated", "interrupt terminated", true, false, 2, "signal: killed", "terminated"},
	} {
		t.Run(c.name, func(t *testing.T) {
			self, err := os.Executable()
			if err != nil {
				t.Fatalf("finding the test program: %v", err)
			}
			cmd := exec.Command(self)
			cmd.Env = append(os.Environ(), deafTo+"="+c.deaf)
			stdin, in, err := os.Pipe()
			if err != nil {
				t.Fatalf("making the child's stdin: %v", err)
			}
			defer stdin.Close()
			defer in.Close()
			out, w, err := os.Pipe()
			if err != nil {
				t.Fatalf("making the child's stdout: %v", err)
			}
			defer out.Close()
			defer w.Close()
			cmd.Stdin, cmd.Stdout = stdin, w
			lines := bufio.NewReader(out)
			ctx, cancel := context.WithCancel(t.Context())
			terms := make(chan os.Signal, 1)
			times := 0
			after := func(time.Duration) <-chan time.Time {
				out := make(chan time.Time, 1)
				times++
				if c.term && times == 1 {
					return out // it receives the signal before that
				}
				if times <= c.out {
					if times == 2 {
						if line, _ := lines.ReadString('\n'); line != c.said+"\n" {
							t.Errorf("before it's killed, the child reports the signal %q, want %q", line, c.said+"\n")
						}
					}
					out <- time.Time{}
				}
				return out
			}
			ended := make(chan error, 1)
			go func() { ended <- runChild(ctx, cmd, terms, after) }()
			if line, err := lines.ReadString('\n'); line != "ready\n" {
				t.Fatalf("the child printed %q (error: %v), want \"ready\"", line, err)
			}
			if c.term {
				terms <- syscall.SIGTERM
			}
			cancel()
			if c.ends {
				in.Close()
			}
			if got := fmt.Sprint(<-ended); got != c.want {
				t.Errorf("runChild returned %q, want %q (the child exits with the signal's number, or 128 more without a handler)", got, c.want)
			}
		})
	}
}
