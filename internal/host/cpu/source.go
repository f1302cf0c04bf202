package cpu

import "embed"

// Source holds the files that `raftarium lab` compiles into a student's test program.
//
//go:embed stopwatch.go time_other.go time_unix.go time_windows.go
var Source embed.FS
