// Package catalog lists the seeded bugs. Each consists of a user's report, a scenario that reproduces it, and the
// missing rule. The package is for course staff and is never handed out. Bugs are named after fish, so the names give
// nothing away.
//
// The scenarios are minimised runs from a hunt. To regenerate them, run tests/bugs.
package catalog

import (
	"embed"

	"raftarium/netsim/cluster"
	"raftarium/netsim/cluster/check"
)

//go:embed *.txt
var files embed.FS

// Suffix is the extension of a bug's scenario file.
const Suffix = ".txt"

// Entry describes a bug. Property is what its scenario violates first, and Noticed is the user's report.
type Entry struct {
	Name     string
	Rule     string
	Property check.Property
	Noticed  string
}

// Entries returns the bugs in display order. The caller may modify the slice.
func Entries() []Entry { return append([]Entry(nil), entries...) }

// Bugs returns the bugs that have a scenario, for a cluster.Code.
func Bugs() []cluster.Bug {
	list := make([]cluster.Bug, 0, len(entries))
	for _, e := range entries {
		text, err := files.ReadFile(e.Name + Suffix)
		if err != nil {
			continue // not generated yet; the tests report this
		}
		list = append(list, cluster.Bug{Name: e.Name, Noticed: e.Noticed, Scenario: string(text), Rule: e.Rule})
	}
	return list
}
