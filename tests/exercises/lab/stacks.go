package lab

import (
	"cmp"
	"runtime"
	"slices"
	"strconv"
	"strings"
	"time"

	"raftarium/netsim/cluster"
	"raftarium/tests/exercises/internal/worker"
)

// stackSamples is how many stack dumps to take when a test times out. A loop may spend most of its time in one callee,
// and at least one sample must catch it elsewhere.
const stackSamples = 100

// sampleStacks repeatedly dumps all goroutines' stacks, a millisecond apart.
func sampleStacks() []string {
	samples := make([]string, stackSamples)
	text := make([]byte, 1<<20)
	for i := range samples {
		samples[i] = string(text[:runtime.Stack(text, true)])
		time.Sleep(time.Millisecond)
	}
	return samples
}

// frame is a call in a stack trace.
type frame struct {
	function string // qualified name, such as "main.(*node).Step"
	file     string
	line     int
}

func (f frame) place() string { return cluster.Place(f.function, f.file, f.line) }

func (f frame) packagePath() string {
	name, _, _ := strings.Cut(f.function, "[") // type arguments have paths too
	folderEnd := strings.LastIndexByte(name, '/') + 1
	base, _, _ := strings.Cut(name[folderEnd:], ".")
	return name[:folderEnd] + base
}

// inMachine reports whether f may be in the student's code, as opposed to the hunt, the checkers or the tests.
func (f frame) inMachine() bool {
	if !cluster.OfMachine(f.function) || f.function == "main.main" {
		return false
	}
	path, inModule := strings.CutPrefix(f.packagePath(), module+"/")
	isHarness := func(folder string) bool { return strings.HasPrefix(path, folder) }
	return !inModule || !(slices.ContainsFunc(harnessFolders, isHarness) || strings.HasSuffix(path, "/exam"))
}

// harnessFolders lists path prefixes of the packages that run and check the machines.
var harnessFolders = []string{"netsim/", "cmd/", "internal/", "tests/internal/", "tests/suite", "tests/exercises/internal/", "tests/exercises/course"}

// lastSeen returns a sentence saying where the student's code is stuck, or "" if it appears in none of the samples from
// sampleStacks.
func lastSeen(samples []string) string {
	var stacks [][]frame
	for _, sample := range samples {
		if stack := machineFrames(traceOfTest(sample)); len(stack) > 0 {
			stacks = append(stacks, stack)
		}
	}
	if len(stacks) == 0 {
		return ""
	}
	return " Your code was last seen at " + loopingFrame(stacks).place()
}

// traceOfTest returns the trace of the goroutine that runs the test, or "".
func traceOfTest(sample string) string {
	for trace := range strings.SplitSeq(sample, "\n\n") {
		if strings.Contains(trace, "lab.(*Exercise).play(") {
			return trace
		}
	}
	return ""
}

// loopingFrame locates an infinite loop by finding the innermost frame common to all stacks. The loop's callers each
// stay on one line, the looping function moves between lines, and its callees come and go.
//
// If there is no common frame, the code is slow rather than looping, and the result is the first stack's innermost
// frame.
func loopingFrame(stacks [][]frame) frame {
	first := stacks[0]
	staying := first[len(first)-1]
	for depth, f := range first {
		hasLeft := func(stack []frame) bool { return len(stack) <= depth || stack[depth].function != f.function }
		if slices.ContainsFunc(stacks, hasLeft) {
			break
		}
		staying = f

		hasMoved := func(stack []frame) bool { return stack[depth].line != f.line }
		if slices.ContainsFunc(stacks, hasMoved) {
			break
		}
	}
	return staying
}

// machineFrames extracts the machine's frames from a goroutine's stack trace, outermost first. The trace itself lists
// them innermost first, two lines per frame.
func machineFrames(trace string) (frames []frame) {
	lines := strings.Split(trace, "\n")
	for i, call := range lines[:len(lines)-1] {
		f, ok := parseFrame(call, lines[i+1])
		if !ok || !f.inMachine() {
			continue
		}
		// A student's machines are all in one package, so the remaining callers belong to the test.
		if len(frames) > 0 && f.packagePath() != frames[0].packagePath() {
			break
		}
		frames = append(frames, f)
	}
	slices.Reverse(frames)
	return frames
}

// parseFrame parses two lines of a stack trace, such as "main.f(0x1)" and "\t/src/node.go:7 +0x1d".
func parseFrame(call, position string) (f frame, ok bool) {
	function, _, isCall := cutLast(call, "(")
	file, rest, hasLine := cutLast(position, ":")
	if !isCall || !hasLine || !strings.HasPrefix(file, "\t") {
		return frame{}, false
	}
	number, _, _ := strings.Cut(rest, " ")
	line, err := strconv.Atoi(number)
	return frame{function: function, file: strings.TrimSpace(file), line: line}, err == nil
}

// firstTrace returns the first goroutine's trace in a crash report, which is the goroutine that crashed.
func firstTrace(report string) string {
	_, trace, _ := strings.Cut(report, "\ngoroutine ")
	trace, _, _ = strings.Cut(trace, "\n\n")
	return trace
}

// explainRecursion returns a sentence that names the recursive functions if output ends with a stack overflow or with
// a deep stack at the memory limit. Otherwise it returns "".
func explainRecursion(output string) string {
	_, report, found := cutLast(output, strings.TrimSuffix(worker.DeepStackHeading, "\n"))
	if !found {
		_, report, found = cutLast(output, "fatal error: stack overflow")
	}
	frames := machineFrames(firstTrace(report))
	if !found || len(frames) == 0 {
		return ""
	}

	var places []string
	for _, f := range repeatedFrames(frames) {
		places = append(places, f.place())
	}
	switch len(places) {
	case 0: // the recursion is inside a library
		return "A call at " + frames[len(frames)-1].place() + ", recursed very deeply. Does it print or copy data that contains itself?"
	case 1:
		return "Your code recursed very deeply, probably without end, through the call at " + places[0]
	}
	return "Your code recursed very deeply, probably without end, through the calls at " + strings.Join(places, "; and ")
}

// repeatedFrames returns the first few calls that occur again and again in a stack. It sorts them by position, because
// a cycle has no first call.
func repeatedFrames(stack []frame) (repeated []frame) {
	const minRepeats, maxCalls = 3, 5
	count := map[frame]int{}
	for _, f := range stack {
		count[f]++
		if count[f] == minRepeats {
			repeated = append(repeated, f)
		}
	}
	slices.SortFunc(repeated, func(a, b frame) int { return cmp.Or(cmp.Compare(a.file, b.file), cmp.Compare(a.line, b.line)) })
	return repeated[:min(len(repeated), maxCalls)]
}

// crashPlace returns the source location in a machine where the worker crashed, or "".
func crashPlace(output string) string {
	frames := machineFrames(firstTrace(output))
	if len(frames) == 0 {
		return ""
	}
	return frames[len(frames)-1].place()
}
