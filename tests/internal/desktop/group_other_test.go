//go:build !unix

package desktop

import "os/exec"

// confine does nothing: this system has no process groups.
func confine(*exec.Cmd) {}

// release does nothing: this system has no process groups.
func release(*exec.Cmd) {}
