//go:build !unix && !windows

package web

import "syscall"

// detached returns nil, because this system can't start processes.
func detached() *syscall.SysProcAttr { return nil }
