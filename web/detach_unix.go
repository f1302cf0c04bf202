//go:build unix

package web

import "syscall"

// detached returns attributes that start a process in its own session, shielding it from the terminal's Ctrl+C and
// hangup signals.
func detached() *syscall.SysProcAttr { return &syscall.SysProcAttr{Setsid: true} }
