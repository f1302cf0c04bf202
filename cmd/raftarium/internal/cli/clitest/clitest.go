// Package clitest runs the command line inside a test's process, and checks its output.
//
// A command's tests can't import package root, because root imports the command. So each package has a main_test.go,
// outside the package itself, which passes root.Main to [RunTests].
package clitest

import (
	"context"
	"testing"

	"raftarium/cmd/raftarium/internal/cli"
	"raftarium/internal/testutil/slow"
)

// MainFunc is the type of root.Main.
type MainFunc func(ctx context.Context, p cli.Program, args []string, s cli.Streams) (status int)

// Main runs the whole command line. [RunTests] sets it.
var Main MainFunc

// RunTests runs a package's tests, which can then use [Main] and [Invoke].
func RunTests(m *testing.M, main MainFunc) {
	Main = main
	slow.Main(m)
}
