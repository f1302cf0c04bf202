// Package slow marks tests with long compile or run times, which `go test ./...` skips. `.ci/run`
// runs all of them.
//
// A test that is slow even to build has the build constraint "slow". `go test -tags slow` runs both
// kinds.
package slow

import (
	"iter"
	"os"
	"runtime/debug"
	"slices"
	"strings"
	"testing"
)

// Variable is the environment variable that adds the slow tests when its value is 1.
const Variable = "RAFTARIUM_SLOW"

// tagged is true in a build with the tag "slow". A file with that build constraint could set it too. But
// almost every test imports this package, so Go would compile and vet all tests again for the tag.
var tagged = hasBuildTag("slow")

// hasBuildTag reports whether the running program was built with a tag.
func hasBuildTag(tag string) bool {
	info, ok := debug.ReadBuildInfo()
	if !ok {
		return false
	}
	for _, setting := range info.Settings {
		if setting.Key == "-tags" {
			return slices.Contains(strings.Split(setting.Value, ","), tag)
		}
	}
	return false
}

// On reports whether the slow tests run.
func On() bool { return tagged || os.Getenv(Variable) == "1" }

// Test skips the test unless the slow tests run. The reason completes the sentence
// "This test ...", for example "builds nine programs".
func Test(t testing.TB, reason string) {
	t.Helper()
	if !On() {
		t.Skipf("this test %s; %s=1 runs it, as .ci/run does", reason, Variable)
	}
}

// Count returns the number of repetitions in a test: few, or all if the slow tests run.
func Count(few, all int) int {
	if On() {
		return all
	}
	return few
}

// OneIn samples a list of repetitions, such as sizes of the window or the scenarios of the library. It
// returns all of them with their indices if the slow tests run, and otherwise one in n, beginning with
// the first. Do not use it for a table of cases: each row has its own reason, and must always run.
func OneIn[T any](n int, repetitions []T) iter.Seq2[int, T] {
	return func(yield func(int, T) bool) {
		for i := 0; i < len(repetitions); i += Count(n, 1) {
			if !yield(i, repetitions[i]) {
				return
			}
		}
	}
}

// Main runs the tests of a package that makes much garbage, and ends the process. It collects the garbage
// rarely, which saves up to half of the time. The slow tests keep more data, so their heap may grow less.
// GOGC in the environment has priority.
func Main(m *testing.M) {
	if os.Getenv("GOGC") == "" {
		debug.SetGCPercent(Count(800, 400))
	}
	os.Exit(m.Run())
}
