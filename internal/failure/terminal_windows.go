package failure

import (
	"os"

	"golang.org/x/sys/windows"
)

// enableColors turns on ANSI escape processing and reports whether it worked. It fails before Windows 10.
func enableColors(f *os.File) bool {
	var mode uint32
	console := windows.Handle(f.Fd())
	return windows.GetConsoleMode(console, &mode) == nil &&
		windows.SetConsoleMode(console, mode|windows.ENABLE_VIRTUAL_TERMINAL_PROCESSING) == nil
}
