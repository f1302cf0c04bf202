//go:build unix

package lab

import (
	"os/exec"
	"syscall"
)

// isolateProcessGroup sets cmd up to run in its own process group, and to kill the whole group when cancelled.
func isolateProcessGroup(cmd *exec.Cmd) {
	cmd.SysProcAttr = &syscall.SysProcAttr{Setpgid: true}
	cmd.Cancel = func() error { return syscall.Kill(-cmd.Process.Pid, syscall.SIGKILL) }
}

// killProcessGroup kills any processes that cmd left running in its group.
func killProcessGroup(cmd *exec.Cmd) {
	// Usually none are left, so an error is expected.
	_ = syscall.Kill(-cmd.Process.Pid, syscall.SIGKILL)
}
