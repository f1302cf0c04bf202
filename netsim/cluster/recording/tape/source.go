package tape

import "embed"

// Source holds the files that `raftarium lab` compiles into a student's test program.
//
//go:embed tape.go codec.go client.go
var Source embed.FS
