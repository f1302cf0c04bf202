//go:build (slow || platforms) && unix

package desktop

import (
	"os/exec"
	"syscall"
)

// confine starts a process in its own process group, so that the whole group can be killed.
func confine(cmd *exec.Cmd) { cmd.SysProcAttr = &syscall.SysProcAttr{Setpgid: true} }

// release kills the processes that a process left running, if it has its own group.
func release(cmd *exec.Cmd) {
	if a := cmd.SysProcAttr; a != nil && a.Setpgid {
		// Usually there are none, and then the group does not exist.
		_ = syscall.Kill(-cmd.Process.Pid, syscall.SIGKILL)
	}
}
