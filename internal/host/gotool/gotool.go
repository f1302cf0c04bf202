// Package gotool runs the go command for builds that must not depend on the user's Go settings. These include the page
// and the exercise programs, with or without a window. Start reading at [Command].
package gotool

import (
	"context"
	"errors"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"strings"
)

// A user's Go settings come from the environment and from the file written by `go env -w`. Some would change or break
// our builds, such as GOFLAGS=-tags=x or GOOS=windows, while others are essential, such as a university's proxy. We
// therefore disable the file, drop the harmful settings, and pass on the essential ones as environment variables.

// ErrMissing reports that there is no go command.
var ErrMissing = errors.New("the Go toolchain from https://go.dev/dl (1.26 or later) is not installed as \"go\" in PATH")

// Command returns a go command that runs in the module directory dir. Its environment is [Environ] for dir, followed by
// settings in KEY=value form.
func Command(ctx context.Context, dir string, settings []string, args ...string) (*exec.Cmd, error) {
	tool, err := exec.LookPath("go")
	if err != nil {
		return nil, ErrMissing
	}
	cmd := exec.CommandContext(ctx, tool, args...)
	cmd.Dir = dir
	cmd.Env = append(Environ(dir), settings...)
	return cmd, nil
}

// Environ returns this process's environment, cleaned up for running go in the module directory dir. It removes
// settings that affect build output, so that everyone gets the same result. It keeps those that control module
// downloads and file locations, including ones from `go env -w`.
//
// It also sets PWD to dir. Otherwise the go command would resolve symlinks in the path, and then ignore an overlay that
// uses the unresolved path.
func Environ(dir string) []string {
	env := environ(os.Environ(), readGoEnvFile(), dir)
	if abs, err := filepath.Abs(dir); err == nil {
		env = append(env, "PWD="+abs)
	}
	return env
}

// removedVariables lists the variables that can change or break a build. It includes GOENV, because that file can set
// any of the others.
var removedVariables = []string{
	"GOENV", "GOFLAGS", "GOWORK", "GO111MODULE", "GOBIN", "GOOS", "GOARCH", "GOEXPERIMENT", "GOFIPS140", "GOTOOLCHAIN",
	"GO386", "GOAMD64", "GOARM", "GOARM64", "GOMIPS", "GOMIPS64", "GOPPC64", "GORISCV64", "GOWASM",
	"CGO_ENABLED", "GO_EXTLINK_ENABLED",
}

// keptFromFile lists the `go env -w` settings to preserve, which control module downloads and file locations.
var keptFromFile = []string{
	"GOPROXY", "GONOPROXY", "GOSUMDB", "GONOSUMDB", "GOPRIVATE", "GOINSECURE", "GOAUTH", "GOVCS",
	"GOPATH", "GOMODCACHE", "GOCACHE", "GOCACHEPROG", "GOTMPDIR", "GOROOT", "CC", "CXX",
}

// environ implements Environ. file is the contents of the `go env -w` file.
func environ(env []string, file, dir string) []string {
	dir = moduleRoot(dir)
	set := map[string]string{} // the user's settings from both sources
	clean := []string{}
	for _, entry := range env {
		key, value, _ := strings.Cut(entry, "=")
		if value != "" { // the go command treats an empty variable as unset
			set[key] = value
		}
		if !containsFold(removedVariables, key) {
			clean = append(clean, entry)
		}
	}

	// The environment takes precedence over the file.
	for line := range strings.Lines(file) {
		key, value, found := strings.Cut(strings.TrimRight(line, "\r\n"), "=")
		if !found || set[key] != "" {
			continue
		}
		set[key] = value
		if containsFold(keptFromFile, key) {
			clean = append(clean, key+"="+value)
		}
	}

	// Derive safe values for three of the removed variables from the user's settings.
	goWork := workspace(set["GOWORK"], dir)
	flags := goFlags(set["GOFLAGS"])
	clean = append(clean, "GOENV=off", "GOWORK="+goWork, "GOFLAGS="+strings.Join(flags, " "))
	return append(clean, toolchain(set["GOTOOLCHAIN"])...)
}

// containsFold reports whether list contains key, ignoring case as Windows does for variable names.
func containsFold(list []string, key string) bool {
	return slices.ContainsFunc(list, func(name string) bool { return strings.EqualFold(name, key) })
}

// goFlags returns GOFLAGS for a build. It keeps only the user's -p and -modcacherw, which don't affect the output.
func goFlags(userFlags string) []string {
	var all []string
	for _, flag := range strings.Fields(userFlags) {
		name := strings.TrimLeft(flag, "-")
		if strings.HasPrefix(name, "p=") || name == "modcacherw" {
			all = append(all, "-"+name)
		}
	}
	return all
}

// toolchain returns the GOTOOLCHAIN setting to use, if any. A pinned version such as "go1.22.0" may be too old for the
// module, so it's replaced by "auto", which uses the installed version if that's new enough. Other values are kept.
func toolchain(value string) []string {
	switch {
	case value == "":
		return nil // the installation has its own default
	case strings.HasPrefix(value, "go") && !strings.Contains(value, "+"):
		value = "auto"
	}
	return []string{"GOTOOLCHAIN=" + value}
}
