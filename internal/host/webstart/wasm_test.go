package webstart

import (
	"os"
	"os/exec"
	"regexp"
	"strings"
	"testing"
)

// The go command ignores a -gcflags pattern that matches nothing, so a moved package would silently enlarge the page.
func TestEachNotInlinedPatternMatchesAPackageOfThePage(t *testing.T) {
	list := exec.Command("go", "list", "-deps", "-buildvcs=false", "-tags="+PageTags, PagePackage)
	list.Dir = "../../.."
	list.Env = append(os.Environ(), WasmEnv...)
	packages, err := list.CombinedOutput()
	if err != nil {
		t.Fatalf("listing the page's packages: %v\n%s", err, packages)
	}

	// As in the go command, "a/..." also matches "a".
	toRegexp := strings.NewReplacer("/...", "(/.*)?", "...", ".*", ".", `\.`)
	for _, pattern := range notInlined {
		if !regexp.MustCompile("(?m)^" + toRegexp.Replace(pattern) + "$").Match(packages) {
			t.Errorf("the pattern %q in notInlined matches none of the page's packages, want at least one", pattern)
		}
	}
}
