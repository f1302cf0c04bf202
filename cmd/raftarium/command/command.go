// Package command provides the raftarium command as a library. Pass your Raft, server and client state machines to
// [Main] from a short main package, and you have a complete raftarium: the desktop window, the browser page, terminal
// runs and the hunt.
//
//	func main() {
//		command.Main(command.Program{Code: cluster.Code{Raft: mine(), Server: theirs(), Client: theirs()}})
//	}
//
// What Main runs depends on the build, just as for raftarium itself:
//
//   - js/wasm with the viz tag: the browser page
//   - js/wasm without it: the command line for Node.js, with no graphics
//   - native: the command line and the desktop window
//   - native with the headless tag: the command line only, with no UI code linked in
package command

import "raftarium/netsim/cluster"

// Program configures [Main].
type Program struct {
	// Code is the Raft, server and client code to run.
	Code cluster.Code
	// Name is the command that starts the program, such as "go run ./tests/exercises/01-election". It appears in the
	// help and in replay commands. The default is "raftarium".
	Name string
	// Package is the main package that `web` builds the page from, either as an import path or relative to the module
	// root. It defaults to the running program's package, taken from its build information.
	Package string
}
