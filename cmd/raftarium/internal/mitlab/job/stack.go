package job

import (
	"fmt"
	"path"
	"regexp"
	"slices"
	"strconv"
	"strings"
)

// Prefix starts the names that the build adds to the student's packages.
const Prefix = "raftarium_"

// Tree describes the student's source files.
type Tree struct {
	Root string // labrpc's parent folder, with forward slashes
}

// Frame is a stack frame.
type Frame struct {
	Function, File string
	Line           int
}

// OfCourse reports whether a file, relative to the root, belongs to the course's test framework.
func OfCourse(file string) bool {
	top, _, _ := strings.Cut(file, "/")
	name := path.Base(file)
	return slices.Contains([]string{"labrpc", "labgob", "tester1", "kvtest1", "porcupine", "linearizability", "models", "models1", "vendor"}, top) ||
		slices.Contains([]string{"config.go", "test.go", "persister.go", "proxy.go"}, name) ||
		file == "raft1/server.go" || file == "kvraft1/rsm/server.go" || strings.HasSuffix(name, "_test.go") || strings.HasPrefix(name, Prefix)
}

// Site returns up to depth of the innermost calls in the student's own files.
func (t Tree) Site(stack []Frame, depth int) (calls Site) {
	for _, f := range stack {
		n := len(t.Root) + 1
		if len(calls) == depth || len(f.File) < n || !strings.EqualFold(f.File[:n], t.Root+"/") ||
			OfCourse(f.File[n:]) || strings.Contains(f.Function, ".gowrap") {
			continue
		}
		_, name, _ := strings.Cut(path.Base(f.Function), ".")
		if i := strings.LastIndex(name, ")."); i >= 0 {
			name = name[i+2:]
		}
		name, _, _ = strings.Cut(strings.TrimPrefix(name, Prefix), ".func")
		c := Call{File: f.File[n:], Function: name}
		if f.Line > 1 { // an empty loop has no line
			c.Line = f.Line
		}
		calls = append(calls, c)
	}
	return calls
}

// Stack parses one goroutine's frames from a runtime or race detector dump.
func Stack(dump string) (stack []Frame) {
	for _, m := range regexp.MustCompile(`(?m)^ *(\S+)\([^()]*\)\r?\n\s+(.+\.go):(\d+)`).FindAllStringSubmatch(dump, 100) {
		line, _ := strconv.Atoi(m[3])
		stack = append(stack, Frame{m[1], m[2], line})
	}
	return stack
}

var createdBy = regexp.MustCompile(`(?m)^created by (\S+).*\n\s+(.+\.go):(\d+)`)

// Creator returns the frame of the go statement that started the dumped goroutine, or nil.
func Creator(dump string) []Frame {
	m := createdBy.FindStringSubmatch(dump)
	if m == nil {
		return nil
	}
	line, _ := strconv.Atoi(m[3]) // the regexp matched digits
	return []Frame{{m[1], m[2], line}}
}

// Label returns the profiler label for a server's goroutines. The runtime prints it in a stack trace's first line, with
// quotes and brackets that vary between Go versions.
func Label(server int) string { return Prefix + "server_" + strconv.Itoa(server) }

// Labeled returns the server whose Label is in the first line of a stack.
func Labeled(stack string) (server int, ok bool) {
	head, _, _ := strings.Cut(stack, "\n")
	_, rest, _ := strings.Cut(head, Prefix+"server_")
	_, err := fmt.Sscanf(rest, "%d", &server)
	return server, err == nil
}
