package bare

import (
	"strings"
	"unsafe"

	"golang.org/x/sys/windows"
)

// systemAlert returns a function that shows an error in a message box, or nil if the user can read standard error.
// After a double click they can't, because the console closes with the program, or even at startup.
func systemAlert() func(message string) {
	kind, _ := windows.GetFileType(windows.Stderr) // on error, kind is "unknown"
	isRedirected := kind == windows.FILE_TYPE_DISK || kind == windows.FILE_TYPE_PIPE
	if isRedirected || sharesConsole() {
		return nil
	}
	return showMessageBox
}

// sharesConsole reports whether another process, such as a shell, keeps this program's console open.
func sharesConsole() bool {
	listProcesses := windows.NewLazySystemDLL("kernel32.dll").NewProc("GetConsoleProcessList")
	var first uint32
	count, _, _ := listProcesses.Call(uintptr(unsafe.Pointer(&first)), 1) // the count is 0 without a console
	return count > 1
}

func showMessageBox(message string) {
	text := windows.StringToUTF16Ptr(strings.ReplaceAll(message, "\x00", ""))
	title := windows.StringToUTF16Ptr("raftarium")
	_, _ = windows.MessageBox(0, text, title, windows.MB_ICONERROR|windows.MB_SETFOREGROUND) // there's nowhere left to report an error
}
