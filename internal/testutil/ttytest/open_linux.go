package ttytest

import (
	"fmt"
	"os"
	"syscall"
	"testing"
	"unsafe"
)

// Open opens a pseudo-terminal. Give terminal to the program, then write keystrokes to screen and read the program's
// output from it.
func Open(t testing.TB) (screen, terminal *os.File) {
	t.Helper()
	open := func(name string) *os.File {
		f, err := os.OpenFile(name, os.O_RDWR|syscall.O_NOCTTY, 0)
		if err != nil {
			t.Fatal(err)
		}
		t.Cleanup(func() { f.Close() })
		return f
	}
	screen = open("/dev/ptmx")
	var unlocked, number int32
	ioctl(t, screen, syscall.TIOCSPTLCK, unsafe.Pointer(&unlocked))
	ioctl(t, screen, syscall.TIOCGPTN, unsafe.Pointer(&number))
	return screen, open(fmt.Sprintf("/dev/pts/%d", number))
}

// Resize sets the width of a terminal, in columns.
func Resize(t testing.TB, screen *os.File, width int) {
	t.Helper()
	size := [4]uint16{24, uint16(width)} // struct winsize
	ioctl(t, screen, syscall.TIOCSWINSZ, unsafe.Pointer(&size))
}

func ioctl(t testing.TB, f *os.File, request uintptr, argument unsafe.Pointer) {
	t.Helper()
	conn, err := f.SyscallConn()
	if err != nil {
		t.Fatal(err)
	}
	var errno syscall.Errno
	err = conn.Control(func(fd uintptr) {
		_, _, errno = syscall.Syscall(syscall.SYS_IOCTL, fd, request, uintptr(argument))
	})
	if err != nil || errno != 0 {
		t.Fatalf("the terminal refuses request %#x: %v, %v", request, err, errno)
	}
}
