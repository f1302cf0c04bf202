package opening

import (
	"cmp"
	"errors"
	"io/fs"
	"os"
	"slices"

	"raftarium/cmd/raftarium/internal/cli"
	"raftarium/internal/teach/cases"
	"raftarium/internal/teach/rulelesson"
	"raftarium/internal/teach/scenarios"
)

// This file looks up the scenarios that come with the program: the library's files, the rules' demonstrations and the
// cases of "Find the bug".

// findBuiltIn looks up a built-in scenario that p can play.
func findBuiltIn(p *cli.Program, name string) (scenarios.Scenario, bool) {
	if file := cmp.Or(Demonstration(p, name), cases.Find(name)); file != nil {
		return *file, true
	}
	return scenarios.Find(name)
}

// Demonstration returns the demonstration with a name such as "without-session-table", exactly as the visualizer plays
// it. It returns nil if there is none, or if p lacks the rule.
func Demonstration(p *cli.Program, name string) *scenarios.Scenario {
	catalog := rulelesson.Catalog{Rules: p.Code.Rules(), Text: rulelesson.For, CustomCode: p.Code.Custom().Any()}
	return catalog.Find(name)
}

// builtIn is like findBuiltIn, but fails if a file shadows the name.
func builtIn(p *cli.Program, name string) (scenarios.Scenario, bool) {
	if _, err := os.Stat(name); !errors.Is(err, fs.ErrNotExist) && !IsFolder(name) {
		return scenarios.Scenario{}, false
	}
	return findBuiltIn(p, name)
}

// libraryName returns the name by which the visualizer opens arg, or "" if it isn't a library scenario, a
// demonstration or a case.
func libraryName(p *cli.Program, arg string) string {
	built, ok := builtIn(p, arg)
	if !ok {
		return ""
	}
	listed := slices.ContainsFunc(scenarios.Library(), func(s scenarios.Scenario) bool { return s.Name == built.Name })
	if !listed && Demonstration(p, arg) == nil && cases.Find(arg) == nil {
		return ""
	}
	return built.Name
}
