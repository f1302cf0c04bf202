//go:build slow

package main

import (
	"path/filepath"
	"strings"
	"testing"

	"raftarium/internal/host/webstart"
)

func TestWebAssemblyGivesTheSameDigests(t *testing.T) {
	node := require(t, "node", "RAFTARIUM_REQUIRE_NODE")
	root, err := output(t, "go", "env", "GOROOT")
	if err != nil {
		t.Fatalf("finding GOROOT: %v", err)
	}
	starter := filepath.Join(strings.TrimSpace(root), "lib", "wasm", "wasm_exec_node.js")

	// With the flags of the page, this tests the code that visitors run, and Go compiles it only once.
	program := build(t, webstart.WasmEnv, webstart.WasmFlags("")...)
	wantNativeDigests(t, node, starter, program)
}
