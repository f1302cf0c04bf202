//go:build unix

package lab

import (
	"fmt"
	"os/exec"
	"testing"
	"time"

	"raftarium/internal/testutil/slow"
)

func init() {
	pause = func(d time.Duration) error {
		script := fmt.Sprintf("kill -STOP $PPID; sleep %f; kill -CONT $PPID; sleep 0.05", d.Seconds())
		return exec.Command("sh", "-c", script).Run()
	}
}

func TestAPauseCostsNoPoints(t *testing.T) {
	slow.Test(t, "waits for a time limit")
	results := supervised(t, "pause", Process{Limits: Limits{Time: shortLimit, Patience: shortLimit}})
	if points, of := Sum(results); points != of {
		t.Errorf("after SIGSTOP paused the worker for twice its time limit, got %d points, want all %d; the results: %+v", points, of, results)
	}
}
