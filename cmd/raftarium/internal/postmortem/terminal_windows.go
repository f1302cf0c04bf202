package postmortem

import (
	"os"
	"syscall"
)

// isTerminal reports whether f is a console.
func isTerminal(f *os.File) bool {
	var mode uint32
	return syscall.GetConsoleMode(syscall.Handle(f.Fd()), &mode) == nil
}

// enableColors asks a console to interpret escape sequences, and reports whether it does. Consoles
// before Windows 10 refuse.
func enableColors(f *os.File) bool {
	const virtualTerminalProcessing = 0x4
	var mode uint32
	setMode := syscall.NewLazyDLL("kernel32.dll").NewProc("SetConsoleMode")
	if syscall.GetConsoleMode(syscall.Handle(f.Fd()), &mode) != nil || setMode.Find() != nil {
		return false
	}
	done, _, _ := setMode.Call(f.Fd(), uintptr(mode|virtualTerminalProcessing))
	return done != 0
}
