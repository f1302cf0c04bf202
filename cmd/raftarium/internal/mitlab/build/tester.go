package build

import (
	_ "embed" // for the tester files
	"go/ast"
	"go/token"
	"go/types"
	"path"
	"path/filepath"
	"slices"
	"strings"

	"raftarium/cmd/raftarium/internal/mitlab/job"
)

// Since 2026, the tester starts a process for each server. The files in our tester folder replace those processes. The
// course changes its tester mid-semester, so our files rely only on its exported types and methods, and this file finds
// the other declarations by type.

var (
	//go:embed tester/daemon.go.txt
	daemonTemplate string
	//go:embed tester/sockrpc.go.txt
	socketSource string
)

// connectionType is the type of a connection from a server's process to the tester.
const connectionType = "*sockrpc.RPCClnt"

// isDaemonFile reports whether daemonSource replaces f.
func isDaemonFile(pkg string, f *file) bool {
	return pkg == "tester1" && strings.HasPrefix(filepath.Base(f.path), "daemon")
}

// makesTesterClient reports whether a function makes a TesterClnt from a connection.
func makesTesterClient(d *ast.FuncDecl) bool {
	if d.Recv != nil || d.Type.Results == nil {
		return false
	}
	takesConnection := slices.Equal(fieldTypes(d.Type.Params), []string{connectionType})
	return takesConnection && slices.Equal(fieldTypes(d.Type.Results), []string{"*TesterClnt"})
}

// connectionAddresses returns an expression like &rpcc for each package-level connectionType variable in f.
func connectionAddresses(f *file) (addresses []string) {
	for _, variables := range f.valueSpecs(token.VAR) {
		if variables.Type == nil || types.ExprString(variables.Type) != connectionType {
			continue
		}
		for _, name := range variables.Names {
			if name.Name != "_" {
				addresses = append(addresses, "&"+name.Name)
			}
		}
	}
	return addresses
}

// isInTester reports whether file, relative to the root, belongs to the 2025 or later tester.
func isInTester(file string) bool { return strings.HasPrefix(file, "tester1/") }

// isAddedToTester reports whether a file, relative to the root, is one that we add to that tester.
func isAddedToTester(file string) bool {
	return isInTester(file) && strings.HasPrefix(path.Base(file), job.Prefix)
}

func all(files []string, meets func(string) bool) bool {
	return !slices.ContainsFunc(files, func(file string) bool { return !meets(file) })
}

// unknownTester wraps compiler messages in the error for a tester that our files don't fit.
func unknownTester(messages string) *CompileError {
	const advice = "These errors are not in your solution. If you haven't changed tester1 or labrpc, " +
		"use go test for now, and report this as a bug in raftarium, with this message and the date when you got the lab's code."
	return &CompileError{Messages: messages + "\n" + advice, Ours: true, unknownTester: true}
}
