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

// files holds the bugs' scenarios. Each is named, so that a stray file in this folder isn't published with the
// page or a handout.
//
//go:embed anchovy.txt barbel.txt bream.txt carp.txt char.txt chub.txt cod.txt dace.txt eel.txt flounder.txt goby.txt
//go:embed grayling.txt gurnard.txt hake.txt halibut.txt herring.txt ide.txt ling.txt loach.txt mackerel.txt minnow.txt
//go:embed mullet.txt perch.txt pike.txt plaice.txt roach.txt ruffe.txt salmon.txt sardine.txt smelt.txt sole.txt
//go:embed sprat.txt tench.txt trout.txt tuna.txt turbot.txt vendace.txt wrasse.txt zander.txt zingel.txt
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
