//go:build unix

package peers

import (
	"os/exec"
	"strings"
	"syscall"
	"testing"
	"time"
)

const (
	// shorter is the factor by which a turn is shortened.
	shorter = 1
	// toldApart reports whether processorTime excludes the time of other processes.
	toldApart = true
	// pairs is the number of turns of each contender in a process.
	pairs = 2
	// tries is the number of processes in which a result must exceed its limit. The same code differs by
	// up to a quarter between processes.
	tries = 16
)

// take runs a process of this test's program that takes turns.
func take(t *testing.T, program string, names []string) []turn {
	var all []turn
	out, err := exec.Command(program, "-test.run", "^TestCostBesideEtcd$", "-turns", strings.Join(names, ",")).CombinedOutput()
	if err != nil {
		t.Fatalf("measuring %q in the child process %s: %v: %s", names, program, err, out)
	}
	for line := range strings.Lines(string(out)) {
		if rest, ok := strings.CutPrefix(line, turnPrefix); ok {
			one, err := parseTurn(rest)
			if err != nil {
				t.Fatalf("parsing the measurement %q: %v", line, err)
			}
			all = append(all, one)
		}
	}
	return all
}

// processorTime returns the processor time of this process so far, including that of the garbage
// collector.
func processorTime(t *testing.T) time.Duration {
	var u syscall.Rusage
	if err := syscall.Getrusage(syscall.RUSAGE_SELF, &u); err != nil {
		t.Fatalf("reading the processor time: %v", err)
	}
	return time.Duration(u.Utime.Nano() + u.Stime.Nano())
}
