package build

import (
	"context"
	"os"
	"path/filepath"
	"regexp"
	"slices"
	"strings"
)

// Our replacements of labrpc, the timers and the locks can break code that go test accepts. This
// file recognizes such code, so that a report does not blame the student for it.

// compilesUnchanged reports whether the tests of a package compile without our replacements and
// hooks. Only the imports change, because a tree from GOPATH has no module.
func (t *Tree) compilesUnchanged(ctx context.Context, tools toolchain, o Options) bool {
	files := t.moduleOverlay()
	for _, pkg := range t.closure(o.Package) {
		for _, f := range t.files(pkg) {
			if f.err == nil {
				r := t.newRewriter(pkg, f)
				r.completeImports()
				files[f.path] = r.text()
			}
		}
	}

	dir, err := os.MkdirTemp(o.Temp, "unchanged")
	if err != nil {
		return false
	}
	overlay, _, err := writeOverlay(dir, files)
	if err != nil {
		return false
	}
	cmd, err := tools.command(ctx, t.Root, "test", "-c", "-overlay", overlay, "-vet=off", "-o", filepath.Join(dir, "test.exe"), "./"+o.Package)
	if err != nil {
		return false
	}
	cmd.Env = append(cmd.Env, "GOTMPDIR="+dir)
	return cmd.Run() == nil
}

var (
	namesTimer = regexp.MustCompile(`turn"?\.(Timer|Ticker)\b`)
	namesLock  = regexp.MustCompile(`(turn|labrpc)"?\.(Mutex|RWMutex|Once|WaitGroup|Cond|Map)\b`)
)

// replacementAdvice names the replacement that the compiler's messages point to, and a way around it.
func replacementAdvice(out string) string {
	switch {
	case namesTimer.MatchString(out):
		return "For virtual time, raftarium replaces time.Timer and time.Ticker with types of its own, which a library does not accept. Test a copy of your code without these lines."
	case namesLock.MatchString(out):
		return "For virtual time, raftarium replaces the types of package sync with its own, which a library does not accept. Test a copy of your code without these lines."
	case strings.Contains(out, "labrpc.") || strings.Contains(out, hook+"."):
		return "raftarium replaces labrpc, so your additions to it are missing. Move them to another package, and restore the course's labrpc."
	}
	return "raftarium replaces labrpc, the timers and the locks. If you changed labrpc, config.go or another file of the course, restore it."
}

// handlerRule is the condition with which the course's labrpc skips a method that has a result.
var handlerRule = regexp.MustCompile(`NumOut\(\)\s*!=\s*0`)

// ChangedHandlers reports whether the tree's labrpc has lost the course's rule for handlers.
func (t *Tree) ChangedHandlers() bool {
	files := t.files("labrpc")
	hasServices := slices.ContainsFunc(files, func(f *file) bool { return strings.Contains(f.text, "func MakeService(") })
	hasRule := slices.ContainsFunc(files, func(f *file) bool { return handlerRule.MatchString(f.text) })
	return hasServices && !hasRule
}
