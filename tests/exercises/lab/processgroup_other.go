//go:build !unix

package lab

import "os/exec"

// isolateProcessGroup is a no-op on systems without process groups.
func isolateProcessGroup(*exec.Cmd) {}

// killProcessGroup is a no-op on systems without process groups.
func killProcessGroup(*exec.Cmd) {}
