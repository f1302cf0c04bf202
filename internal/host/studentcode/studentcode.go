// Package studentcode starts the programs that are built from a student's code.
//
// Students who test their own code expect variables such as VERBOSE=1 to reach it. A teacher's variables must not,
// because the code could print an access token into its feedback. A teacher's command says so once, with [Graded] or
// [Tried], and that covers every program that is started on its behalf.
package studentcode

import (
	"context"
	"os"
	"os/exec"
	"slices"
	"strings"
)

// hiddenKey is the context key for a function that reports whether to hide a variable, given in KEY=value form.
type hiddenKey struct{}

// Graded returns a context in which [Command] hides this process's whole environment.
func Graded(ctx context.Context) context.Context {
	return context.WithValue(ctx, hiddenKey{}, func(string) bool { return true })
}

// Tried is like [Graded], but keeps the variables that a program needs to open a window or to build its page.
func Tried(ctx context.Context) context.Context {
	return context.WithValue(ctx, hiddenKey{}, func(variable string) bool { return !isForDesktop(variable) })
}

// Command is like exec.CommandContext, and adds settings, in KEY=value form, to the variables that ctx doesn't hide.
func Command(ctx context.Context, settings []string, program string, args ...string) *exec.Cmd {
	inherited := os.Environ()
	if isHidden, ok := ctx.Value(hiddenKey{}).(func(string) bool); ok {
		inherited = slices.DeleteFunc(inherited, isHidden)
	}

	cmd := exec.CommandContext(ctx, program, args...)
	cmd.Env = append([]string{}, slices.Concat(inherited, settings)...) // nil would inherit everything
	return cmd
}

// desktopVariables lists the starts of the variables that [Tried] keeps. Those that end in "=" are whole names.
var desktopVariables = []string{
	"RAFTARIUM_", "PATH=", "HOME=", "TMPDIR=", "TERM=", "NO_COLOR=", "LANG=", "LC_",
	// The window and the browser.
	"DISPLAY=", "WAYLAND_DISPLAY=", "XAUTHORITY=", "XMODIFIERS=", "XDG_", "DBUS_SESSION_BUS_ADDRESS=", "BROWSER=",
	"LD_LIBRARY_PATH=", "LIBGL_", "EBITENGINE_", "WSL_",
	// Windows.
	"SYSTEMROOT=", "WINDIR=", "PATHEXT=", "USERPROFILE=", "APPDATA=", "LOCALAPPDATA=", "TEMP=", "TMP=",
	// The go command. The prefix GO would match GOOGLE_API_KEY.
	"GOROOT=", "GOPATH=", "GOMODCACHE=", "GOCACHE=", "GOTMPDIR=", "GOENV=", "GOFLAGS=", "GOTOOLCHAIN=", "GOPROXY=",
	"GOSUMDB=", "GONOSUMDB=", "HTTPS_PROXY=", "NO_PROXY=", "SSL_CERT_",
}

func isForDesktop(variable string) bool {
	variable = strings.ToUpper(variable) // Windows ignores case, and https_proxy is common elsewhere
	return slices.ContainsFunc(desktopVariables, func(start string) bool { return strings.HasPrefix(variable, start) })
}
