package lab

import (
	"runtime"
	"slices"
	"strconv"
	"strings"
	"time"

	"raftarium/netsim/cluster"
)

// stackSamples is the number of samples of a test at its time limit. A loop may spend most of its time in one
// function that it calls, and some sample must find it outside that function.
const stackSamples = 100

// sampleStacks returns the stack traces of all goroutines at several instants.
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
	function string // with its package: "main.(*node).Step"
	file     string
	line     int
}

func (f frame) place() string { return cluster.Place(f.function, f.file, f.line) }

// packagePath returns the path of the function's package.
func (f frame) packagePath() string {
	name, _, _ := strings.Cut(f.function, "[") // type arguments have paths too
	folderEnd := strings.LastIndexByte(name, '/') + 1
	base, _, _ := strings.Cut(name[folderEnd:], ".")
	return name[:folderEnd] + base
}

// ofMachine reports whether the function may be the student's. The hunt, the checkers and the tests are not.
func (f frame) ofMachine() bool {
	if !cluster.OfMachine(f.function) || f.function == "main.main" {
		return false
	}
	path, inModule := strings.CutPrefix(f.packagePath(), module+"/")
	isHarness := func(folder string) bool { return strings.HasPrefix(path, folder) }
	return !inModule || !(slices.ContainsFunc(harnessFolders, isHarness) || strings.HasSuffix(path, "/exam"))
}

// harnessFolders have the packages that run and judge the machines.
var harnessFolders = []string{"netsim/", "cmd/", "internal/", "tests/internal/", "tests/suite", "tests/exercises/internal/", "tests/exercises/course"}

// lastSeen returns a sentence with the place in a machine at which a test is stuck, or "" if no step is in
// progress. Each sample has the stack traces of all goroutines.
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
	return " Your code was last seen at " + stayingFrame(stacks).place()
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

// stayingFrame returns the innermost frame of the first stack that stays in all stacks. The callers of an endless
// loop stay at one line each. The function with the loop stays too, but its line changes, and the functions
// that it calls come and go.
//
// If no frame stays, the code is slow and does not loop. The result is then the innermost frame of the first stack.
func stayingFrame(stacks [][]frame) frame {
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

// machineFrames returns the frames of a machine in the stack trace of a goroutine, the outermost first. In the
// trace, the innermost function is first, and each function is followed by a line with its file and line number.
func machineFrames(trace string) (frames []frame) {
	lines := strings.Split(trace, "\n")
	for i, call := range lines[:len(lines)-1] {
		f, ok := parseFrame(call, lines[i+1])
		if !ok || !f.ofMachine() {
			continue
		}
		// A student's machines are one package. Its callers belong to the test.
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

// innermostPlace returns the innermost position of a machine in the stack trace of a goroutine, or "".
func innermostPlace(trace string) string {
	frames := machineFrames(trace)
	if len(frames) == 0 {
		return ""
	}
	return frames[len(frames)-1].place()
}
