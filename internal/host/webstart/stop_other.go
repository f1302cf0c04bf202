//go:build !unix

package webstart

import "os/exec"

// KillCompilersOnCancel does nothing here. Ctrl+C reaches every process in a console, and in other cases each compiler
// exits once it finishes its package.
func KillCompilersOnCancel(*exec.Cmd) {}
