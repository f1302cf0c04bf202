//go:build unix

package webstart

import (
	"os/exec"
	"strconv"
	"strings"
	"syscall"
)

// KillCompilersOnCancel makes the go command cmd take its compilers with it when its context is cancelled. They would
// otherwise keep running. cmd must come from [exec.CommandContext], and must not have started.
//
// A process group for the command would be simpler, but Ctrl+Z and a closed terminal would not reach it.
func KillCompilersOnCancel(cmd *exec.Cmd) {
	cmd.Cancel = func() error {
		if err := cmd.Process.Signal(syscall.SIGSTOP); err != nil {
			return err
		}
		for _, pid := range suspendAll(children(cmd.Process.Pid)) {
			_ = syscall.Kill(pid, syscall.SIGKILL) // it may have already exited
		}
		return cmd.Process.Kill()
	}
}

// suspendAll suspends pids and their descendants, so that they can't start new processes, and returns them all.
func suspendAll(pids []int) (all []int) {
	for _, pid := range pids {
		if syscall.Kill(pid, syscall.SIGSTOP) == nil {
			all = append(all, suspendAll(children(pid))...)
			all = append(all, pid)
		}
	}
	return all
}

// children lists parent's child processes. If pgrep isn't installed it finds none, and each compiler is left to finish
// its package.
func children(parent int) (pids []int) {
	out, _ := exec.Command("pgrep", "-P", strconv.Itoa(parent)).Output() // it also fails if nothing matches
	for word := range strings.FieldsSeq(string(out)) {
		if pid, err := strconv.Atoi(word); err == nil && pid > 1 {
			pids = append(pids, pid)
		}
	}
	return pids
}
