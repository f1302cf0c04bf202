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
	// processes is the number of processes that take turns, one after another. pairs is the number
	// of pairs of turns in each. The same code differs by up to a quarter between processes.
	processes, pairs = 4, 2
)

// take runs processes of this test's program that take turns.
func take(t *testing.T, program string, names []string) []turn {
	var all []turn
	for range processes {
		out, err := exec.Command(program, "-test.run", "^TestCostBesideEtcd$", "-turns", strings.Join(names, ",")).CombinedOutput()
		if err != nil {
			t.Fatalf("a process that takes turns: %v: %s", err, out)
		}
		for line := range strings.Lines(string(out)) {
			if rest, ok := strings.CutPrefix(line, turnPrefix); ok {
				one, err := parseTurn(rest)
				if err != nil {
					t.Fatalf("a turn %q: %v", line, err)
				}
				all = append(all, one)
			}
		}
	}
	return all
}

// processorTime returns the processor time of this process so far, including that of the garbage
// collector.
func processorTime(t *testing.T) time.Duration {
	var u syscall.Rusage
	if err := syscall.Getrusage(syscall.RUSAGE_SELF, &u); err != nil {
		t.Fatal(err)
	}
	return time.Duration(u.Utime.Nano() + u.Stime.Nano())
}
