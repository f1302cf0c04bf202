package main

import (
	"os"
	"syscall"
)

// init re-executes the program with a single malloc arena if `ulimit -v` is set. Otherwise glibc could reserve 64 MB of
// address space for a new thread at any time, and the memory guard couldn't tell how much is left. glibc only reads the
// setting at startup.
func init() {
	const setting = "MALLOC_ARENA_MAX"
	var limit syscall.Rlimit
	if _, set := os.LookupEnv(setting); set || syscall.Getrlimit(syscall.RLIMIT_AS, &limit) != nil || limit.Cur >= 1<<62 {
		return
	}
	if self, err := os.Executable(); err == nil {
		_ = syscall.Exec(self, os.Args, append(os.Environ(), setting+"=1")) // if this fails, just carry on
	}
}
