// Package cases holds the cases of "Find the bug". A case is a scenario in which one of Raft's rules is secretly off.
// It opens at the damage, replays five steps, asks for the first one that Raft forbids and for the missing rule, and
// ends with the repaired run.
//
// The wording must not solve a case. So the forbidden step has a legal twin with nearly the same note, the first
// question names only the servers, and cases about the same kind of decision offer the same rules.
//
// Only a case's title and its [Report] may be shown or searched before it's played. The rest gives the answer away.
package cases

import (
	"embed"
	"slices"
	"strconv"
	"strings"
	"sync"

	"raftarium/internal/teach/scenarios"
	"raftarium/netsim/cluster/script"
)

// Topic marks a scenario as a case, in the header line "# topic: Find the bug".
const Topic = "Find the bug"

// files holds the cases. Each is named, so that a stray file in this folder isn't published with the
// page or a handout.
//
//go:embed case-[1-9].txt case-1[0-2].txt
var files embed.FS

var builtIn = sync.OnceValue(func() (list []scenarios.Scenario) {
	for {
		name := "case-" + strconv.Itoa(len(list)+1) + ".txt"
		text, err := files.ReadFile(name)
		if err != nil {
			return list
		}
		list = append(list, scenarios.New(name, string(text)))
	}
})

// All returns the built-in cases, from easy to hard. The caller owns the slice.
func All() []scenarios.Scenario { return slices.Clone(builtIn()) }

// Find returns the built-in case with a name such as "case-3", ignoring capitals, or nil.
func Find(name string) *scenarios.Scenario {
	for _, file := range builtIn() {
		if strings.EqualFold(file.Name, name) {
			return &file
		}
	}
	return nil
}

// Number returns file's 1-based position among the built-in cases, or 0 if it isn't one of them.
func Number(file *scenarios.Scenario) int { return 1 + slices.Index(builtIn(), *file) }

// Is reports whether file is a case, built in or not.
func Is(file *scenarios.Scenario) bool { return strings.EqualFold(file.Topic(), Topic) }

// Report returns the user's report that opens a case, which is its first note, or "" if it has none.
func Report(file *scenarios.Scenario) string {
	sc, err := script.Parse(strings.NewReader(file.Text), file.Name)
	if err != nil {
		return ""
	}
	for _, step := range sc.Branches()[0].Steps {
		if note, ok := step.Action.(script.Note); ok {
			return note.Text
		}
	}
	return ""
}
