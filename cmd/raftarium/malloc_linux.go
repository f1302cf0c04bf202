package main

import (
	"os"
	"syscall"
)

// init restarts the program with one malloc arena if `ulimit -v` is set. Otherwise glibc reserves 64 MB
// of addresses for each new thread, at any time, and the memory guard cannot know what is left. glibc
// reads the setting only when a program starts.
func init() {
	const setting = "MALLOC_ARENA_MAX"
	var limit syscall.Rlimit
	if _, set := os.LookupEnv(setting); set || syscall.Getrlimit(syscall.RLIMIT_AS, &limit) != nil || limit.Cur >= 1<<62 {
		return
	}
	if self, err := os.Executable(); err == nil {
		_ = syscall.Exec(self, os.Args, append(os.Environ(), setting+"=1")) // on an error, this process continues
	}
}
