package rulelesson

import (
	"embed"
	"io/fs"
	"strings"
)

// This file embeds a scenario for each safety and liveness rule. With the rule off, the scenario violates the
// property that the rule protects. With the rule on, it passes all checkers.
//
// Each scenario is a demonstration with notes and two futures. The first, which a plain run plays, shows the damage.
// The second switches the rule on and repeats the actions. Lines that begin with "#?" are expectations that back the
// notes. They're comments, because they would fail for a caller that switches the rule on in the header.

//go:embed *.txt
var files embed.FS

const suffix = ".txt"

// For returns the text of a rule's scenario, whose header switches the rule off. ok is false if the
// rule has no scenario.
func For(rule string) (text string, ok bool) {
	b, err := fs.ReadFile(files, rule+suffix)
	return string(b), err == nil
}

// Names returns the sorted names of the rules that have a lesson. The caller owns the slice.
func Names() []string {
	entries, _ := fs.ReadDir(files, ".") // can't fail: the files are embedded
	names := make([]string, 0, len(entries))
	for _, e := range entries {
		names = append(names, strings.TrimSuffix(e.Name(), suffix))
	}
	return names
}
