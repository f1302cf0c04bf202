package cluster

import (
	"fmt"
	"path/filepath"
	"reflect"
	"runtime"
	"slices"
	"strings"
)

// When a machine panics, the violation lists the machine's stack frames and omits the simulator's. This file picks out
// those frames.

// module is this package's module path, which may differ in a copy of the project.
var module = strings.TrimSuffix(reflect.TypeFor[World]().PkgPath(), "/netsim/cluster")

// driverPrefixes begin the runtime names of the functions that call a machine's methods.
var driverPrefixes = []string{
	module + "/netsim/cluster.(*World)", module + "/tests/exercises/internal/spy.",
	module + "/internal/conformance.", module + "/internal/conformance/promise.",
}

// OfMachine reports whether a function, given by its runtime name, may belong to a machine. Functions in the standard
// library, the contracts, the world and the test harness do not.
func OfMachine(function string) bool {
	name, _, _ := strings.Cut(function, "[") // drop type arguments
	slash := strings.LastIndexByte(name, '/')
	dot := strings.IndexByte(name[slash+1:], '.')
	if dot < 0 {
		return false
	}
	switch path := name[:slash+1+dot]; path {
	case "main":
		return true
	case module + "/raft", module + "/kv", module + "/netsim", module + "/netsim/cluster",
		module + "/tests/exercises/lab", module + "/tests/exercises/internal/prints",
		module + "/internal/conformance", module + "/internal/conformance/promise", module + "/internal/conformance/repeat":
		return false
	default:
		// Only paths outside the standard library start with a host name.
		first, _, _ := strings.Cut(path, "/")
		return strings.HasPrefix(path, module+"/") || strings.Contains(first, ".")
	}
}

// Place formats a source location, such as "node.go:12, in (*node).stand".
func Place(function, file string, line int) string {
	name := function[strings.LastIndexByte(function, '/')+1:]
	_, name, _ = strings.Cut(name, ".")
	return fmt.Sprintf("%s:%d, in %s", filepath.Base(file), line, name)
}

// panicText describes a machine's panic and where it happened. Call it from the recovering function, before the stack
// unwinds.
func panicText(recovered any) string {
	text := fmt.Sprintf("panic: %v", recovered)
	if places := PanicPlaces(); places != "" {
		return fmt.Sprintf("%s (%s)%s", text, places, underflowHint(recovered))
	}
	return text
}

// maxPanicFrames limits the frames listed for a panic.
const maxPanicFrames = 8

// PanicPlaces formats a panicking machine's stack frames, innermost first, or returns "" if the panic isn't in a
// machine. Call it from the recovering function.
func PanicPlaces() string {
	var pcs [64]uintptr
	frames := runtime.CallersFrames(pcs[:runtime.Callers(0, pcs[:])])

	// From the top, the stack holds the recovering function, runtime.gopanic, the machine and the machine's caller. We
	// want the frames between gopanic and that caller.
	var places []string
	panicking := false
	for len(places) < maxPanicFrames {
		f, more := frames.Next()
		inDriver := slices.ContainsFunc(driverPrefixes, func(prefix string) bool { return strings.HasPrefix(f.Function, prefix) })
		if !more || (panicking && inDriver) {
			break
		}
		if panicking && OfMachine(f.Function) {
			places = append(places, Place(f.Function, f.File, f.Line))
		}
		panicking = panicking || f.Function == "runtime.gopanic"
	}
	return strings.Join(places, "; from ")
}

// underflowHint explains an out-of-range panic caused by an unsigned index wrapping below 0, and returns "" for other
// panics. It has to search the message, because the runtime exposes the index nowhere else.
func underflowHint(recovered any) string {
	const nearMaxUint64 = "18446744073709551" // the digits of 2^64-1 without the last three
	err, ok := recovered.(runtime.Error)
	if !ok || !strings.Contains(err.Error(), "out of range") || !strings.Contains(err.Error(), nearMaxUint64) {
		return ""
	}
	return ". That is an index below 0, shown as an unsigned number, such as the result of 0 minus 1"
}
