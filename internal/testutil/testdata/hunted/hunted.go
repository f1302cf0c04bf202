// Package hunted gives tests minimised hunt results, each of which fails because its header switches off one rule.
// Unlike the demonstrations in package rulelesson, they have workloads and random faults, and a single future.
package hunted

import (
	"embed"
	"strings"
	"testing"
)

//go:embed *.txt
var files embed.FS

// Rules returns the names of the rules that have a run. A new rule doesn't need one.
func Rules(t testing.TB) (names []string) {
	t.Helper()
	entries, err := files.ReadDir(".")
	if err != nil {
		t.Fatal(err)
	}
	for _, e := range entries {
		names = append(names, strings.TrimSuffix(e.Name(), ".txt"))
	}
	return names
}

// Without returns the scenario that fails without the named rule.
func Without(t testing.TB, rule string) string {
	t.Helper()
	text, err := files.ReadFile(rule + ".txt")
	if err != nil {
		t.Fatal(err)
	}
	return string(text)
}
