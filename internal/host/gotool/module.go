package gotool

import (
	"os"
	"path/filepath"
	"reflect"
	"slices"
	"strings"

	"golang.org/x/mod/modfile"

	"raftarium/internal/host/fileutil"
)

// This file looks up the facts that determine a module's build environment: its path, root and workspace.

// packageMarker lets Module find this package's path by reflection.
type packageMarker struct{}

// Module returns the path of the module that contains this package. It is not a constant, so that a copy of
// the project with another module path works.
func Module() string {
	return strings.TrimSuffix(reflect.TypeFor[packageMarker]().PkgPath(), "/internal/host/gotool")
}

// Name returns the module path in dir's go.mod, or "" if there is none.
func Name(dir string) string {
	text, err := os.ReadFile(filepath.Join(dir, "go.mod"))
	if err != nil {
		return ""
	}
	return modfile.ModulePath(text)
}

// moduleRoot returns the root of the module that contains dir, or dir itself if there is none.
func moduleRoot(dir string) string {
	abs, err := filepath.Abs(dir)
	if err != nil {
		return dir
	}
	if goMod := nearestFile(abs, "go.mod"); goMod != "" {
		return filepath.Dir(goMod)
	}
	return abs
}

// readGoEnvFile returns the contents of the `go env -w` file, or "" if there is none.
func readGoEnvFile() string {
	name := os.Getenv("GOENV")
	if name == "off" {
		return ""
	}
	if name == "" {
		dir, err := os.UserConfigDir()
		if err != nil {
			return ""
		}
		name = filepath.Join(dir, "go", "env")
	}
	text, _ := os.ReadFile(name) // the go command ignores an unreadable file too
	return string(text)
}

// workspace returns GOWORK for the module in dir, given the user's setting goWork. That's the active go.work file if it
// lists the module, and "off" otherwise. raftarium itself needs no workspace, but another module may use one to import
// it.
func workspace(goWork, dir string) string {
	if goWork == "off" || Name(dir) == Module() {
		return "off"
	}

	if goWork == "" || goWork == "auto" {
		goWork = nearestFile(dir, "go.work")
	}
	if slices.ContainsFunc(workspaceModules(goWork), func(module string) bool { return fileutil.Same(module, dir) }) {
		return goWork
	}
	return "off"
}

// nearestFile returns the path of the file called base in or above dir, or "" if there is none.
func nearestFile(dir, base string) string {
	for up := range fileutil.Upward(dir) {
		name := filepath.Join(up, base)
		if info, err := os.Stat(name); err == nil && info.Mode().IsRegular() {
			return name
		}
	}
	return ""
}

// workspaceModules returns the module directories that a go.work file lists, or nil if it can't be read.
func workspaceModules(goWork string) (dirs []string) {
	text, err := os.ReadFile(goWork)
	if err != nil {
		return nil
	}
	work, err := modfile.ParseWork(goWork, text, nil)
	if err != nil {
		return nil
	}
	for _, used := range work.Use {
		if !filepath.IsAbs(used.Path) {
			used.Path = filepath.Join(filepath.Dir(goWork), used.Path)
		}
		dirs = append(dirs, used.Path)
	}
	return dirs
}
