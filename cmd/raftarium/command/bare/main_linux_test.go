package bare

import (
	"bufio"
	"bytes"
	"encoding/json"
	"fmt"
	"io"
	"os"
	"os/exec"
	"os/signal"
	"strings"
	"syscall"
	"testing"

	"raftarium/internal/testutil/expect"
	"raftarium/internal/testutil/ttytest"
)

// interruptCommand runs the command and sends it a signal once it has written a word to
// standard error.
func interruptCommand(t *testing.T, word string, sig syscall.Signal, args ...string) (state syscall.WaitStatus, stdout string) {
	t.Helper()
	cmd := exec.CommandContext(t.Context(), os.Args[0], args...)
	cmd.Env = append(os.Environ(), asCommand+"=1")
	cmd.SysProcAttr = &syscall.SysProcAttr{Setsid: true} // no terminal
	var out bytes.Buffer
	cmd.Stdout = &out
	diag, err := cmd.StderrPipe()
	if err != nil {
		t.Fatalf("opening the stderr of %q: %v", args, err)
	}
	if err := cmd.Start(); err != nil {
		t.Fatalf("starting %q: %v", args, err)
	}
	sent := false
	for lines := bufio.NewScanner(diag); lines.Scan(); {
		if !sent && strings.Contains(lines.Text(), word) {
			sent = true
			for range 2 { // timeout sends the signal to its program, and then to the process group of both
				if err := cmd.Process.Signal(sig); err != nil {
					t.Errorf("sending the signal %q: %v", sig, err)
				}
			}
		}
	}
	_ = cmd.Wait()
	if !sent {
		t.Fatalf("%q ended before it wrote %q to stderr", args, word)
	}
	return cmd.ProcessState.Sys().(syscall.WaitStatus), out.String()
}

func TestAnInterruptedRunReportsAndEndsByTheSignal(t *testing.T) {
	type report struct {
		Interrupted bool
		Verdict     struct{ Safety bool }
	}
	for _, sig := range []syscall.Signal{syscall.SIGINT, syscall.SIGTERM} {
		t.Run(sig.String(), func(t *testing.T) {
			var r report
			state, out := interruptCommand(t, "is done", sig, "run", "--json", "--explain", "--for", "24h")
			if !state.Signaled() || state.Signal() != sig {
				t.Errorf("got the signal %q and exit status %d, want an end by the signal %q", state.Signal(), state.ExitStatus(), sig)
			}
			if err := json.Unmarshal([]byte(out), &r); err != nil {
				t.Fatalf("decoding the report %q: %v", out, err)
			}
			expect.Equal(t, "the JSON field interrupted", r.Interrupted, true)
			expect.Equal(t, "verdict.safety with all rules on", r.Verdict.Safety, true)
			// A program that stops the command receives its findings.
			r = report{}
			state, out = interruptCommand(t, "iolat", sig, "run", "--json", "--explain", "--for", "24h", "--without", "majority-to-commit", "--faults", "crash,partition")
			const what = "after a violation: "
			expect.Equal(t, what+"exit status (3 is unsafe, -1 an end by the signal)", state.ExitStatus(), 3)
			if err := json.Unmarshal([]byte(out), &r); err != nil {
				t.Fatalf("decoding the report %q after a violation: %v", out, err)
			}
			expect.Equal(t, what+"the JSON field interrupted", r.Interrupted, true)
			expect.Equal(t, what+"verdict.safety", r.Verdict.Safety, false)
		})
	}
}

// A shell continues its loop unless the command ends by the signal.
func TestOneInterruptEndsAShellLoop(t *testing.T) {
	shell, err := exec.LookPath("bash") // other shells end with each interrupt
	if err != nil {
		shell = "/bin/sh"
	}
	for name, args := range map[string]string{"correct run": "", "run with a violation": " --without majority-to-commit --faults crash,partition"} {
		t.Run(name, func(t *testing.T) {
			screen, terminal := ttytest.Open(t)
			loop := fmt.Sprintf(`for i in 1 2 3; do echo "round $i"; "$0" run --explain --for 24h%s; done; echo after`, args)
			cmd := exec.CommandContext(t.Context(), shell, "-c", loop, os.Args[0])
			cmd.Env = append(os.Environ(), asCommand+"=1")
			cmd.Stdin, cmd.Stdout, cmd.Stderr = terminal, terminal, terminal
			cmd.SysProcAttr = &syscall.SysProcAttr{Setsid: true, Setctty: true}
			if err := cmd.Start(); err != nil {
				t.Fatalf("starting %s: %v", shell, err)
			}
			terminal.Close()
			word := "is done"
			if args != "" {
				word = "iolat"
			}
			var said strings.Builder
			typed := false
			for lines := bufio.NewReader(screen); ; {
				line, err := lines.ReadString('\n')
				if !typed && strings.Contains(line, word) {
					typed = true
					if _, err := io.WriteString(screen, "\x03"); err != nil {
						t.Errorf("typing Ctrl-C: %v", err)
					}
				}
				if !strings.Contains(line, "s  ") { // the narration is long
					said.WriteString(line)
				}
				if err != nil { // all programs have closed the terminal
					break
				}
				if strings.HasPrefix(line, "round 2") {
					_ = syscall.Kill(-cmd.Process.Pid, syscall.SIGKILL)
				}
			}
			err := cmd.Wait()
			if !typed {
				t.Fatalf("the shell ended (%v) before the run printed %q:\n%s", err, word, &said)
			}
			if strings.Contains(said.String(), "round 2") || strings.Contains(said.String(), "after") {
				t.Errorf("the shell went on after Ctrl-C, want it to stop in round 1:\n%s", &said)
			}
			expect.Contains(t, "the output after Ctrl-C", said.String(), "interrupted at")
		})
	}
}

// A command that gets to report has also had the time to end its workers and to remove its files.
func TestAHangupLetsTheRunReportBeforeItEnds(t *testing.T) {
	// A child inherits an ignored signal, as under nohup, but not a handled one.
	handled := make(chan os.Signal, 1)
	signal.Notify(handled, syscall.SIGHUP)
	defer signal.Stop(handled)

	state, out := interruptCommand(t, "is done", syscall.SIGHUP, "run", "--json", "--explain", "--for", "24h")
	if !state.Signaled() || state.Signal() != syscall.SIGHUP {
		t.Errorf("got the signal %q and exit status %d, want an end by SIGHUP", state.Signal(), state.ExitStatus())
	}
	expect.Contains(t, "the report after SIGHUP", out, `"interrupted": true`)
}
