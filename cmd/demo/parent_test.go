//go:build !js

package main

import (
	"path/filepath"
	"strings"
	"testing"
)

func TestGoRunIsDetectedOnlyInGosBuildFolders(t *testing.T) {
	hash := strings.Repeat("3f", 32)
	for program, want := range map[string]bool{
		"/tmp/go-build2791/b001/exe/demo":                  true,
		"/home/ann/.cache/go-build/3f/" + hash + "-d/demo": true,
		"/own/cache/3f/" + hash + "-d/demo":                true,

		"demo":                            false,
		"/home/ann/raft-3-d/demo":         false,
		"/home/ann/3f/3f-d/demo":          false,
		"/home/ann/" + hash + "-d/demo":   false,
		"/home/ann/go-builds/exe/demo":    false,
		"/tmp/go-build2791/b001/exe/x/go": false,
	} {
		if got := startedByGoRun(filepath.FromSlash(program)); got != want {
			t.Errorf("startedByGoRun(%q) is %t, want %t", program, got, want)
		}
	}
}
