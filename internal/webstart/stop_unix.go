//go:build unix

package webstart

import (
	"os"
	"os/exec"
	"strconv"
	"strings"
	"syscall"
)

// killGoCommands kills the go commands that this process has started, and their descendants. It spares
// other children, such as a browser.
//
// A process group for each command would be simpler, but Ctrl+Z and a closed terminal would not reach it.
func killGoCommands() {
	for _, pid := range suspendAll(children(os.Getpid(), "-x", "go")) {
		_ = syscall.Kill(pid, syscall.SIGKILL) // it may have already exited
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

// children lists parent's child processes, passing filter as extra pgrep arguments. If pgrep isn't installed it finds
// none, and each compiler is left to finish its package.
func children(parent int, filter ...string) (pids []int) {
	args := append([]string{"-P", strconv.Itoa(parent)}, filter...)
	out, _ := exec.Command("pgrep", args...).Output() // it also fails if nothing matches
	for word := range strings.FieldsSeq(string(out)) {
		if pid, err := strconv.Atoi(word); err == nil && pid > 1 {
			pids = append(pids, pid)
		}
	}
	return pids
}
