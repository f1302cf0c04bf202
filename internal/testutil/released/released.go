// Package released compares the programs with released.txt, which lists the flags and HTTP routes that users' scripts
// may rely on. The released exit statuses are in cmd/raftarium/testdata/released.txtar.
package released

import (
	_ "embed"
	"slices"
	"strings"
	"testing"

	"github.com/spf13/cobra"
	"github.com/spf13/pflag"
)

//go:embed released.txt
var list string

// Lines returns the words of each line in released.txt that starts with the word kind, without that word. It fails the
// test if there are none.
func Lines(t testing.TB, kind string) (lines [][]string) {
	t.Helper()
	for line := range strings.Lines(list) {
		if words := strings.Fields(line); len(words) > 0 && words[0] == kind {
			lines = append(lines, words[1:])
		}
	}
	if len(lines) == 0 {
		t.Fatalf("released.txt has no line that starts with %q", kind)
	}
	return lines
}

// CheckCommands fails the test if root lacks one of the named program's released commands or flags. It logs any new
// ones as lines for released.txt.
func CheckCommands(t testing.TB, program string, root *cobra.Command) {
	t.Helper()
	missing, added := compare(Lines(t, program), describe(root, nil))
	for _, name := range missing {
		t.Errorf("`%s %s` was released, so it must keep working", program, name)
	}
	for _, name := range added {
		t.Logf("not in released.txt yet: %s %s", program, name)
	}
}

// describe returns a line in the format of released.txt for cmd and for each of its subcommands. path holds cmd's names
// below the root.
func describe(cmd *cobra.Command, path []string) [][]string {
	line := slices.Clone(path)
	add := func(f *pflag.Flag) {
		// Hidden flags are for the program's own child processes. cobra adds --help only to the command that runs.
		if f.Hidden || f.Name == "help" {
			return
		}
		suffix := "="
		if f.NoOptDefVal != "" {
			suffix = ""
		}
		line = append(line, "--"+f.Name+suffix)
		if f.Shorthand != "" {
			line = append(line, "-"+f.Shorthand+suffix)
		}
	}
	cmd.LocalFlags().VisitAll(add)
	cmd.InheritedFlags().VisitAll(add)

	lines := [][]string{line}
	for _, sub := range cmd.Commands() {
		for _, name := range slices.Concat([]string{sub.Name()}, sub.Aliases) {
			lines = append(lines, describe(sub, append(slices.Clone(path), name))...)
		}
	}
	return lines
}

// compare returns the commands and flags that are only in released, and those that are only in current.
func compare(released, current [][]string) (missing, added []string) {
	before, now := flatten(released), flatten(current)
	for _, name := range before {
		if !slices.Contains(now, name) {
			missing = append(missing, name)
		}
	}
	for _, name := range now {
		if !slices.Contains(before, name) {
			added = append(added, name)
		}
	}
	return missing, added
}

// flatten turns a line such as "kv get --json" into the names "kv get" and "kv get --json".
func flatten(lines [][]string) (names []string) {
	for _, words := range lines {
		firstFlag := slices.IndexFunc(words, func(word string) bool { return strings.HasPrefix(word, "-") })
		if firstFlag < 0 {
			firstFlag = len(words)
		}
		command := strings.Join(words[:firstFlag], " ")
		names = append(names, command)
		for _, flag := range words[firstFlag:] {
			names = append(names, strings.TrimSpace(command+" "+flag))
		}
	}
	return names
}
