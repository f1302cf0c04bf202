// Package lesson contains a scenario for each rule of safety and liveness. With the rule off, the
// scenario violates the property that the rule defends. With the rule on, it passes all checkers.
// The scenarios are minimized runs of the hunt; the command in tests/tools/lessons generates them.
package lesson

import (
	"embed"
	"io/fs"
	"strings"
)

//go:embed *.txt
var files embed.FS

const suffix = ".txt"

// For returns the text of a rule's scenario, whose header switches the rule off. ok is false if the
// rule has no scenario.
func For(rule string) (text string, ok bool) {
	b, err := fs.ReadFile(files, rule+suffix)
	return string(b), err == nil
}

// Names lists the rules that have a lesson, in increasing order. The slice is the
// caller's.
func Names() []string {
	entries, err := fs.ReadDir(files, ".")
	if err != nil {
		return nil // cannot happen: the files are part of the program
	}
	names := make([]string, 0, len(entries))
	for _, e := range entries {
		names = append(names, strings.TrimSuffix(e.Name(), suffix))
	}
	return names
}
