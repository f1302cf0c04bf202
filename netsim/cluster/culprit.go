package cluster

import (
	"fmt"
	"path/filepath"
	"reflect"
	"runtime"
	"strings"
)

// If a machine panics, the violation names the places in its code, and omits those of the simulation. This
// file finds them in the stack.

// module is the path of the module that this package belongs to. A copy may have another.
var module = strings.TrimSuffix(reflect.TypeFor[World]().PkgPath(), "/netsim/cluster")

// worldMethodPrefix is the beginning of the names of World's methods.
var worldMethodPrefix = module + "/netsim/cluster.(*World)"

// OfMachine reports whether a function, given by its runtime name, may belong to a machine.
// Functions of the standard library, the contracts, the world and the test harness do not.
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
		module + "/tests/exercises/lab", module + "/tests/exercises/internal/prints":
		return false
	default:
		// Only paths outside the standard library start with a host name.
		first, _, _ := strings.Cut(path, "/")
		return strings.HasPrefix(path, module+"/") || strings.Contains(first, ".")
	}
}

// Place formats a position in a machine's source: "node.go:12, in (*node).stand".
func Place(function, file string, line int) string {
	name := function[strings.LastIndexByte(function, '/')+1:]
	_, name, _ = strings.Cut(name, ".")
	return fmt.Sprintf("%s:%d, in %s", filepath.Base(file), line, name)
}

// panicText describes a machine's panic and its position. Call it from the function that
// recovers, while the stack is still that of the panic.
func panicText(recovered any) string {
	text := fmt.Sprintf("panic: %v", recovered)
	if places := PanicPlaces(); places != "" {
		return fmt.Sprintf("%s (%s)%s", text, places, belowZeroHint(recovered))
	}
	return text
}

// maxPanicFrames is the number of a machine's frames that the text of a panic shows.
const maxPanicFrames = 8

// PanicPlaces returns the frames of a machine that panics, the innermost first, or "" if the panic
// is not in a machine. Call it from the function that recovers.
func PanicPlaces() string {
	var pcs [64]uintptr
	frames := runtime.CallersFrames(pcs[:runtime.Callers(0, pcs[:])])

	// The stack has the function that recovers, runtime.gopanic, the machine, and then the code that called
	// the machine. Only the frames between gopanic and that caller count.
	var places []string
	panicking := false
	for len(places) < maxPanicFrames {
		f, more := frames.Next()
		inDriver := strings.HasPrefix(f.Function, worldMethodPrefix) || strings.HasPrefix(f.Function, module+"/tests/exercises/internal/spy.")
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

// belowZeroHint explains a panic with an index close to the largest number: an unsigned index fell
// below 0. For other panics it returns "". The runtime has the index only in its message.
func belowZeroHint(recovered any) string {
	const nearMaxUint64 = "18446744073709551" // the digits of 2^64-1 without the last three
	err, ok := recovered.(runtime.Error)
	if !ok || !strings.Contains(err.Error(), "out of range") || !strings.Contains(err.Error(), nearMaxUint64) {
		return ""
	}
	return ". That is an index below 0, shown as an unsigned number, such as the result of 0 minus 1"
}
