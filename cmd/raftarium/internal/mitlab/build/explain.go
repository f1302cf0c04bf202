package build

import (
	"cmp"
	"errors"
	"fmt"
	"path/filepath"
	"regexp"
	"slices"
	"strings"

	"raftarium/cmd/raftarium/internal/mitlab/job"
)

// CompileError holds the compiler's messages, with file names relative to the tree's root.
type CompileError struct {
	Messages string
	// Ours means that raftarium's replacements caused the error, not the student's code.
	Ours bool

	unknownTester bool // our replacements don't fit the course's own files
}

// Error returns the messages under a heading, replacing any control characters in quoted code.
func (e *CompileError) Error() string {
	heading := "the code does not compile:\n"
	if e.unknownTester {
		heading = "raftarium doesn't support this version of the lab's tester:\n"
	} else if e.Ours {
		heading = "your code compiles with go test, but not with the parts that raftarium replaces:\n"
	}
	return heading + regexp.MustCompile(`[^\P{Cc}\n\t]`).ReplaceAllString(e.Messages, "\uFFFD")
}

// failedBuild holds the output of a failed go command.
type failedBuild struct {
	tree          *Tree
	output        string
	originalPaths map[string]string // from writeOverlay
}

// explain turns the output into an error. compilesUnchanged costs a second build, so it's called only if the output
// doesn't show who is at fault.
func (b failedBuild) explain(compilesUnchanged func() bool) error {
	text, files := b.readMessages()
	out := b.output

	// Failures before the compiler ran.
	switch {
	case strings.Contains(out, "requires cgo") || strings.Contains(out, "C compiler"):
		return errors.New("--race needs a C compiler on this system: install gcc, or leave out --race")
	case strings.Contains(out, "GOPROXY=off") || strings.Contains(out, "missing go.sum entry"):
		return fmt.Errorf("your lab needs a module that isn't on this computer, and raftarium downloads nothing: run `go mod download all` in %s once\n%s", b.tree.Root, text)
	case strings.Contains(out, "no required module provides"):
		return &CompileError{Messages: text + "\n" + b.downloadAdvice()}
	case strings.Contains(out, "inconsistent vendoring"):
		return fmt.Errorf("the vendor folder doesn't match go.mod: run `go mod vendor` in %s, or remove the folder", b.tree.Root)
	case len(files) == 0:
		return fmt.Errorf("the go command failed:\n%s", text)
	}

	// The compiler rejected our files, our edits, or the student's own code.
	switch {
	case all(files, isAddedToTester):
		return unknownTester(text)
	case compilesUnchanged():
		if all(files, isInTester) {
			return unknownTester(text)
		}
		return &CompileError{Messages: text + "\n" + replacementAdvice(out), Ours: true}
	case all(files, job.OfCourse) || strings.Contains(out, "labrpc."):
		text += "\nraftarium uses its own labrpc, and needs the lab's original tester. If you changed labrpc, config.go or another provided file, restore it."
	}
	return &CompileError{Messages: text}
}

// sourcePosition matches a position in a message. Its groups are the text before it, the file, and the line.
var sourcePosition = regexp.MustCompile(`(^\s*| at )(.+?\.go):(\d+)(?::\d+)?`)

// goCommandLine matches the go command's own lines around the compiler's messages.
var goCommandLine = regexp.MustCompile(`^(#|FAIL|go: downloading)`)

const maxMessageLines = 20

// readMessages returns the first compiler messages, with the student's names restored, and the files that any message
// names. It omits the columns, which the hooks have shifted:
//
//	/tmp/overlay3.go:36:71: r.vtoes undefined   becomes   raft/election.go:36: r.vtoes undefined
func (b failedBuild) readMessages() (text string, files []string) {
	hideOurNames := strings.NewReplacer(probeAlias+".", "", turnAlias+".", "", job.Prefix+"Make", "Make")
	var lines []string
	for line := range strings.Lines(b.output) {
		for _, match := range sourcePosition.FindAllStringSubmatch(line, -1) {
			original := cmp.Or(b.originalPaths[filepath.Base(match[2])], match[2])
			name := filepath.ToSlash(strings.TrimPrefix(original, b.tree.Root+string(filepath.Separator)))
			line = strings.Replace(line, match[0], match[1]+name+":"+match[3], 1)
			files = append(files, name)
		}
		if !goCommandLine.MatchString(line) && len(lines) < maxMessageLines {
			lines = append(lines, hideOurNames.Replace(line))
		}
	}
	return strings.TrimSpace(strings.Join(lines, "")), files
}

// downloadAdvice suggests commands that fetch the missing modules.
func (b failedBuild) downloadAdvice() string {
	var missing []string
	for _, m := range regexp.MustCompile(`no required module provides package ([\w./~+-]+)`).FindAllStringSubmatch(b.output, -1) {
		missing = append(missing, m[1])
	}
	slices.Sort(missing)
	commands := "`go get " + strings.Join(slices.Compact(missing), " ") + "`"
	if b.tree.modFile == "" {
		commands = "`go mod init " + b.tree.importPrefix + "` and " + commands
	}
	return fmt.Sprintf("raftarium downloads nothing: run %s in %s once", commands, b.tree.Root)
}

// Our replacements for labrpc, the timers and the locks can break code that go test accepts. The rest of this file
// recognizes such code, so that a report does not blame the student for it.

var (
	mentionsTimer = regexp.MustCompile(`turn"?\.(Timer|Ticker)\b`)
	mentionsLock  = regexp.MustCompile(`(turn|labrpc)"?\.(Mutex|RWMutex|Once|WaitGroup|Cond|Map)\b`)
)

// replacementAdvice names the replacement that the compiler's messages point to, and a way around it.
func replacementAdvice(out string) string {
	switch {
	case mentionsTimer.MatchString(out):
		return "For virtual time, raftarium replaces time.Timer and time.Ticker with its own types, which you can't pass to a library. Test a copy of your code without these lines."
	case mentionsLock.MatchString(out):
		return "For virtual time, raftarium replaces the types of package sync with its own, which you can't pass to a library. Test a copy of your code without these lines."
	case strings.Contains(out, "labrpc.") || strings.Contains(out, probeAlias+"."):
		return "raftarium replaces labrpc, so your additions to it are missing. Move them to another package, and restore the lab's original labrpc."
	}
	return "raftarium replaces labrpc, the timers and the locks. If you changed labrpc, config.go or another provided file, restore it."
}
