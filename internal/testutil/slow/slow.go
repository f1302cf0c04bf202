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

// Variable is the environment variable that enables slow tests when set to 1.
const Variable = "RAFTARIUM_SLOW"

// tagged is true if the "slow" build tag is set. We avoid using a build constraint for this because almost every test
// imports this package, so the tag would make Go recompile and vet them all.
var tagged = hasBuildTag("slow")

// hasBuildTag reports whether the running program was built with tag.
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

// On reports whether slow tests are enabled.
func On() bool { return tagged || os.Getenv(Variable) == "1" }

// Test skips the test unless slow tests are enabled. The reason completes the sentence "This test ...", for example
// "builds nine programs".
func Test(t testing.TB, reason string) {
	t.Helper()
	if !On() {
		t.Skipf("this test %s; %s=1 runs it, as .ci/run does", reason, Variable)
	}
}

// Count picks a repetition count: all if slow tests are enabled, and few otherwise.
func Count(few, all int) int {
	if On() {
		return all
	}
	return few
}

// OneIn samples a list of repetitions, such as window sizes or library scenarios. It yields every nth element and its
// index, starting with the first, or all of them if slow tests are enabled. Don't use it for table-driven tests, where
// each row exists for a reason and must always run.
func OneIn[T any](n int, repetitions []T) iter.Seq2[int, T] {
	return func(yield func(int, T) bool) {
		for i := 0; i < len(repetitions); i += Count(n, 1) {
			if !yield(i, repetitions[i]) {
				return
			}
		}
	}
}

// Main is a TestMain for allocation-heavy packages. It collects garbage less often, which saves up to half the time.
// Slow tests retain more data, so they get a lower GC percentage. Setting GOGC overrides this.
func Main(m *testing.M) {
	if os.Getenv("GOGC") == "" {
		debug.SetGCPercent(Count(800, 400))
	}
	os.Exit(m.Run())
}
