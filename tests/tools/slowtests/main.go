// Slowtests lists the tests that `go test ./...` doesn't cover in full, so that .ci/run needn't repeat the others. It
// prints a pattern for -run, and then the packages that have such tests, one per line.
//
// A test is listed if it can reach package slow, a Skip method or a file that needs the slow tag, or if its package's
// TestMain or init can. Names are matched without types, which can list a test needlessly.
//
//	go run ./tests/tools/slowtests
package main

import (
	"fmt"
	"log"
	"maps"
	"regexp"
	"slices"
	"strings"

	"raftarium/internal/host/gotool"
)

func main() {
	tests, folders, err := list(".", gotool.Module())
	if err != nil {
		log.Fatal(err)
	}
	fmt.Printf("^(%s)$\n./%s\n", strings.Join(tests, "|"), strings.Join(folders, "\n./"))
}

var testName = regexp.MustCompile(`^(Test|Fuzz|Example)`)

func isTest(name string) bool { return testName.MatchString(name) && name != "TestMain" }

// list returns the sorted names of the tests, and their folders relative to the module's root.
func list(root, module string) (tests, folders []string, err error) {
	g := graph{module: module, users: map[symbol][]symbol{}}
	if err := g.addModule(root); err != nil {
		return nil, nil, err
	}

	names, places := map[string]bool{}, map[string]bool{}
	for s := range g.reaching(slowness) {
		if isTest(s.name) && !slices.Contains(strings.Split(s.folder, "/"), "testdata") {
			names[s.name] = true
			places[s.folder] = true
		}
	}
	return slices.Sorted(maps.Keys(names)), slices.Sorted(maps.Keys(places)), nil
}
