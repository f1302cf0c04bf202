package web

import (
	"fmt"

	"raftarium/internal/host/gotool"
	"raftarium/internal/host/webstart"
)

// moduleName is raftarium's module path.
var moduleName = gotool.Module()

// FindModule returns the named module's directory. It searches upwards from the working directory, the executable, and
// the directory where this program was compiled.
func FindModule(name string) (string, error) {
	if dir := webstart.ModuleDir(name); dir != "" {
		return dir, nil
	}
	if name != moduleName {
		return "", fmt.Errorf("the source of the module %s was not found: run this command inside that module's folder", name)
	}
	return "", webstart.ErrNoSource
}
