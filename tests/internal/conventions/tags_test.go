package conventions

import (
	"go/build/constraint"
	"strings"
	"testing"
)

// .ci/run has only the tag "slow", and .ci/platforms only the tag "platforms". A test that needs both
// would never run.
func TestNoTestFallsBetweenTheTwoScripts(t *testing.T) {
	_, all := files(t)
	for _, f := range all {
		if len(f.ast.Comments) == 0 {
			continue
		}
		line := f.ast.Comments[0].List[0].Text
		if !constraint.IsGoBuild(line) || !strings.Contains(line, "platforms") {
			continue
		}
		needs, err := constraint.Parse(line)
		if err != nil {
			t.Fatalf("%s: %v", f.path, err)
		}
		isSet := func(tag string) bool { return tag == "platforms" || tag == "linux" || tag == "unix" }
		if !needs.Eval(isSet) {
			t.Errorf(`%s has %q, but .ci/platforms sets only the tag "platforms"`, f.path, line)
		}
	}
}
