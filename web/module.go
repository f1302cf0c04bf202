package web

import (
	"fmt"

	"raftarium/internal/webstart"
	"raftarium/web/gotool"
)

// moduleName is the path of the module that holds this program.
var moduleName = gotool.Module()

// ErrNoSource reports that the source of this program was not found, so that its
// WebAssembly cannot be built.
var ErrNoSource = webstart.ErrNoSource

// FindModule returns the directory of a module. It looks above the working directory, above the
// executable, and at the place where this program was compiled.
func FindModule(name string) (string, error) {
	if dir := webstart.ModuleDir(name); dir != "" {
		return dir, nil
	}
	if name != moduleName {
		return "", fmt.Errorf("the source of the module %s was not found from here: run this inside it", name)
	}
	return "", ErrNoSource
}
