package worker

import (
	"os"
	"os/exec"
	"testing"
	"time"

	"raftarium/internal/testutil/expect"
)

// As a child, this program ends after the watch of a worker would have ended it.
func TestMain(m *testing.M) {
	if len(os.Args) > 1 && os.Args[1] == "child" {
		if os.Args[2] == "recurse" {
			os.Exit(recurse(0))
		}
		if limits != (Limits{}) {
			time.Sleep(time.Hour)
		}
		os.Exit(0)
	}
	os.Exit(m.Run())
}

func recurse(depth int) int {
	if depth < 0 { // never, but it keeps linters from reporting the recursion
		return 0
	}
	return recurse(depth+1) + 1
}

func TestAWorkerAtTheMemoryLimitPrintsItsDeepStack(t *testing.T) {
	self, err := os.Executable()
	if err != nil {
		t.Fatalf("finding the test binary: %v", err)
	}
	cmd := exec.CommandContext(t.Context(), self, "child", "recurse")
	cmd.Env = append(os.Environ(), Limits{Memory: 40 << 20}.Setting(), "GORACE=atexit_sleep_ms=0")
	output, _ := cmd.CombinedOutput() // the exit status is checked below
	expect.Equal(t, "the exit status", cmd.ProcessState.ExitCode(), StatusMemory)
	expect.Contains(t, "the output", string(output), DeepStackHeading, "worker.recurse(")
}

func TestLimitsComeFromTheEnvironmentAndNotFromFlags(t *testing.T) {
	self, err := os.Executable()
	if err != nil {
		t.Fatalf("finding the test binary: %v", err)
	}
	for setting, want := range map[string]int{
		limitsEnvVar + "=":          0,
		Limits{Memory: 1}.Setting(): StatusMemory,
		Limits{Start: 1}.Setting():  StatusStart,
	} {
		cmd := exec.CommandContext(t.Context(), self, "child", "--memory", "512", "--report", "out.csv")
		cmd.Env = append(os.Environ(), setting, "GORACE=atexit_sleep_ms=0")
		if err := cmd.Run(); cmd.ProcessState.ExitCode() != want {
			t.Errorf("with %s in its environment and the flag --memory 512, the child exits with status %d (error %v), want %d", setting, cmd.ProcessState.ExitCode(), err, want)
		}
	}
}

func TestMeasuringTheMemoryAllocatesNone(t *testing.T) {
	gauge := NewMemoryGauge()
	if got := testing.AllocsPerRun(100, func() { gauge.Read() }); got != 0 {
		t.Errorf("reading the gauge makes %v allocations, want none", got)
	}
	if got := testing.AllocsPerRun(100, watchStacks); got != 0 {
		t.Errorf("watching the stacks makes %v allocations, want none", got)
	}
}
